package dev.akkad.wire;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import dev.akkad.base.Bytes;
import dev.akkad.machine.request.Request;
import dev.akkad.wire.pb.etcdserverpb.RequestOp;
import dev.akkad.wire.pb.etcdserverpb.TxnRequest;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The limit on message nesting. It is the same for client messages and log entries, so that every accepted request can
 * be decoded from the log.
 */
final class Nesting {
    /** Two messages per transaction level, plus protobuf's default of 100 for the entry and the innermost level. */
    static final int MESSAGES_MAX = 2 * Request.Txn.LEVELS_MAX + 100;
    /** The first release's limit for log entries; it accepted deeper requests from clients. */
    static final int FIRST_MESSAGES_MAX = 100;

    private Nesting() {}

    static CodedInputStream input(byte[] message) {
        CodedInputStream in = ByteStrings.input(Bytes.wrap(message));
        in.setRecursionLimit(MESSAGES_MAX);
        return in;
    }

    /** Whether a {@code TxnRequest} is nested deeper than allowed. Does not recurse. */
    static boolean isTooDeep(byte[] txn) throws IOException {
        CodedInputStream in = CodedInputStream.newInstance(txn);
        Deque<Integer> outer = new ArrayDeque<>();
        while (outer.size() / 2 < Request.Txn.LEVELS_MAX) {
            int tag = in.readTag();
            boolean isInTxn = outer.size() % 2 == 0;
            if (tag == 0 && outer.isEmpty()) {
                return false;
            }
            if (tag == 0) {
                in.popLimit(outer.pop());
            } else if (isInTxn ? isBranch(tag) : isNested(tag)) {
                outer.push(in.pushLimit(in.readRawVarint32()));
            } else {
                in.skipField(tag);
            }
        }
        return true;
    }

    private static boolean isBranch(int tag) {
        return tag == WireFields.tag(TxnRequest.SUCCESS_FIELD_NUMBER, WireFormat.WIRETYPE_LENGTH_DELIMITED)
                || tag == WireFields.tag(TxnRequest.FAILURE_FIELD_NUMBER, WireFormat.WIRETYPE_LENGTH_DELIMITED);
    }

    private static boolean isNested(int tag) {
        return tag == WireFields.tag(RequestOp.REQUEST_TXN_FIELD_NUMBER, WireFormat.WIRETYPE_LENGTH_DELIMITED);
    }
}
