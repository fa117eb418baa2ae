package dev.akkad.machine.kv;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.KeyVersion;
import dev.akkad.machine.mvcc.Keyspace;
import dev.akkad.machine.request.Request.Compare;
import dev.akkad.machine.request.Request.Compare.Target;
import java.util.List;

/** Evaluates a transaction's compares against the state at one revision. */
final class Compares {
    private final Keyspace keyspace;

    Compares(Keyspace keyspace) {
        this.keyspace = keyspace;
    }

    boolean hold(List<Compare> compares, long at) {
        for (Compare compare : compares) {
            if (!holds(compare, at)) {
                return false;
            }
        }
        return true;
    }

    private boolean holds(Compare compare, long at) {
        boolean[] state = {false, true};
        keyspace.visit(compare.range(), at, version -> {
            state[0] = true;
            state[1] = holds(compare, version);
            return state[1];
        });
        boolean found = state[0];
        return found ? state[1] : holdsForMissing(compare);
    }

    private static boolean holdsForMissing(Compare compare) {
        // For a missing key, every value comparison is false and the numeric targets are 0.
        return compare.target() != Target.VALUE && judge(compare, byNumber(compare, 0));
    }

    private boolean holds(Compare compare, KeyVersion version) {
        return switch (compare.target()) {
            case VERSION -> judge(compare, byNumber(compare, version.version()));
            case CREATE -> judge(compare, byNumber(compare, version.createRevision()));
            case MOD -> judge(compare, byNumber(compare, version.modRevision()));
            case VALUE -> judge(compare, load(version).value().compareTo(compare.bytes()));
            case LEASE -> judge(compare, byNumber(compare, load(version).lease()));
            case UNRECOGNIZED -> judge(compare, 0);
        };
    }

    /** If a concurrent compaction removed the version, any value will do, because the read is retried. */
    private KeyValue load(KeyVersion version) {
        KeyValue kv = keyspace.load(version);
        return kv == null ? new KeyValue(version.key(), 0, 0, 0, Bytes.EMPTY, 0) : kv;
    }

    private static int byNumber(Compare compare, long actual) {
        return compare.target() == Target.UNRECOGNIZED ? 0 : Long.compare(actual, compare.number());
    }

    private static boolean judge(Compare compare, int order) {
        return switch (compare.result()) {
            case EQUAL -> order == 0;
            case NOT_EQUAL -> order != 0;
            case GREATER -> order > 0;
            case LESS -> order < 0;
            case UNRECOGNIZED -> true;
        };
    }
}
