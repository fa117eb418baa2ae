package dev.akkad.backup.undo;

import com.google.protobuf.ByteString;
import dev.akkad.backup.undo.Plan.Action;
import dev.akkad.backup.undo.Plan.Step;
import dev.akkad.client.Client;
import dev.akkad.client.Deadline;
import dev.akkad.client.RpcException;
import dev.akkad.client.Rpcs.KvCalls;
import dev.akkad.client.Rpcs.LeaseCalls;
import dev.akkad.wire.GrpcCode;
import dev.akkad.wire.pb.etcdserverpb.Compare;
import dev.akkad.wire.pb.etcdserverpb.DeleteRangeRequest;
import dev.akkad.wire.pb.etcdserverpb.LeaseTimeToLiveRequest;
import dev.akkad.wire.pb.etcdserverpb.PutRequest;
import dev.akkad.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.wire.pb.etcdserverpb.RequestOp;
import dev.akkad.wire.pb.etcdserverpb.TxnRequest;
import dev.akkad.wire.pb.etcdserverpb.TxnResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Takes the steps of a plan to the cluster. Each method returns what became, or would become, of its step. */
final class Reverter {
    /** Enough for an election. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Client client;
    private final State before;
    private final Map<Long, Boolean> isAlive = new HashMap<>(Map.of(0L, true));

    Reverter(Client client, State before) {
        this.client = client;
        this.before = before;
    }

    Action preview(Step step) throws RpcException, InterruptedException {
        if (!step.action().writes()) {
            return step.action();
        }
        long lease = step.wanted().lease();
        if (!isAlive.containsKey(lease)) {
            LeaseTimeToLiveRequest request =
                    LeaseTimeToLiveRequest.newBuilder().setID(lease).build();
            isAlive.put(
                    lease,
                    client.callIdempotent(LeaseCalls.TIME_TO_LIVE, request, Deadline.after(TIMEOUT))
                                    .getTTL()
                            >= 0);
        }
        return isAlive.get(lease) ? step.action() : Action.SKIP_LEASE_ENDED;
    }

    Action write(Step step) throws RpcException, IOException, InterruptedException {
        if (!step.action().writes()) {
            return step.action();
        }
        ByteString value = before.value(step.wanted());
        RequestOp.Builder write = step.action() == Action.DELETE
                ? RequestOp.newBuilder()
                        .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(step.key()))
                : RequestOp.newBuilder()
                        .setRequestPut(PutRequest.newBuilder()
                                .setKey(step.key())
                                .setValue(value)
                                .setLease(step.wanted().lease()));
        TxnRequest txn = TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(step.key())
                        .setTarget(Compare.CompareTarget.MOD)
                        .setModRevision(step.modified()))
                .addSuccess(write)
                .addFailure(RequestOp.newBuilder()
                        .setRequestRange(RangeRequest.newBuilder().setKey(step.key())))
                .build();
        try {
            TxnResponse response = client.callIdempotent(KvCalls.TXN, txn, Deadline.after(TIMEOUT));
            return response.getSucceeded()
                            || isDone(step, value, response.getResponses(0).getResponseRange())
                    ? step.action()
                    : Action.SKIP_WRITTEN;
        } catch (RpcException e) {
            if (e.code() != GrpcCode.NOT_FOUND) {
                throw e;
            }
            return Action.SKIP_LEASE_ENDED;
        }
    }

    /** After a lost response, the guard fails on our own write. */
    private static boolean isDone(Step step, ByteString value, RangeResponse found) {
        return found.getKvsCount() == 0
                ? !step.wanted().exists()
                : step.wanted().exists()
                        && found.getKvs(0).getValue().equals(value)
                        && found.getKvs(0).getLease() == step.wanted().lease();
    }
}
