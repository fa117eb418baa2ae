package dev.akkad.sim.engine.worlds;

import dev.akkad.embed.internal.WorldEngine;
import dev.akkad.embed.sim.Program;
import dev.akkad.machine.wire.KeyValues;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import dev.akkad.sim.SimulatedCluster;
import dev.akkad.sim.engine.rewrite.WorldLoader;
import dev.akkad.sim.engine.rewrite.WorldLoaders;
import dev.akkad.sim.engine.threads.Life;
import dev.akkad.sim.engine.threads.Scheduler;
import dev.akkad.sim.engine.threads.UnseenAssertions;
import dev.akkad.sim.options.Options;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.report.ClusterStory;
import dev.akkad.sim.report.Findings;
import dev.akkad.sim.report.Trace;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One world, from the test method to the cluster's last checks. It runs on the thread that made it. */
final class WorldRun implements Scheduler.Listener, AutoCloseable {
    static final String LEADER_CHANGES = "changes of leader";

    private static final long ENDING_NANOS = TimeUnit.MINUTES.toNanos(2);
    private static final int FRAMES_SHOWN = 6;
    private static final String THREAD_PLUMBING =
            "dev\\.akkad\\.sim\\.engine\\.threads\\..*|java\\.lang\\.VirtualThread.*";

    /**
     * What a world has come to.
     *
     * @param happened whether each claim of {@code sometimes} has come true
     * @param notices where the user's code has asked a real clock or blocked an event loop
     */
    record Outcome(
            @Nullable Failure failure,
            long digest,
            long nanos,
            List<Line> story,
            Map<String, Long> counts,
            Map<String, Boolean> happened,
            Set<String> notices,
            boolean hadKeptLibraries) {}

    private final SimulatedCluster cluster;
    private final WorldLoaders loaders;
    private final WorldLoader classes;
    private final Scheduler scheduler;
    private final Story story;
    private final Calls calls;
    private final Processes processes;
    private final WorldSetup setup;
    private final ClusterStory ofCluster;
    private Runnable tearDown = () -> {};
    private @Nullable Failure failure;
    private long failedAtNanos;

    WorldRun(Options options, Trace trace, WorldLoaders loaders) {
        this.ofCluster = new ClusterStory(trace);
        this.cluster = new SimulatedCluster(options, ofCluster);
        this.loaders = loaders;
        this.classes = loaders.next();
        this.scheduler = new Scheduler(cluster.loop(), classes, this);
        AnswerCheck answers = new AnswerCheck(cluster::lastRevision, this::changesAt, this::failAsOurs);
        this.story = new Story(cluster, answers, new Sites(classes));
        this.calls = new Calls(cluster, scheduler, story, answers);
        this.setup = new WorldSetup(calls);
        this.processes = new Processes(cluster, scheduler, calls, story, this::failed);
    }

    private List<KeyValue> changesAt(long revision) {
        return cluster.changesAt(revision).stream().map(KeyValues::proto).toList();
    }

    /** @param checksRecovery whether the cluster must then pass its own last checks, which the program cannot see */
    Outcome run(WorldEngine.Body test, boolean checksRecovery) {
        processes.startLasting(new WorldSetup.Role("test", me -> setUp(test)));
        awaitProcesses("the test method does not return");
        runWithFaults(startCluster());
        heal();
        awaitProcesses("not every process ends within two minutes after all faults");
        long nanos = cluster.loop().nowNanos();
        awaitService();
        setup.endings().forEach(program -> runStep("atEnd", program));
        if (isSound()) {
            processes.endDaemons();
        }
        runStep("atEnd", me -> tearDown.run());
        scheduler.assertions().first().ifPresent(this::failUnseen);
        Map<String, Long> counts = new TreeMap<>(story.counts());
        if (!isSound()) {
            calls.reportPending();
        }
        List<Line> lines = story.lines(ofCluster);
        long digest = cluster.loop().digest().value();
        if (isSound() && checksRecovery) {
            cluster.recover();
        }
        // What the cluster has done wrong may have caused what the program did.
        cluster.findings().stream().findFirst().ifPresent(this::found);
        if (ofCluster.showsRaft()) {
            showHindsight(lines);
        }
        // A failed world may have left a real thread behind.
        if (failure == null || failure.skips()) {
            loaders.release(classes);
        }
        return new Outcome(
                failure, digest, nanos, lines, counts, setup.happened(), story.notices(), classes.hasKeptLibraries());
    }

    /** Ends the trace with what is known only now. */
    private void showHindsight(List<Line> lines) {
        lines.stream()
                .filter(line -> !line.isOfCluster())
                .forEach(line -> cluster.show("story", line.process(), line.fields()));
        cluster.showLeases(key -> story.leasedKeys().holder(KeyValues.proto(key)));
        if (failure != null && !failure.skips()) {
            cluster.show(
                    "failure", "", Map.of("text", failure.text(), "from", failedAtNanos, "meaning", failure.meaning()));
            Excerpt.of(lines, failure.text())
                    .forEach(line -> cluster.show("clue", line.isOfCluster() ? "" : line.process(), line.fields()));
        }
    }

    private void setUp(WorldEngine.Body test) throws Exception {
        tearDown = test.run(classes, setup);
        setup.complete();
    }

    /** Returns the time at which the faults begin. */
    private long startCluster() {
        if (setup.beginnings().isEmpty() && !WorldOptions.isClusterCalm(cluster.options())) {
            cluster.start();
        } else {
            cluster.startWithoutFaults();
            awaitService();
            setup.beginnings().forEach(program -> runStep("atStart", program));
            cluster.startFaults();
        }
        return cluster.loop().nowNanos();
    }

