package dev.akkad.tools.backup.undo;

import com.google.protobuf.ByteString;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.pb.etcdserverpb.Compare;
import dev.akkad.machine.wire.pb.etcdserverpb.DeleteRangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseTimeToLiveRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.PutRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.RequestOp;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnResponse;
import dev.akkad.tools.backup.undo.Plan.Action;
import dev.akkad.tools.backup.undo.Plan.Step;
import dev.akkad.tools.client.Client;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.KvCalls;
import dev.akkad.tools.client.Rpcs.LeaseCalls;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Takes the steps of a plan to the cluster. Each method returns what became, or would become, of its step. */
final class Reverter {
    /** Enough for an election. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final int WINDOW_MAX = 32;
    private static final int WINDOW_BYTES = 4 << 20;

    /** After this, a transaction is repeated alone, and may move to another member. */
    private static final int PIPELINE_SECONDS = 5;

    private final Client client;
    private final State before;
    private final Map<Long, Boolean> isAlive = new HashMap<>(Map.of(0L, true));

    /** Twice as many transactions as have last succeeded together, so that few are wasted on a server that reorders. */
    private int window = 1;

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
        TxnRequest txn = guarded(step, value)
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

    /**
     * Writes at least the first of the steps, and returns what became of each that is finished. An error concerns the
     * first.
     */
    List<Action> writeSome(List<Step> steps) throws RpcException, IOException, InterruptedException {
        int written = pipeline(steps);
        window = Math.min(WINDOW_MAX, 2 * Math.max(1, written));
        return written == 0
                ? List.of(write(steps.get(0)))
                : steps.subList(0, written).stream().map(Step::action).toList();
    }

    /**
     * Sends several transactions at once, and returns how many of the first have succeeded. A server may reorder or
     * refuse them, so each also requires that the keys before it have been written: Kubernetes deletes an object whose
     * owner is missing.
     */
    private int pipeline(List<Step> steps) throws RpcException, IOException, InterruptedException {
        List<CompletableFuture<Boolean>> results = new ArrayList<>();
        List<Client.Stream> calls = new ArrayList<>();
        long bytes = 0;
        for (int i = 0;
                i < Math.min(window, steps.size())
                        && bytes < WINDOW_BYTES
                        && steps.get(i).action().writes();
                i++) {
            TxnRequest.Builder txn =
                    guarded(steps.get(i), before.value(steps.get(i).wanted()));
            for (Step earlier : steps.subList(0, i)) {
                txn.addCompare(isAsPlanned(earlier).setResult(Compare.CompareResult.NOT_EQUAL));
            }
            bytes += steps.get(i).wanted().length();
            CompletableFuture<Boolean> result = new CompletableFuture<>();
            try {
                calls.add(client.open(
                        KvCalls.TXN,
                        txn.build(),
                        true,
                        List.of(),
                        Runnable::run,
                        response -> result.complete(response.getSucceeded()),
                        failure -> result.complete(false),
                        Deadline.after(Duration.ofSeconds(PIPELINE_SECONDS))));
            } catch (RpcException e) {
                if (!e.isTransient()) {
                    throw e;
                }
                break; // the step is repeated alone, which also tries the other members
            }
            results.add(result.completeOnTimeout(false, PIPELINE_SECONDS, TimeUnit.SECONDS));
        }
        int failed = results.stream().map(CompletableFuture::join).toList().indexOf(false);
        if (failed < 0) {
            return results.size();
        }
        calls.forEach(Client.Stream::cancel);
        return failed;
    }

    private static TxnRequest.Builder guarded(Step step, ByteString value) {
        RequestOp.Builder write = step.action() == Action.DELETE
                ? RequestOp.newBuilder()
                        .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(step.key()))
                : RequestOp.newBuilder()
                        .setRequestPut(PutRequest.newBuilder()
                                .setKey(step.key())
                                .setValue(value)
                                .setLease(step.wanted().lease()));
        return TxnRequest.newBuilder().addCompare(isAsPlanned(step)).addSuccess(write);
    }

    private static Compare.Builder isAsPlanned(Step step) {
        return Compare.newBuilder()
                .setKey(step.key())
                .setTarget(Compare.CompareTarget.MOD)
                .setModRevision(step.modified());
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
