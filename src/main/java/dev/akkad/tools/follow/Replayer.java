package dev.akkad.tools.follow;

import com.google.protobuf.ByteString;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseTimeToLiveRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.machine.wire.pb.mvccpb.Event;
import dev.akkad.machine.wire.pb.standbypb.ReplayedRevision;
import dev.akkad.tools.client.ChangeFeed;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.LeaseCalls;
import dev.akkad.tools.daemon.Source;
import dev.akkad.tools.daemon.Task;
import dev.akkad.tools.parser.Failure;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Copies the source's revisions to the target. What arrives during one write is the next batch. Not thread-safe. */
final class Replayer implements AutoCloseable {
    private static final int BATCH_BYTES = 512 * 1024;
    /** What an operation, with a grant of its lease, may add to the size of its event. */
    private static final int OVERHEAD_BYTES = 32;

    private static final Duration POLL = Duration.ofMillis(200);

    private final Cluster source;
    private final Cluster targetReader;
    private final Target target;
    private final LeaseTtls ttls;
    private final Users users;
    private final Lag lag;
    private final Task task;
    private final List<Target.Step> batch = new ArrayList<>();
    private long batchBytes;
    private volatile boolean isConnected;

    Replayer(Cluster source, Cluster targetReader, Target target, LeaseTtls ttls, Users users, Lag lag, Task task) {
        this.source = source.copy();
        this.targetReader = targetReader.copy();
        this.target = target;
        this.ttls = ttls;
        this.users = users;
        this.lag = lag;
        this.task = task;
    }

    /** Whether the source has passed the {@link Continuation} check, and the connection stands. Any thread may ask. */
    boolean isConnected() {
        return isConnected;
    }

    /** Until a call fails, or another command holds the target. */
    void run() throws RpcException, IOException, Failure, InterruptedException {
        try {
            target.claim();
            Source member = source.currentMember();
            long revision = Continuation.check(source, targetReader);
            target.follow(source.lineage().inCluster(source.id()));
            lag.replayed(revision);
            isConnected = true;
            replay(member);
        } catch (Target.BusyException e) {
            lag.replayed(targetReader.revision());
        } catch (ChangeFeed.GapException e) {
            throw new IOException(e.getMessage(), e); // fatal only if no other replicator has got further
        } finally {
            isConnected = false;
            batch.clear();
            batchBytes = 0;
        }
    }

    private void replay(Source member)
            throws RpcException, Target.BusyException, ChangeFeed.GapException, Failure, InterruptedException {
        try (StaggeredFeed feed = new StaggeredFeed(member, lag.targetRevision() + 1)) {
            while (true) {
                long backlogEnd = source.hasStandbyState() ? 0 : lag.sourceRevision();
                List<ChangeFeed.Revision> revisions = feed.poll(POLL, backlogEnd);
                if (!revisions.isEmpty()) {
                    users.awaitCopied(source);
                }
                for (ChangeFeed.Revision revision : revisions) {
                    if (revision.number() > lag.targetRevision()) {
                        add(revision.number(), revision.events());
                    }
                }
                flush();
                if (lag.revisions() == 0) {
                    task.succeeded();
                }
            }
        }
    }

    private void add(long revision, List<Event> events)
            throws RpcException, Target.BusyException, Failure, InterruptedException {
        boolean isPlain = Translator.isPlain(events, target.opsMax());
        if (!isPlain) {
            flush();
        }
        ReplayedRevision request =
                isPlain ? Translator.literal(events) : Translator.condensed(events, before(revision));
        long bytes = request.getSerializedSize() + (long) OVERHEAD_BYTES * request.getOpsCount();
        if (batchBytes + bytes > BATCH_BYTES) {
            flush();
        }
        batch.add(new Target.Step(revision, events.get(0), request));
        batchBytes += bytes;
        if (request.getRevokedLease() != 0) {
            flush(); // a later revision may need a new lease with this id
        }
    }

    private Translator.Before before(long revision) throws RpcException, Failure, InterruptedException {
        Source member = targetReader.currentMember();
        return new Translator.Before() {
            @Override
            public RangeResponse range(RangeRequest.Builder request)
                    throws RpcException, Target.BusyException, InterruptedException {
                RangeResponse response = member.range(request, revision - 1);
                if (response.getHeader().getRevision() >= revision) {
                    throw new Target.BusyException(); // another replicator was faster
                }
                return response;
            }

            @Override
            public List<ByteString> keysOf(long lease) throws RpcException, InterruptedException {
                try {
                    return targetReader
                            .call(
                                    LeaseCalls.TIME_TO_LIVE,
                                    LeaseTimeToLiveRequest.newBuilder()
                                            .setID(lease)
                                            .setKeys(true))
                            .getKeysList();
                } catch (RpcException e) {
                    if (e.code() != GrpcCode.RESOURCE_EXHAUSTED) {
                        throw e;
                    }
                    return List.of();
                }
            }
        };
    }

    private void flush() throws RpcException, Target.BusyException, Failure, InterruptedException {
        if (batch.isEmpty()) {
            return;
        }
        Set<Long> leases = new HashSet<>();
        batch.forEach(step -> step.request()
                .getOpsList()
                .forEach(op -> leases.add(op.getRequestPut().getLease())));
        leases.remove(0L);
        long reached = target.replay(ttls.of(leases, source), batch, List.of());
        if (reached < batch.get(0).revision() - 1) {
            throw new Target.BusyException(); // it was restored meanwhile; the next start checks it
        } else if (reached < batch.get(batch.size() - 1).revision()) {
            throw Target.diverged("revision " + (reached + 1) + " changes nothing there");
        }
        batch.clear();
        batchBytes = 0;
        lag.replayed(reached);
        task.succeeded();
    }

    @Override
    public void close() {
        source.close();
        targetReader.close();
    }
}
