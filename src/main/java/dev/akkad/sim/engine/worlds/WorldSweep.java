package dev.akkad.sim.engine.worlds;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.base.input.FileText;
import dev.akkad.embed.internal.WorldEngine;
import dev.akkad.sim.Shrinker;
import dev.akkad.sim.engine.rewrite.ClassFiles;
import dev.akkad.sim.engine.rewrite.WorldLoaders;
import dev.akkad.sim.loop.Digest;
import dev.akkad.sim.options.Options;
import dev.akkad.sim.report.Picture;
import dev.akkad.sim.report.Trace;
import dev.akkad.sim.report.TraceFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The worlds of one test method. */
final class WorldSweep implements WorldEngine.Sweep {
    /** One world in so many runs twice, and is followed by the cluster's own last checks. */
    private static final int THOROUGH_EVERY = 10;
    /** With fewer worlds, chance alone may keep all faults away. */
    private static final int COVERING_WORLDS_MIN = 20;

    private static final long SHRINKING_NANOS_MAX = TimeUnit.SECONDS.toNanos(60);
    private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final WorldEngine.Plan plan;
    private final WorldLoaders loaders;
    private final Map<String, Long> given;

    private final SortedMap<String, Long> counts = new TreeMap<>();
    private final Map<String, Boolean> happened = new LinkedHashMap<>();
    private final Set<String> notices = new TreeSet<>();
    private final Digest digest = new Digest();
    private int worlds;
    private int skipped;
    private @Nullable Failure lastSkip;
    private long nanos;
    private long reportedAtNanos = System.nanoTime();

    WorldSweep(WorldEngine.Plan plan, ClassFiles files) {
        this.plan = plan;
        this.loaders = new WorldLoaders(files);
        this.given = WorldOptions.parse(plan.set());
    }

    @Override
    public Optional<RuntimeException> run(long seed) throws InterruptedException {
        Options options = WorldOptions.of(seed, given);
        Path trace = file(seed, ".jsonl");
        boolean isThorough = seed % THOROUGH_EVERY == 1;
        // One seed is run once, so that a breakpoint is met as the story tells it.
        WorldRun.Outcome outcome = plan.isOneSeed() ? runTraced(options, trace) : run(options, Trace.NONE, isThorough);
        Failure failure = outcome.failure();
        if (failure != null && failure.skips() && failure.cause() instanceof RuntimeException assumption) {
            skipped++;
            lastSkip = failure;
            return Optional.of(assumption);
        }
        if (failure != null && isDueToKeptLibraries(options, outcome)) {
            return runOnNewLibraries(seed);
        }
        boolean hasLeft = failure != null && failure.kind().equals(Failure.BORDER);
        WorldRun.Outcome replay = outcome;
        if (!plan.isOneSeed() && !hasLeft && (failure != null || isThorough)) {
            replay = failure == null ? run(options, Trace.NONE, false) : runTraced(options, trace);
        }
        if (!isSame(outcome, replay) && isDueToKeptLibraries(options, replay)) {
            return runOnNewLibraries(seed);
        }
        add(outcome);
        requireSame(options, outcome, replay);
        if (!plan.isOneSeed() && hasLeft) {
            runTraced(options, trace); // for the picture; such a world need not replay
        }
        Path story = file(seed, ".txt");
        if (failure != null || plan.isOneSeed()) {
            write(outcome, story);
        }
        String picture = failure != null || plan.isOneSeed() ? draw(trace, file(seed, ".html")) : "";
        if (failure == null) {
            reportProgress("so far, " + worlds + (worlds == 1 ? " world has" : " worlds have") + " passed");
            return Optional.empty();
        }
        List<String> text = new ArrayList<>(List.of(failure.text()));
        List<Line> excerpt = Excerpt.of(outcome.story(), failure.text());
        if (excerpt.size() < outcome.story().size()) {
            text.add("%d of %d lines:".formatted(excerpt.size(), outcome.story().size()));
        }
        excerpt.forEach(line -> text.add(line.toString()));
        text.add("all lines: " + story);
        text.add("again:     " + WorldOptions.annotation(options));
        if (!plan.isOneSeed()) {
            text.add("           or -D" + WorldEngine.SEED_PROPERTY + "=" + seed);
        }
        if (!plan.isOneSeed() && !hasLeft) {
            text.add("smaller:   " + shrink(options, failure));
        }
        text.add("picture:   " + picture);
        text.add("trace:     " + trace);
        text.add(summary());
        throw new AssertionError(plan.name() + ", seed " + seed + "\n  " + String.join("\n  ", text), failure.cause());
    }

