package dev.akkad.tools.daemon;

import com.google.protobuf.MessageLite;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.wire.ByteStrings;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.pb.autopilotpb.AutopilotStatusRequest;
import dev.akkad.machine.wire.pb.autopilotpb.AutopilotStatusResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthStatusRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthStatusResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.HashKVRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.HashKVResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseKeepAliveRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseKeepAliveResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseLeasesRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseStatus;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseTimeToLiveRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseTimeToLiveResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.ResponseHeader;
import dev.akkad.machine.wire.pb.etcdserverpb.SnapshotRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.SnapshotResponse;
import dev.akkad.machine.wire.pb.verdictpb.BackupReport;
import dev.akkad.tools.client.ChangeFeed;
import dev.akkad.tools.client.Client;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.Rpc;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.AuthCalls;
import dev.akkad.tools.client.Rpcs.AutopilotCalls;
import dev.akkad.tools.client.Rpcs.KvCalls;
import dev.akkad.tools.client.Rpcs.LeaseCalls;
import dev.akkad.tools.client.Rpcs.MaintenanceCalls;
import dev.akkad.tools.client.Rpcs.VerdictCalls;
import dev.akkad.tools.print.Prefixes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A cluster, through one connection: every answer comes from the same member process. Not thread-safe. */
public final class Source {
    private static final RangeRequest PROBE =
            RangeRequest.newBuilder().setKey(Prefixes.ALL).setCountOnly(true).build();
    private static final Duration SLOW_CALL_TIMEOUT = Duration.ofMinutes(10);
    private static final int CALLS_IN_FLIGHT = 256;

    /** Every write that was acknowledged before {@code time} has at most this revision. */
    public record Position(long clusterId, long revision, Instant time) {}

    private final Client client;
    private final Duration timeout;
    private final BooleanSupplier isBusy;

    public Source(Client client, Duration timeout) throws RpcException, InterruptedException {
        this(client, timeout, () -> false);
    }

    /** @param isBusy see {@link #isBusy} */
    public Source(Client client, Duration timeout, BooleanSupplier isBusy) throws RpcException, InterruptedException {
        this.client = client.pinned(Deadline.after(timeout));
        this.timeout = timeout;
        this.isBusy = isBusy;
    }

    /** The same connection, for another thread. */
    public Source copy() throws RpcException, InterruptedException {
        return new Source(client, timeout, isBusy);
    }

    /** A client for work that must outlast this connection. The caller closes it. */
    public Client newClient() {
        return client.beside();
    }

    /** Whether a snapshot is being taken. That slows other calls; etcd even stops applying while it hashes. */
    public boolean isBusy() {
        return isBusy.getAsBoolean();
    }

    private Deadline deadline() {
        return Deadline.after(timeout);
    }

    /** A linearizable read, which a member that is cut off cannot answer. */
    public Position position() throws RpcException, InterruptedException {
        Instant time = Instant.now();
        ResponseHeader header = client.call(KvCalls.RANGE, PROBE, deadline()).getHeader();
        return new Position(header.getClusterId(), header.getRevision(), time);
    }

    /** Unknown for etcd, for older releases, and behind a proxy. It has no id just after a founding or a restore. */
    public Lineage lineage() throws RpcException, InterruptedException {
        return lineage(client, deadline());
    }

    public static Lineage lineage(Client client, Deadline deadline) throws RpcException, InterruptedException {
        try {
            AutopilotStatusResponse status =
                    client.call(AutopilotCalls.STATUS, AutopilotStatusRequest.getDefaultInstance(), deadline);
            return Lineage.decode(status.getHistory(), ByteStrings.bytes(status.getLineage()));
        } catch (RpcException e) {
            if (e.code() != GrpcCode.UNIMPLEMENTED) {
                throw e;
            }
            return Lineage.UNKNOWN;
        }
    }

    /** A linearizable read, which no proxy answers from its cache. */
    public RangeResponse read(RangeRequest.Builder request) throws RpcException, InterruptedException {
        return client.call(KvCalls.RANGE, request.build(), Deadline.after(isBusy() ? SLOW_CALL_TIMEOUT : timeout));
    }

    /** A serializable read. */
    public RangeResponse range(RangeRequest.Builder request, long revision) throws RpcException, InterruptedException {
        return client.call(
                KvCalls.RANGE,
                request.setRevision(revision).setSerializable(true).build(),
                deadline());
    }

    public boolean isCompacted(long revision) throws RpcException, InterruptedException {
        try {
            range(PROBE.toBuilder(), revision);
            return false;
        } catch (RpcException e) {
            if (!e.isCompacted()) {
                throw e;
            }
            return true;
        }
    }

    /** By bisection, because the calls that return it scan the whole store. At most {@code current}; 0 = none. */
    public long compactRevision(long known, long current) throws RpcException, InterruptedException {
        long compacted = Math.max(known, 1);
        if (!isCompacted(compacted)) {
            return known;
        }
        long readable = current;
        while (readable - compacted > 1) {
            long middle = (compacted + readable) >>> 1;
            if (isCompacted(middle)) {
                compacted = middle;
            } else {
                readable = middle;
            }
        }
        return readable;
    }

    /** @param revision 0 = current */
    public HashKVResponse hash(long revision) throws RpcException, InterruptedException {
        HashKVResponse hash = client.call(
                MaintenanceCalls.HASH_KV,
                HashKVRequest.newBuilder().setRevision(revision).build(),
                Deadline.after(SLOW_CALL_TIMEOUT));
        // etcd 3.5 does not set hash_revision.
        long implied = revision == 0 ? hash.getHeader().getRevision() : revision;
        return hash.toBuilder()
                .clearHeader()
                .setHashRevision(hash.getHashRevision() == 0 ? implied : hash.getHashRevision())
                .build();
    }

