package dev.akkad.api.audit;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The keys of a transaction, kept until its response tells which branches ran. It retains no value. */
final class TxnOutline {
    private final Request.Txn txn;

    TxnOutline(Request.Txn whole) {
        this.txn = outline(whole);
    }

    private static Request.Txn outline(Request.Txn txn) {
        return new Request.Txn(List.of(), outline(txn.success()), outline(txn.failure()));
    }

    private static List<Request.Op> outline(List<Request.Op> ops) {
        List<Request.Op> outlined = new ArrayList<>(ops.size());
        for (Request.Op op : ops) {
            if (op instanceof Request.Put put) {
                outlined.add(new Request.Put(cut(put.key()), Bytes.EMPTY, put.lease(), false, false, false));
            } else if (op instanceof Request.DeleteRange delete) {
                outlined.add(new Request.DeleteRange(cut(delete.range()), false));
            } else if (op instanceof Request.Range range) {
                outlined.add(new Request.Range(cut(range.range()), 0, false, range.options()));
            } else {
                outlined.add(op instanceof Request.Txn nested ? outline(nested) : op);
            }
        }
        return outlined;
    }

    private static KeyRange cut(KeyRange range) {
        return new KeyRange(cut(range.key()), cut(range.end()));
    }

    /** One byte more than is written, so that the line marks the cut. */
    private static Bytes cut(Bytes key) {
        return key.length() <= AuditText.BYTES_MAX ? key : key.copyOfRange(0, AuditText.BYTES_MAX + 1);
    }

    /** @param response null if there is none: then both branches are listed */
    void describe(AuditFields to, @Nullable Response response, boolean withReads) {
        List<Request.Op> writes = new ArrayList<>();
        List<Request.Op> reads = new ArrayList<>();
        visit(txn, response, op -> (op instanceof Request.Range ? reads : writes).add(op));
        RequestFields.describeOps(to, "writes", writes, writes.size(), op -> op);
        if (withReads) {
            RequestFields.describeOps(to, "reads", reads, reads.size(), op -> op);
        }
    }

    private static void visit(Request.Op op, @Nullable Response response, Consumer<Request.Op> visitor) {
        if (!(op instanceof Request.Txn nested)) {
            visitor.accept(op);
        } else if (response instanceof Response.Txn ran) {
            List<Request.Op> branch = ran.succeeded() ? nested.success() : nested.failure();
            for (int i = 0; i < branch.size(); i++) {
                visit(branch.get(i), ran.responses().get(i), visitor);
            }
        } else {
            nested.success().forEach(each -> visit(each, null, visitor));
            nested.failure().forEach(each -> visit(each, null, visitor));
        }
    }
}
