package dev.akkad.tools.cli.command.lease;

import com.google.protobuf.ByteString;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.pb.etcdserverpb.Compare;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseGrantRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseRevokeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.PutRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.RequestOp;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchCreateRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse;
import dev.akkad.machine.wire.pb.mvccpb.Event;
import dev.akkad.tools.client.Client;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.KvCalls;
import dev.akkad.tools.client.Rpcs.LeaseCalls;
import dev.akkad.tools.client.WatchStream;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.print.Prefixes;
import dev.akkad.tools.session.Arguments;
import dev.akkad.tools.session.Session;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/**
 * A contender for a lock or an election, compatible with etcd's concurrency package: it owns the key {@code
 * name/lease}, attached to its lease, and the oldest key under {@code name/} wins.
 */
final class Contender implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Client client;
    private final ByteString prefix;
    private final ByteString key;
    private final long lease;
    private final HeldLease held;
    private final Session session;
    private long revision;

    /** Grants a lease and keeps it alive; {@link #waitUntilFirst} creates the key. */
    Contender(Session session, long ttlSeconds) throws Failure, InterruptedException {
        this.client = session.client();
        this.session = session;
        long sentNanos = System.nanoTime();
        var granted = session.call(
                LeaseCalls.GRANT,
                LeaseGrantRequest.newBuilder().setTTL(ttlSeconds).build());
        this.lease = granted.getID();
        this.prefix = Arguments.bytes(session.word(0) + "/");
        this.key = prefix.concat(ByteString.copyFromUtf8(Long.toHexString(lease)));
        this.held = new HeldLease(session.newClient(client.copy()), lease, granted.getTTL(), sentNanos);
    }

    ByteString key() {
        return key;
    }

    /** The cluster's revision when this contender won. */
    long revision() {
        return revision;
    }

    /** Creates the key and waits until it is the oldest; returns false if the key or the lease was lost. */
    boolean waitUntilFirst(ByteString value) throws Failure, InterruptedException {
        RangeRequest own = RangeRequest.newBuilder().setKey(key).build();
        TxnResponse created = session.callIdempotent(
                KvCalls.TXN,
                TxnRequest.newBuilder()
                        .addCompare(Compare.newBuilder()
                                .setTarget(Compare.CompareTarget.CREATE)
                                .setResult(Compare.CompareResult.EQUAL)
                                .setKey(key)
                                .setCreateRevision(0))
                        .addSuccess(RequestOp.newBuilder()
                                .setRequestPut(PutRequest.newBuilder()
                                        .setKey(key)
                                        .setValue(value)
                                        .setLease(lease)))
                        .addFailure(RequestOp.newBuilder().setRequestRange(own))
                        .build());
        long createdAt = created.getSucceeded()
                ? created.getHeader().getRevision()
                : created.getResponses(0).getResponseRange().getKvs(0).getCreateRevision();
        while (!held.gone().isDone()) {
            RangeResponse last = lastTwo(createdAt);
            revision = last.getHeader().getRevision();
            if (last.getKvsCount() == 0 || !last.getKvs(0).getKey().equals(key)) {
                return false;
            }
            if (last.getKvsCount() == 1) {
                return held.awaitFresh();
            }
            awaitDeletion(last.getKvs(1).getKey(), revision);
        }
        return false;
    }

    /** Reads our key and its predecessor together: having no predecessor means nothing if our key is gone. */
    private RangeResponse lastTwo(long createdAt) throws Failure, InterruptedException {
        return session.callIdempotent(
                KvCalls.RANGE,
                RangeRequest.newBuilder()
                        .setKey(prefix)
                        .setRangeEnd(Prefixes.end(prefix))
                        .setSortTarget(RangeRequest.SortTarget.CREATE)
                        .setSortOrder(RangeRequest.SortOrder.DESCEND)
                        .setLimit(2)
                        .setMaxCreateRevision(createdAt)
                        .build());
    }

    private void awaitDeletion(ByteString other, long since) throws Failure, InterruptedException {
        CompletableFuture<Boolean> deleted = new CompletableFuture<>();
        try (WatchStream watch = WatchStream.open(
                client,
                response -> completeIfDeleted(response, deleted),
                deleted::completeExceptionally,
                warning -> {})) {
            watch.create(WatchCreateRequest.newBuilder()
                    .setKey(other)
                    .setStartRevision(since)
                    .build());
            Object unused = CompletableFuture.anyOf(deleted, held.gone()).get();
        } catch (ExecutionException e) {
            throw Failure.error(Session.reason(e));
        }
    }

    private static void completeIfDeleted(WatchResponse response, CompletableFuture<Boolean> deleted) {
        boolean isGone = response.getEventsList().stream().anyMatch(event -> event.getType() == Event.EventType.DELETE);
        if (isGone || response.getCanceled()) {
            deleted.complete(true);
        }
    }

    RangeResponse read() throws Failure, InterruptedException {
        return session.callIdempotent(
                KvCalls.RANGE, RangeRequest.newBuilder().setKey(key).build());
    }

    /** Waits until the lease may have expired. */
    void awaitExpiry() throws InterruptedException {
        held.awaitPossibleExpiry(false);
    }

    /**
     * Like {@link #awaitExpiry}, but also returns if the key is deleted.
     *
     * @param early whether to return early enough to stop a command
     */
    void awaitLoss(boolean early) throws InterruptedException {
        Consumer<WatchResponse> onDeletion = response -> {
            if (response.getEventsCount() > 0) {
                held.close();
            }
        };
        try (WatchStream watch = WatchStream.open(client, onDeletion, failure -> {}, warning -> {})) {
            watch.create(WatchCreateRequest.newBuilder()
                    .setKey(key)
                    .setStartRevision(revision + 1)
                    .setProgressNotify(true)
                    .addFilters(WatchCreateRequest.FilterType.NOPUT)
                    .build());
            held.awaitPossibleExpiry(early);
        }
    }

    /** See {@link HeldLease#graceNanos}. */
    long graceNanos() {
        return held.graceNanos();
    }

    /** Whether the lock has been held until now. A watch may not have reported the key's deletion yet. */
    boolean stillHolds() throws InterruptedException {
        if (held.leftNanos() <= 0) {
            return false;
        }
        try {
            RangeRequest own = RangeRequest.newBuilder().setKey(key).build();
            return client.callIdempotent(KvCalls.RANGE, own, Deadline.after(TIMEOUT))
                            .getKvsCount()
                    > 0;
        } catch (RpcException e) {
            return true; // the lease was guaranteed when the question was asked
        }
    }

    /** Revokes the lease, so that the next contender need not wait for it to expire. */
    @Override
    public void close() {
        held.close();
        try {
            client.callIdempotent(
                    LeaseCalls.REVOKE,
                    LeaseRevokeRequest.newBuilder().setID(lease).build(),
                    Deadline.after(TIMEOUT));
        } catch (RpcException e) {
            if (e.code() != GrpcCode.NOT_FOUND) {
                session.warn(key.toStringUtf8() + " remains until its lease expires: " + e.getMessage());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
