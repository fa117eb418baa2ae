package dev.akkad.tools.follow;

import dev.akkad.machine.wire.pb.etcdserverpb.AuthStatusResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.HashKVResponse;
import dev.akkad.machine.wire.pb.standbypb.StandbyMode;
import dev.akkad.machine.wire.pb.standbypb.StandbyStatus;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.daemon.Task;
import dev.akkad.tools.daemon.Workspace;
import dev.akkad.tools.parser.Failure;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Keeps the target equal to the source. Its threads replay revisions, copy users and measure the lag. The caller's
 * thread copies leases and compactions and compares hashes, so none of these delays the replay.
 */
final class Replicator implements AutoCloseable {
    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(100);
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(10);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(5);

    /** etcd answers for its alarms and users through its log, so they are asked for less often than its revision. */
    private static final Duration LOGGED_INTERVAL = Duration.ofSeconds(1);

    /** Each attempt to copy users downloads a snapshot. */
    private static final Duration USERS_PAUSE_MAX = Duration.ofSeconds(30);

    private static final Duration STALL_MAX = Duration.ofMinutes(1);
    private static final int LEASES_PER_CALL = 10_000;

    /** With more leases, clients would wait too long; their TTLs were read just before. */
    private static final int TTLS_IN_DRAIN_MAX = 256;

    private final Cluster source;
    private final Cluster targetReader;
    private final Workspace workspace;
    private final FollowMetrics metrics;
    private final Lag lag;
    private final LeaseTtls ttls = new LeaseTtls();
    private final Cluster sampled;
    private final Target target;
    private final Replayer replayer;
    private final Users users;
    private final List<Worker> workers;
    private Deadline limit = Deadline.NEVER;
    private long compacted;
    private Deadline nextFenceCheck = Deadline.after(Duration.ZERO);
    private boolean isFenced;

    /** @param attempt the state id of this command's cut-over, if it makes one */
    Replicator(Cluster source, Cluster targetReader, OptionalLong attempt, Workspace workspace, FollowMetrics metrics) {
        this.source = source;
        this.targetReader = targetReader;
        this.workspace = workspace;
        this.metrics = metrics;
        this.lag = metrics.lag();
        this.sampled = source.copy();
        this.target = targetReader.hasStandbyState()
                ? new AkkadTarget(targetReader, attempt)
                : new EtcdTarget(
                        targetReader,
                        new EtcdLeases(targetReader, lag, attempt.isPresent(), task("renew", SAMPLE_INTERVAL)),
                        workspace);
        Task replay = task("replay", PAUSE_MAX);
        this.users = new Users(source, target, lag, attempt.isPresent() ? Duration.ZERO : SAMPLE_INTERVAL, workspace);
        this.replayer = new Replayer(source, targetReader, target, ttls, users, lag, replay);
        this.workers = List.of(
                new Worker(task("sample", PAUSE_MAX), SAMPLE_INTERVAL, this::sample),
                new Worker(task("users", USERS_PAUSE_MAX), Duration.ZERO, this::copyUsersSoon),
                new Worker(replay, SAMPLE_INTERVAL, replayer::run),
                new Worker(new Task("report", PAUSE_MAX, 1, workspace), Duration.ZERO, () -> {
                    Deadline.after(REPORT_INTERVAL).await();
                    workspace.log(metrics.line());
                }));
    }

    private void sample() throws RpcException, Failure, InterruptedException {
        long askedAtNanos = System.nanoTime();
        StandbyStatus status = sampled.status();
        if (!sampled.hasStandbyState() && nextFenceCheck.isOver()) {
            isFenced = new ClusterParty(sampled).hasFence();
            nextFenceCheck = Deadline.after(LOGGED_INTERVAL);
        }
        lag.sampled(
                askedAtNanos,
                isFenced ? status.toBuilder().setMode(StandbyMode.FENCED).build() : status);
    }

    /** Only while the replay runs, because a source of another history must not spoil the target. */
    private void copyUsersSoon() throws RpcException, IOException, Failure, InterruptedException {
        if (!replayer.isConnected()) {
            Deadline.after(SAMPLE_INTERVAL).await();
            return;
        }
        try {
            users.copy();
        } catch (Target.BusyException e) {
            // The next round tries again.
        }
        Deadline.after(LOGGED_INTERVAL).await();
    }

    Task task(String name, Duration pauseMax) {
        Task task = new Task(name, pauseMax, Long.MAX_VALUE, workspace);
        metrics.add(task);
        return task;
    }

    /** Bounds all later waiting of the caller's thread. */
    void limitTo(Deadline deadline) {
        limit = deadline;
        source.limitTo(deadline);
        targetReader.limitTo(deadline);
        target.limitTo(deadline);
    }

