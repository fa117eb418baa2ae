package dev.akkad.machine.wire;

import com.google.protobuf.CodedInputStream;
import dev.akkad.base.Bytes;
import dev.akkad.machine.request.Request;

/**
 * The limit on message nesting. It is the same for client messages and log entries, so that every accepted request can
 * be decoded from the log.
 */
final class Nesting {
    /** Two messages per transaction level, plus protobuf's default of 100 for the entry and the innermost level. */
    static final int MESSAGES_MAX = 2 * Request.Txn.LEVELS_MAX + 100;

    private Nesting() {}

    static CodedInputStream input(byte[] message) {
        CodedInputStream in = ByteStrings.input(Bytes.wrap(message));
        in.setRecursionLimit(MESSAGES_MAX);
        return in;
    }
}
