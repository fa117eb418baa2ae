package dev.akkad.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.member.runtime.settings.MemberIds;
import dev.akkad.tools.cli.command.CommandTree;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.session.Session;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Compares akkadctl with etcdctl. Each runs the same command lines against its own server with the same history.
 * Output, errors and exit code must match, except for the differences in {@link ParityRule}.
 */
@Timeout(value = 720, unit = TimeUnit.SECONDS)
@SharesTheMachine
final class ParityIT {
    /** Commands that run until stopped, take a minute, or exist only in akkadctl: other tests cover them. */
    private static final Set<String> ELSEWHERE = Set.of(
            "watch",
            "lock",
            "elect",
            "make-mirror",
            "follow",
            "standby status",
            "standby promote",
            "autopilot status",
            "autopilot pause",
            "autopilot resume",
            "kubernetes await",
            "kubernetes dismiss",
            "kubernetes secrets",
            "kubernetes withdraw",
            "kubernetes recover",
            "kubernetes control",
            "kubernetes prepare",
            "kubernetes stop",
            "check perf",
            "check datascale",
            "snapshot save",
            "snapshot status",
            "snapshot restore",
            "backup run",
            "backup forget",
            "undo",
            "status",
            "audit",
            "member replace",
            "top",
            "history",
            "diff",
            "tree",
            "tenant add",
            "tenant update",
            "tenant list",
            "tenant remove",
            "lease owners",
            "options",
            "export",
            "import",
            "downgrade validate",
            "downgrade enable",
            "downgrade cancel",
            "completion bash",
            "completion zsh",
            "completion fish",
            "completion powershell");

    private static final int ID_DIGITS = 16;
    private static final Set<ParityRule> MET = EnumSet.noneOf(ParityRule.class);
    private static final Set<Integer> EXITS = new TreeSet<>();
    private static boolean allRan;

    @Test
    @Group.CommandLine
    void theSameLinesPrintTheSameOnAkkad() {
        theSameLinesPrintTheSame(Program.AKKAD);
    }

    @Test
    @Group.CommandLine
    void theSameLinesPrintTheSameOnEtcd() {
        theSameLinesPrintTheSame(Program.ETCD);
    }

    private static void theSameLinesPrintTheSame(Program server) {
        List<String> differences = new ArrayList<>();
        try (TestCluster one = withLongId(server);
                TestCluster other = withLongId(server)) {
            one.startAll();
            other.startAll();
            ParitySide judge = new ParitySide(one, Judges.etcdctl());
            ParitySide ours = new ParitySide(other, null);
            for (ParityLine line : ParityLine.all()) {
                compare(line, judge.run(line), ours.run(line), differences);
            }
        }
        assertThat(differences).as("%d lines differ", differences.size()).isEmpty();
        allRan |= server == Program.AKKAD;
    }

    /** Tables are as wide as their ids, so no member id may begin with zeros, which are not printed. */
    private static TestCluster withLongId(Program program) {
        while (true) {
            TestCluster cluster = TestCluster.create(program, 1);
            long id = MemberIds.founder(List.of(cluster.member(0).peerUrl()), "etcd-cluster");
            if (Long.toHexString(id).length() == ID_DIGITS) {
                return cluster;
            }
            cluster.close();
        }
    }

    private static void compare(ParityLine line, ParityRun judged, ParityRun run, List<String> differences) {
        EXITS.add(run.exit());
        ParityRun expected = judged;
        ParityRun actual = run;
        Set<ParityRule> used = EnumSet.noneOf(ParityRule.class);
        for (ParityRule rule : ParityRule.values()) {
            if (rule.applies(line, judged)) {
                ParityRun changed = rule.ofJudge(expected);
                ParityRun ours = rule.ofOurs(actual);
                if (!changed.equals(expected) || !ours.equals(actual)) {
                    used.add(rule);
                }
                expected = changed;
                actual = ours;
            }
        }
        MET.addAll(used);
        if (!actual.shown().equals(expected.shown())) {
            differences.add("\n==== " + line.text() + "  " + used + "\n---- " + judged.tool() + "\n" + expected.shown()
                    + "---- akkadctl\n" + actual.shown());
        }
    }

    @Test
    void everyCommandAndFormatOccurs() {
        List<ParityLine> lines = ParityLine.all();
        List<String> missing = new ArrayList<>();
        for (String command : commands(CommandTree.of("etcdctl"), "")) {
            if (!ELSEWHERE.contains(command) && lines.stream().noneMatch(line -> line.isOf(command))) {
                missing.add(command);
            }
        }
        assertThat(missing).as("commands that no line has").isEmpty();
        assertThat(lines).extracting(ParityLine::format).contains("simple", "fields", "json", "protobuf", "table");
        assertThat(lines).hasSizeGreaterThan(300);
    }

    private static List<String> commands(Command<Session> command, String before) {
        List<String> names = new ArrayList<>();
        for (Command<Session> child : command.children()) {
            String name = before + child.name();
            if (child.children().isEmpty()) {
                names.add(name);
            }
            names.addAll(commands(child, name + " "));
        }
        return names;
    }

    /** Every tolerated difference must occur, and so must every class of failure. */
    @AfterAll
    static void everyRuleAndEveryExitCodeWasMet() {
        if (allRan) {
            assertThat(MET).as("rules that nothing needs").containsAll(ParityRule.needed());
            assertThat(EXITS).contains(0, 1, 2, 3, 4, 5, 128);
        }
    }
}
