package dev.akkad.ctl.command;

import com.google.protobuf.ByteString;
import dev.akkad.ctl.cli.Failure;
import dev.akkad.ctl.client.Client;
import dev.akkad.ctl.client.Deadline;
import dev.akkad.ctl.client.GrpcStatus;
import dev.akkad.ctl.client.RpcException;
import dev.akkad.ctl.client.Rpcs.KvCalls;
import dev.akkad.ctl.client.Rpcs.LeaseCalls;
import dev.akkad.ctl.client.WatchStream;
import dev.akkad.ctl.print.Prefixes;
import dev.akkad.wire.pb.etcdserverpb.Compare;
import dev.akkad.wire.pb.etcdserverpb.LeaseGrantRequest;
import dev.akkad.wire.pb.etcdserverpb.LeaseRevokeRequest;
import dev.akkad.wire.pb.etcdserverpb.PutRequest;
import dev.akkad.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.wire.pb.etcdserverpb.RequestOp;
import dev.akkad.wire.pb.etcdserverpb.TxnRequest;
import dev.akkad.wire.pb.etcdserverpb.TxnResponse;
import dev.akkad.wire.pb.etcdserverpb.WatchCreateRequest;
import dev.akkad.wire.pb.etcdserverpb.WatchResponse;
import dev.akkad.wire.pb.mvccpb.Event;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/**
 * A place in a queue, as locks and elections of etcd's clients have it: a key {@code name/lease}, held by a lease; the
 * oldest key is first. Other clients of the same name wait in the same queue.
 */
final class Seat implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final Client client;
    private final ByteString prefix;
    private final ByteString key;
    private final long lease;
    private final HeldLease held;
    private final Session session;
    private long revision;

    /** Grants a lease for it and keeps that alive, but does not sit down yet. */
    Seat(Session session, long ttlSeconds) throws Failure, InterruptedException {
        this.client = session.client();
        this.session = session;
        long askedNanos = System.nanoTime();
        var granted = session.call(
                LeaseCalls.GRANT,
                LeaseGrantRequest.newBuilder().setTTL(ttlSeconds).build());
        this.lease = granted.getID();
        this.prefix = Arguments.bytes(session.word(0) + "/");
        this.key = prefix.concat(ByteString.copyFromUtf8(Long.toHexString(lease)));
        this.held = new HeldLease(session.newClient(client.another()), lease, granted.getTTL(), askedNanos);
    }

    ByteString key() {
        return key;
    }

    /** Of the cluster when this seat became the first. */
    long revision() {
        return revision;
    }

    /** Sits down, and waits until nobody is ahead. @return false when the seat was lost meanwhile */
    boolean waitUntilFirst(ByteString value) throws Failure, InterruptedException {
        RangeRequest own = RangeRequest.newBuilder().setKey(key).build();
        TxnResponse sat = session.insist(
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
        long createdAt = sat.getSucceeded()
                ? sat.getHeader().getRevision()
                : sat.getResponses(0).getResponseRange().getKvs(0).getCreateRevision();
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

    /** This seat and the one right before it, in one read: nobody is ahead of a seat that is gone, either. */
    private RangeResponse lastTwo(long createdAt) throws Failure, InterruptedException {
        return session.insist(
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
                client, response -> judge(response, deleted), deleted::completeExceptionally, warning -> {})) {
            watch.create(WatchCreateRequest.newBuilder()
                    .setKey(other)
                    .setStartRevision(since)
                    .build());
            Object unused = CompletableFuture.anyOf(deleted, held.gone()).get();
        } catch (ExecutionException e) {
            throw new Failure(Failure.ERROR, Session.reason(e));
        }
    }

    private static void judge(WatchResponse response, CompletableFuture<Boolean> deleted) {
        boolean isGone = response.getEventsList().stream().anyMatch(event -> event.getType() == Event.EventType.DELETE);
        if (isGone || response.getCanceled()) {
            deleted.complete(true);
        }
    }

    RangeResponse read() throws Failure, InterruptedException {
        return session.insist(
                KvCalls.RANGE, RangeRequest.newBuilder().setKey(key).build());
    }

    /** Waits until the lease is gone, or may be. */
    void awaitLoss() throws InterruptedException {
        held.awaitDoubt(false);
    }

    /** The same in time to stop what needs the seat, and also when somebody deletes its key. */
    void awaitThreat() throws InterruptedException {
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
            held.awaitDoubt(true);
        }
    }

    /** Stands up, so that the next one need not wait for the lease to end. */
    @Override
    public void close() {
        held.close();
        try {
            client.insist(
                    LeaseCalls.REVOKE,
                    LeaseRevokeRequest.newBuilder().setID(lease).build(),
                    Deadline.after(PATIENCE));
        } catch (RpcException e) {
            if (e.code() != GrpcStatus.NOT_FOUND) {
                session.warn(key.toStringUtf8() + " stays until its lease ends: " + e.getMessage());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
