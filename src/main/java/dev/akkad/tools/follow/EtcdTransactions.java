package dev.akkad.tools.follow;

import dev.akkad.machine.wire.pb.etcdserverpb.Compare;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RequestOp;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import dev.akkad.machine.wire.pb.mvccpb.Event;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import dev.akkad.tools.print.Prefixes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Fits the operations of a revision into a transaction that etcd accepts, and applies only once. */
final class EtcdTransactions {
    /** The default of {@code --max-txn-ops}. A nested transaction gets what its parent leaves of it. */
    static final int OPS_MAX = 128;

    private EtcdTransactions() {}

    static TxnRequest.Builder of(Target.Step step) {
        TxnRequest.Builder txn = TxnRequest.newBuilder().addAllCompare(stateBefore(step.firstEvent()));
        List<RequestOp> ops = step.request().getOpsList();
        List<TxnRequest.Builder> groups = groups(ops, OPS_MAX);
        if (groups.size() == 1) {
            return txn.addAllSuccess(ops);
        }
        groups(ops, OPS_MAX / 2).forEach(group -> txn.addSuccessBuilder().setRequestTxn(group));
        return txn;
    }

    /** The same with a read that fails until the revision before exists; empty if there may be no room for that. */
    static Optional<TxnRequest> inOrder(Target.Step step) {
        if (step.request().getRevokedLease() != 0 || step.request().getOpsCount() >= OPS_MAX / 2) {
            return Optional.empty();
        }
        RangeRequest.Builder guard = RangeRequest.newBuilder()
                .setKey(Prefixes.ALL)
                .setCountOnly(true)
                .setRevision(step.revision() - 1);
        // Nested, because up to etcd 3.6 the members that do not answer drop a transaction's own reads. They would
        // apply what the answering member refuses.
        TxnRequest.Builder nested =
                TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestRange(guard));
        return Optional.of(of(step).addSuccess(0, RequestOp.newBuilder().setRequestTxn(nested))
                .build());
    }

    /** A key may be put and then deleted only by sibling transactions. */
    private static List<TxnRequest.Builder> groups(List<RequestOp> ops, int sizeMax) {
        List<TxnRequest.Builder> groups = new ArrayList<>();
        TxnRequest.Builder group = null;
        for (RequestOp op : ops) {
            if (group == null || group.getSuccessCount() == sizeMax || deletesPutOf(group, op)) {
                group = TxnRequest.newBuilder();
                groups.add(group);
            }
            group.addSuccess(op);
        }
        return groups;
    }

    private static boolean deletesPutOf(TxnRequest.Builder group, RequestOp op) {
        return op.hasRequestDeleteRange()
                && group.getSuccessList().stream()
                        .filter(RequestOp::hasRequestPut)
                        .anyMatch(put -> Translator.covers(
                                op.getRequestDeleteRange(), put.getRequestPut().getKey()));
    }

    /** So that a request that timed out and its repetition do not both take effect. */
    private static List<Compare> stateBefore(Event event) {
        KeyValue kv = event.getKv();
        Compare.Builder version = Compare.newBuilder().setKey(kv.getKey()).setTarget(Compare.CompareTarget.VERSION);
        if (event.getType() == Event.EventType.PUT) {
            version.setResult(Compare.CompareResult.EQUAL).setVersion(kv.getVersion() - 1);
        } else {
            version.setResult(Compare.CompareResult.GREATER).setVersion(0);
        }
        Compare older = Compare.newBuilder()
                .setKey(kv.getKey())
                .setTarget(Compare.CompareTarget.MOD)
                .setResult(Compare.CompareResult.LESS)
                .setModRevision(kv.getModRevision())
                .build();
        return List.of(version.build(), older);
    }
}