    /** The processes start once there has been a leader, or a short program would see only the first election. */
    private void runWithFaults(long beginNanos) {
        long end = beginNanos + TimeUnit.SECONDS.toNanos(cluster.options().of(Setting.SECONDS));
        cluster.run(end, () -> failure != null || cluster.leaders() > 0);
        long leaders = cluster.leaders();
        if (isSound()) {
            setup.roles().forEach(processes::start);
            boolean mayEndEarly = !setup.hasOnlyDaemons();
            cluster.run(end, () -> failure != null || mayEndEarly && processes.areThrough());
        }
        story.counts().put(LEADER_CHANGES, cluster.leaders() - leaders);
    }

    private void heal() {
        cluster.heal();
        cluster.run(cluster.loop().nowNanos() + ENDING_NANOS, () -> failure != null || !processes.isAnyDisturbed());
        awaitService();
        processes.announceHealed();
    }

    private void awaitService() {
        cluster.awaitService(() -> failure != null);
    }

    private void runStep(String name, Program program) {
        if (isSound()) {
            processes.start(new WorldSetup.Role(name, program));
            awaitProcesses(name + " does not end within two minutes");
        }
    }

    private boolean isSound() {
        return failure == null && cluster.findings().isEmpty();
    }

    private void awaitProcesses(String otherwise) {
        cluster.run(cluster.loop().nowNanos() + ENDING_NANOS, () -> failure != null || processes.areThrough());
        scheduler.checkWakers();
        if (isSound() && !processes.areThrough()) {
            StringBuilder text = new StringBuilder(otherwise);
            calls.cuts().ordered().forEach(name -> text.append("\n  " + name + " is still cut off; call reconnect"));
            for (Life life : processes.running()) {
                life.stacks()
                        .forEach(stack -> text.append("\n  a thread of ")
                                .append(life.name())
                                .append(" waits")
                                .append(frames(stack)));
            }
            fail(new Failure(otherwise, text.toString(), null));
        }
    }

    private void fail(Failure found) {
        if (failure == null) {
            failure = found;
            failedAtNanos = cluster.loop().nowNanos();
        }
    }

    /** Beside another failure it is shown as well, as the likely cause. */
    private void failUnseen(UnseenAssertions.Kept kept) {
        Failure other = failure;
        failure = null;
        failed(kept.life(), kept.failure());
        failedAtNanos = kept.nanos();
        Failure unseen = Objects.requireNonNull(failure);
        String text = unseen.text() + "\n  That failed after " + TimeUnit.NANOSECONDS.toMillis(kept.nanos())
                + " ms, in a future that nobody has joined.";
        failure = other == null || other.kind().equals(Failure.SKIPPED)
                ? new Failure(unseen.kind(), text, unseen.cause())
                : new Failure(other.kind(), other.text() + "\n  Also " + text, other.cause());
    }

    private void found(Findings.Finding finding) {
        failure = null;
        if (cluster.loop().isInLivelock()) {
            fail(new Failure(
                    "livelock", "threads wake each other for ever, and no time passes: " + finding.text(), null));
        }
        failAsOurs(finding.toString());
    }

    private void failAsOurs(String text) {
        fail(new Failure(
                Failure.OURS,
                "this is a bug of akkad, not of your program; please report it with the seed: " + text,
                null));
    }

    @Override
    public void failed(Life life, Throwable thrown) {
        String message = String.valueOf(thrown instanceof AssertionError ? thrown.getMessage() : thrown)
                .strip();
        String site = story.sites().of(thrown.getStackTrace());
        String skip = setup.isComplete() ? Failure.SKIPPED : Failure.DISABLED;
        fail(new Failure(
                Failure.isAssumption(thrown) ? skip : thrown.getClass().getName() + site,
                life.name() + (site.isEmpty() ? "" : " at " + site) + ": " + message,
                thrown));
    }

    @Override
    public void crossed(Life life, String what, StackTraceElement[] where) {
        fail(new Failure(
                Failure.BORDER,
                life.name() + " " + what + ", which no seed can replay; see \"What a world controls\" in"
                        + " docs/develop/simulation.md"
                        + frames(where),
                null));
    }

    @Override
    public void noticed(String call) {
        story.notices().add(call + ": it got its process's clock, not the real one");
    }

    @Override
    public void afterTurn(Life life) {
        for (WorldSetup.Claim claim : setup.claims()) {
            try {
                if (!claim.holds().getAsBoolean()) {
                    fail(new Failure(
                            claim.text(),
                            "after a step of " + life.name() + " it is no longer true that " + claim.text(),
                            null));
                }
            } catch (RuntimeException | Error e) {
                failed(life, e);
            }
        }
        processes.afterTurn(life);
    }

    /** From the call that left the code of the program and its libraries. */
    private String frames(StackTraceElement[] stack) {
        int first = IntStream.range(0, stack.length)
                .filter(i -> WorldLoader.isOfWorld(stack[i]))
                .findFirst()
                .orElse(1);
        return IntStream.range(Math.max(0, first - 1), stack.length)
                .filter(i -> !stack[i].getClassName().equals(Processes.class.getName()))
                .filter(i ->
                        i < first + FRAMES_SHOWN && !stack[i].getClassName().matches(THREAD_PLUMBING)
                                || classes.isUsers(stack[i]))
                .mapToObj(i -> "\n      at %s.%s(%s:%d)"
                        .formatted(
                                stack[i].getClassName(),
                                stack[i].getMethodName(),
                                stack[i].getFileName(),
                                stack[i].getLineNumber()))
                .collect(Collectors.joining());
    }

    /** From any thread. */
    long steps() {
        return cluster.loop().steps();
    }

    /** Where the world stands, for one that no longer moves. From any thread. */
    String runningFrames() {
        return frames(scheduler.runningStack());
    }

    @Override
    public void close() {
        cluster.close();
    }
}