    /**
     * Reflection can tell kept libraries from new ones. The outcome must differ on new ones and return on kept ones, or
     * a program that does not replay would get a second chance.
     */
    private boolean isDueToKeptLibraries(Options options, WorldRun.Outcome outcome) throws InterruptedException {
        if (!outcome.hadKeptLibraries()) {
            return false;
        }
        loaders.discardKept();
        return !isSame(outcome, run(options, Trace.NONE, false)) && isSame(outcome, run(options, Trace.NONE, false));
    }

    private Optional<RuntimeException> runOnNewLibraries(long seed) throws InterruptedException {
        loaders.stopKeeping();
        notices.add("from seed " + seed + " on, jetcd was loaded for each world, because the test behaves differently"
                + " on its kept classes");
        return run(seed);
    }

    private static boolean isSame(WorldRun.Outcome first, WorldRun.Outcome second) {
        return first.digest() == second.digest() && kind(first).equals(kind(second));
    }

    private void add(WorldRun.Outcome outcome) {
        worlds++;
        nanos += outcome.nanos();
        digest.add(outcome.digest());
        outcome.counts().forEach((what, times) -> counts.merge(what, times, Long::sum));
        outcome.happened().forEach((claim, has) -> happened.merge(claim, has, Boolean::logicalOr));
        notices.addAll(outcome.notices());
    }

    private void requireSame(Options options, WorldRun.Outcome first, WorldRun.Outcome second) {
        if (isSame(first, second)) {
            return;
        }
        int line = Arrays.mismatch(first.story().toArray(), second.story().toArray());
        String where = line < 0
                ? "its calls were the same, but not its threads' turns or its result"
                : "first:   " + lineOf(first, line) + "\n  then:    " + lineOf(second, line);
        Failure failure = first.failure() != null ? first.failure() : second.failure();
        throw new AssertionError(plan.name() + ", seed " + options.seed()
                + ", does not replay: two runs went different ways\n  " + where
                + "\n  Look before that for a HashSet or HashMap of objects without their own hashCode,"
                + " for a thread's default name, a file or a system property."
                + (failure == null ? "" : "\n  One run failed: " + failure.text())
                + (first.failure() == null
                        ? ""
                        : "\n  The second run: "
                                + draw(file(options.seed(), ".jsonl"), file(options.seed(), ".html"))));
    }

    private static String kind(WorldRun.Outcome outcome) {
        return outcome.failure() == null ? "" : outcome.failure().kind();
    }

    private static String lineOf(WorldRun.Outcome outcome, int line) {
        return line < outcome.story().size() ? outcome.story().get(line).toString() : "nothing more";
    }