    /** @throws Failure if the replay has ended for good */
    boolean isReplaying() throws Failure {
        for (Worker worker : workers) {
            worker.requireRunning();
        }
        return replayer.isConnected();
    }

    /** Waits until the target has the source's current revision, and returns that. */
    long catchUp() throws RpcException, IOException, Failure, InterruptedException {
        long revision = source.revision();
        await(revision);
        return revision;
    }

    private void await(long revision) throws IOException, Failure, InterruptedException {
        long reached = -1;
        Deadline stalled = limit;
        while (!lag.await(revision, limit.within(SAMPLE_INTERVAL))) {
            if (!isReplaying()) {
                throw new Target.BusyException();
            }
            if (lag.targetRevision() != reached) {
                reached = lag.targetRevision();
                stalled = Deadline.after(STALL_MAX);
            }
            if (stalled.isOver() || limit.isOver()) {
                throw new IOException("the target has reached only revision " + reached + " of " + revision);
            }
        }
    }

    /**
     * Grants the leases that no key names, and revokes those that have ended, after their keys' deletes.
     *
     * @param withTtls whether to copy the TTLs of the other leases again too
     * @return the source's leases
     */
    Set<Long> copyLeases(boolean withTtls) throws RpcException, IOException, Failure, InterruptedException {
        Set<Long> present = leases(targetReader); // first, so that each of these that the source lacks has ended
        Set<Long> wanted = leases(source);
        ttls.keepOnly(withTtls ? Set.of() : wanted);
        List<Long> missing =
                wanted.stream().filter(id -> withTtls || !present.contains(id)).toList();
        for (List<Long> some : pages(missing)) {
            target.replay(ttls.of(some, source), List.of(), List.of());
        }
        List<Long> ended = present.stream().filter(id -> !wanted.contains(id)).toList();
        for (List<Long> some : pages(ended)) {
            catchUp();
            target.replay(Map.of(), List.of(), some);
        }
        return wanted;
    }

    private static Set<Long> leases(Cluster cluster) throws RpcException, Failure, InterruptedException {
        return new HashSet<>(EtcdLeases.withoutLocks(cluster.currentMember().leases()));
    }

    private static List<List<Long>> pages(List<Long> all) {
        return IntStream.iterate(0, from -> from < all.size(), from -> from + LEASES_PER_CALL)
                .mapToObj(from -> all.subList(from, Math.min(all.size(), from + LEASES_PER_CALL)))
                .toList();
    }

    void copyCompaction() throws RpcException, IOException, Failure, InterruptedException {
        long revision = source.revision();
        compact(source.currentMember().compactRevision(compacted, revision));
    }

    private void compact(long revision) throws RpcException, IOException, Failure, InterruptedException {
        if (revision > compacted) {
            await(revision);
            target.compact(revision);
            compacted = revision;
        }
    }

    void copyUsers() throws RpcException, IOException, Failure, InterruptedException {
        users.copy();
    }

    /**
     * Compares HashKV of the source's current revision with that of each of these members of the target.
     *
     * @return false if a compaction came in between
     */
    boolean compareHashes(List<Cluster> members) throws RpcException, IOException, Failure, InterruptedException {
        HashKVResponse expected = source.currentMember().hash(0);
        await(expected.getHashRevision());
        compact(expected.getCompactRevision());
        for (Cluster member : members) {
            if (!Hashes.compare(expected, member)) {
                Hashes.requireSameCompactions(source, member);
                return false;
            }
        }
        metrics.hashesEqual(expected.getHashRevision());
        return true;
    }

    /** What the two clusters had in common at the end of a drain. */
    record Drained(long revision, AuthStatusResponse auth) {}

    /** Makes the target equal to a source that no longer changes, and checks all but the hash. */
    Drained drain() throws RpcException, IOException, Failure, InterruptedException {
        long revision = catchUp();
        Set<Long> leases = copyLeases(ttls.size() <= TTLS_IN_DRAIN_MAX);
        copyCompaction();
        target.restartLeases();
        if (!leases(targetReader).equals(leases)) {
            throw Failure.error("the leases of the target differ from the source's");
        }
        AuthStatusResponse auth = source.auth();
        if (!target.hasAccounts(auth)) {
            throw Failure.error("users or roles have just changed at the source");
        }
        if (targetReader.revision() != revision || source.revision() != revision) {
            throw Failure.error("the source or the target has changed after revision " + revision);
        }
        return new Drained(revision, auth);
    }

    @Override
    public void close() {
        workers.forEach(Worker::close);
        target.close();
        replayer.close();
        users.close();
        sampled.close();
    }
}