    public AuthStatusResponse auth() throws RpcException, InterruptedException {
        return client.call(AuthCalls.STATUS, AuthStatusRequest.getDefaultInstance(), deadline()).toBuilder()
                .clearHeader()
                .build();
    }

    public void reportBackup(Instant completeUntil, Duration staleAfter) throws RpcException, InterruptedException {
        BackupReport report = BackupReport.newBuilder()
                .setAgeMillis(Math.max(
                        0, Duration.between(completeUntil, Instant.now()).toMillis()))
                .setStaleAfterMillis(staleAfter.toMillis())
                .build();
        client.call(VerdictCalls.REPORT_BACKUP, report, deadline());
    }

    public ChangeFeed feed(long firstRevision) throws RpcException, InterruptedException {
        return feed(firstRevision, false);
    }

    /** Up to 100 ms later than {@link #feed}, and cheaper for the member. */
    public ChangeFeed batchedFeed(long firstRevision) throws RpcException, InterruptedException {
        return feed(firstRevision, true);
    }

    private ChangeFeed feed(long firstRevision, boolean isBatched) throws RpcException, InterruptedException {
        if (!client.token().isEmpty()) {
            range(PROBE.toBuilder(), 0); // renews an expired token
        }
        return new ChangeFeed(client, firstRevision, isBatched, deadline());
    }

    /** The granted TTLs; 0 for a lease that has ended. */
    public Map<Long, Long> ttls(List<Long> leases) throws RpcException, InterruptedException {
        Map<Long, Long> ttls = new HashMap<>();
        describe(leases).forEach(lease -> ttls.put(lease.getID(), lease.getGrantedTTL()));
        return ttls;
    }

    public List<Long> leases() throws RpcException, InterruptedException {
        return client
                .call(LeaseCalls.LEASES, LeaseLeasesRequest.getDefaultInstance(), deadline())
                .getLeasesList()
                .stream()
                .map(LeaseStatus::getID)
                .toList();
    }

    public List<LeaseTimeToLiveResponse> describe(List<Long> leases) throws RpcException, InterruptedException {
        return callForEach(leases, LeaseCalls.TIME_TO_LIVE, LeaseTimeToLiveRequest.newBuilder()::setID);
    }

    /** Returns the TTLs; 0 for a lease that has ended. */
    public Map<Long, Long> renew(List<Long> leases) throws RpcException, InterruptedException {
        return callForEach(leases, LeaseCalls.KEEP_ALIVE, LeaseKeepAliveRequest.newBuilder()::setID).stream()
                .collect(Collectors.toMap(LeaseKeepAliveResponse::getID, LeaseKeepAliveResponse::getTTL));
    }

    private <A extends MessageLite> List<A> callForEach(
            List<Long> leases, Rpc<A> rpc, LongFunction<MessageLite.Builder> request)
            throws RpcException, InterruptedException {
        List<A> responses = new ArrayList<>();
        for (int from = 0; from < leases.size(); from += CALLS_IN_FLIGHT) {
            List<Long> some = leases.subList(from, Math.min(leases.size(), from + CALLS_IN_FLIGHT));
            int before = responses.size();
            stream(isBusy() ? SLOW_CALL_TIMEOUT : timeout, calls -> {
                responses.subList(before, responses.size()).clear();
                for (long lease : some) {
                    calls.open(rpc, request.apply(lease).build(), responses::add);
                }
            });
        }
        return responses;
    }

    /** Passes the pieces of a snapshot on, on this thread. */
    public void snapshot(Consumer<SnapshotResponse> pieces) throws RpcException, InterruptedException {
        stream(
                SLOW_CALL_TIMEOUT,
                calls -> calls.open(MaintenanceCalls.SNAPSHOT, SnapshotRequest.getDefaultInstance(), pieces));
    }

    private interface Opening {
        void open(Calls calls) throws RpcException, InterruptedException;
    }

    /** Opens the calls and waits for their end; once more if the token has expired, which a call's start checks. */
    private void stream(Duration silenceMax, Opening opening) throws RpcException, InterruptedException {
        for (boolean isFirst = true; ; isFirst = false) {
            Calls calls = new Calls();
            opening.open(calls);
            try {
                calls.await(silenceMax);
                return;
            } catch (RpcException e) {
                if (!isFirst || !client.renewsToken(e)) {
                    throw e;
                }
            }
        }
    }

    /** Concurrent calls whose callbacks run on the waiting thread. */
    private final class Calls {
        private final BlockingQueue<Runnable> callbacks = new LinkedBlockingQueue<>();
        private final List<Client.Stream> streams = new ArrayList<>();
        private int ended;
        private @Nullable RpcException failure;

        <A extends MessageLite> void open(Rpc<A> rpc, MessageLite request, Consumer<A> responses)
                throws RpcException, InterruptedException {
            streams.add(client.open(rpc, request, true, List.of(), callbacks::add, responses, this::end, deadline()));
        }

        private void end(@Nullable RpcException error) {
            ended++;
            failure = error;
        }

        void await(Duration silenceMax) throws RpcException, InterruptedException {
            try {
                while (ended < streams.size()) {
                    Runnable callback = callbacks.poll(silenceMax.toMillis(), TimeUnit.MILLISECONDS);
                    if (callback == null) {
                        throw RpcException.timedOut("");
                    }
                    callback.run();
                    if (failure != null) {
                        throw failure;
                    }
                }
            } finally {
                if (ended < streams.size()) {
                    streams.forEach(Client.Stream::cancel);
                }
            }
        }
    }
}