    /** How far it gets depends on the machine; what it finds fails on every one. */
    private String shrink(Options failing, Failure failure) {
        long begin = System.nanoTime();
        loaders.stopKeeping();
        Options smallest = Shrinker.shrink(failing, less -> {
            try {
                reportProgress("seed " + failing.seed() + " has failed; looking for a smaller world that fails too");
                return System.nanoTime() - begin < SHRINKING_NANOS_MAX
                        && kind(run(less, Trace.NONE, failure.kind().equals(Failure.OURS)))
                                .equals(failure.kind());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        });
        return smallest.isSameRun(failing) ? "none was found" : WorldOptions.annotation(smallest);
    }

    /** A build tool shows nothing until a test class has ended. */
    private void reportProgress(String text) {
        if (System.nanoTime() - reportedAtNanos >= PROGRESS_NANOS) {
            reportedAtNanos = System.nanoTime();
            System.out.println(plan.name() + ": " + text);
        }
    }

    /** Returns its address, or why it is missing, which must not hide what the world has found. */
    private static String draw(Path trace, Path picture) {
        try {
            Picture.write(trace, picture);
            return picture.toUri().toString();
        } catch (IOException e) {
            return "cannot be written: " + FileText.of(e);
        }
    }

    /** In Maven's directory, or else in Gradle's. */
    private Path file(long seed, String suffix) {
        boolean isGradle = !Files.isDirectory(Path.of("target")) && Files.isDirectory(Path.of("build"));
        return Path.of(
                isGradle ? "build" : "target", "akkad", plan.name().replaceAll("[^\\w-]", "_") + "-" + seed + suffix);
    }

    private static void write(WorldRun.Outcome outcome, Path file) {
        String text = Stream.concat(
                        outcome.story().stream().map(Line::toString),
                        Stream.ofNullable(outcome.failure()).map(Failure::text))
                .collect(Collectors.joining("\n", "", "\n"));
        try {
            Files.createDirectories(file.getParent());
            // Unlike writeString, this accepts a message with half a surrogate pair.
            Files.write(file, text.getBytes(UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the story " + file, e);
        }
    }

    private WorldRun.Outcome runTraced(Options options, Path file) throws InterruptedException {
        try {
            Files.createDirectories(file.getParent());
            Map<String, String> about = Map.of("test", plan.name(), "again", WorldOptions.annotation(options));
            try (TraceFile trace = new TraceFile(Files.newBufferedWriter(file), options, about)) {
                return run(options, trace, true);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the trace " + file, e);
        }
    }

    private WorldRun.Outcome run(Options options, Trace trace, boolean checksRecovery) throws InterruptedException {
        return Carrier.run(plan, loaders, options, trace, checksRecovery);
    }

    @Override
    public String summary() {
        String seen = counts.entrySet().stream()
                .map(count -> count.getValue() + " " + count.getKey())
                .collect(Collectors.joining(", "));
        return "%d world%s, %d virtual seconds, digest %s. Seen: %s."
                        .formatted(worlds, worlds == 1 ? "" : "s", TimeUnit.NANOSECONDS.toSeconds(nanos), digest, seen)
                + (skipped == 0 ? "" : " Skipped by an assumption: " + skipped + ".")
                + notices.stream().map(notice -> "\n  " + notice).collect(Collectors.joining());
    }

    @Override
    public void requireCoverage() {
        List<String> missing = new ArrayList<>();
        if (worlds == 0 && lastSkip != null) {
            if (lastSkip.kind().equals(Failure.DISABLED) && lastSkip.cause() instanceof RuntimeException assumption) {
                throw assumption;
            }
            missing.add("an assumption skipped every world: " + lastSkip.text());
        }
        happened.forEach((claim, has) -> {
            if (!has) {
                missing.add("in no world it happened that " + claim);
            }
        });
        boolean isUndisturbed = Stream.of(Story.LOST_ANSWERS, Story.LOST_LEASES, WorldRun.LEADER_CHANGES)
                .allMatch(what -> counts.getOrDefault(what, 0L) == 0);
        if (worlds >= COVERING_WORLDS_MIN
                && !WorldOptions.wantsNoFaults(given)
                && (isUndisturbed || !counts.containsKey(Story.CALLS))) {
            missing.add("the program never lost an answer or a lease, and never saw another leader");
        }
        if (!missing.isEmpty()) {
            throw new AssertionError(
                    plan.name() + " is not covered: " + String.join("; ", missing) + "\n  " + summary());
        }
    }
}
