package dev.akkad.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.Manual;
import dev.akkad.Pki;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.StartAttempt;
import dev.akkad.it.cluster.StartAttempt.Outcome;
import dev.akkad.it.cluster.StartAttempt.Result;
import dev.akkad.it.process.StartDraw.Source;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Where etcd starts, akkad starts too or refuses for a documented reason, and it never crashes.
 *
 * <p>Each draw takes the next of the shuffled {@link StartCase}s, and adds some with which both servers have started.
 * 500 draws try every case; three consecutive seeds try it as flags, as variables and in a file. {@code
 * akkad.starts.only} selects cases by a regular expression.
 */
@Group.Lifecycle
@SharesTheMachine
final class StartComparisonIT {
    private static final int DRAWS = Integer.getInteger("akkad.starts.draws", 30);
    private static final long SEED = Long.getLong("akkad.starts.seed", 1);
    private static final Pattern ONLY = Pattern.compile(System.getProperty("akkad.starts.only", ""));
    private static final int ADDED_MAX = 3;

    /** The refusals in the manual, each with a pattern for akkad's error. */
    private static final Map<String, String> PERMITTED = Map.of(
            "The member has lost its log, duplicates a running member, or finds damaged or foreign files.",
            "damaged|it holds member/",
            "A file is where a directory should be, or `--data-dir` names the subdirectory `member`.",
            "[Nn]ot a directory|plain: file exists|itself a member directory",
            "The cluster is to be found through v2 discovery.",
            "initial cluster unset",
            "A CA file, revocation list, token key or log file is unusable.",
            "(open|read) \\S+\\.crl|both be present|malformed crl|"
                    + "find any certificate|curve of|cannot open --log-outputs",
            "`--cipher-suites` names only suites that are disabled.",
            "TLS cipher suite",
            "A URL has a password or an impossible port, or the member's name is not UTF-8.",
            "xxxxx@|:99999|not valid UTF-8",
            "A protection that was asked for would not be in force.",
            "would have no effect|strangers would get in|would keep nobody out|would be ignored|security settings",
            "Other members would refuse the member's own peer certificate.",
            "other members would refuse",
            "A restored or forced member finds that the cluster which it would replace still serves.",
            "The cluster has a majority|its cluster still serves",
            "A setting that only akkad reads is invalid.",
            "--lab|--initial-auth needs|(?i:keep.log|listen.page.url|leader.priority|nospace.compaction.retention)");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void theManualListsThePermittedRefusals() {
        assertThat(Manual.read(Path.of("docs/reference/compatibility.md"))
                        .lines()
                        .dropWhile(line -> !line.startsWith("| refused start |"))
                        .skip(2)
                        .takeWhile(line -> line.startsWith("|"))
                        .map(line -> line.split("\\|", -1)[1].strip()))
                .containsExactlyInAnyOrderElementsOf(PERMITTED.keySet());
    }

    @Test
    void akkadStartsWhereEtcdStarts() throws IOException {
        List<StartCase> all = StartCase.all();
        assertThat(all).hasSizeLessThanOrEqualTo(500);
        List<StartCase> shuffled = new ArrayList<>(all);
        shuffled.removeIf(one -> !ONLY.matcher(one.toString()).find());
        Random random = new Random(SEED);
        Collections.shuffle(shuffled, random);
        List<Integer> ports = Ports.free(3);
        Path run = directory.resolve("run");
        UnaryOperator<String> expand = placeholders(run, ports);
        Map<Source, List<StartCase>> served = new TreeMap<>();
        Map<String, Integer> tally = new TreeMap<>();
        List<String> differences = new ArrayList<>();

        for (int i = 0; i < DRAWS; i++) {
            StartCase next = shuffled.get(i % shuffled.size());
            Source source = Source.values()[Math.floorMod(SEED + all.indexOf(next) + i / shuffled.size(), 3)];
            List<StartCase> harmless = served.computeIfAbsent(source, unused -> new ArrayList<>());
            List<StartCase> cases = withOthers(next, harmless, random);
            StartDraw draw = new StartDraw(cases, source, run, expand);

            Result etcd = draw.prepare(ports.get(0)).asProcess(Program.ETCD);
            StartAttempt attempt = draw.prepare(ports.get(0));
            Result akkad = next.needsProcess() ? attempt.asProcess(Program.AKKAD) : attempt.inThisJvm();

            String outcomes = "etcd " + etcd.outcome() + ", akkad " + akkad.outcome();
            tally.merge(outcomes, 1, Integer::sum);
            System.out.printf("draw %d: %s: %s %s%n", i, outcomes, source, cases);
            if (!agree(etcd, akkad)) {
                String evidence = akkad.outcome() == Outcome.REFUSED ? akkad.lastLine() : akkad.log();
                differences.add("%ndraw %d of seed %d: %s%n%s%n%s".formatted(i, SEED, outcomes, draw, evidence));
            } else if (etcd.outcome() == Outcome.SERVED && akkad.outcome() == Outcome.SERVED && !next.needsProcess()) {
                harmless.add(next);
            }
        }

        System.out.println(tally);
        assertThat(differences).isEmpty();
        assertThat(tally).containsKey("etcd SERVED, akkad SERVED");
    }

    private UnaryOperator<String> placeholders(Path run, List<Integer> ports) {
        Pki authority = new Pki(directory, "ca");
        Pki.Pair pair = authority.issue("member");
        return word -> word.replace("{dir}", run.toString())
                .replace("{client}", "127.0.0.1:" + ports.get(0))
                .replace("{peer}", "127.0.0.1:" + ports.get(1))
                .replace("{spare}", "127.0.0.1:" + ports.get(2))
                .replace("{ca}", authority.certificate().toString())
                .replace("{cert}", pair.certificate().toString())
                .replace("{key}", pair.key().toString());
    }

    private static List<StartCase> withOthers(StartCase first, List<StartCase> others, Random random) {
        List<StartCase> cases = new ArrayList<>(List.of(first));
        for (int left = random.nextInt(ADDED_MAX + 1); left > 0 && !others.isEmpty(); left--) {
            StartCase other = others.get(random.nextInt(others.size()));
            if (cases.stream().noneMatch(other::overlaps)) {
                cases.add(other);
            }
        }
        return cases;
    }

    /** akkad may serve where etcd does not: it also takes the flags of older releases. */
    private static boolean agree(Result etcd, Result akkad) {
        return switch (akkad.outcome()) {
            case SERVED -> true;
            case NO_PUT -> etcd.outcome() == Outcome.NO_PUT;
            case REFUSED ->
                etcd.outcome() != Outcome.SERVED
                        || PERMITTED.values().stream()
                                .anyMatch(error -> Pattern.compile(error)
                                        .matcher(akkad.lastLine())
                                        .find());
            case CRASHED -> false;
        };
    }
}
