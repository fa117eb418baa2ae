package dev.akkad.member;

import dev.akkad.base.Bytes;
import dev.akkad.heap.Budget;
import dev.akkad.heap.HeapPool;
import dev.akkad.heap.Holding;
import dev.akkad.machine.kv.ReadBudget;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import org.jspecify.annotations.Nullable;

/**
 * Weighs responses for {@link Budget#RESPONSES}, from when a reader loads a value until the client has received the
 * response or disconnected. Above the limit, large responses are refused; otherwise a few clients that request
 * everything and never read could exhaust the heap.
 *
 * <p>Thread-safe.
 */
public final class AnswerMemory {
    /** Responses up to this size are not counted: they fit in a client's flow-control window. */
    public static final int SMALL_BYTES = 16 * 1024;

    private static final long STEP_BYTES = 256 * 1024;

    /** The loaded values, the protobuf message and its longer JSON text are in memory at the same time. */
    private static final int COPIES = 5;

    private final HeapPool heap;
    private volatile long bytesMax = Long.MAX_VALUE;

    public AnswerMemory(HeapPool heap) {
        this.heap = heap;
    }

    /** A limit below the plan's, for a simulation, whose plan has none. */
    public void bytesMax(long bytes) {
        bytesMax = bytes;
    }

    /** Reserves a response for its call. If not enough is left, it reserves nothing and returns false. */
    public boolean take(Holding call, long bytes) {
        return bytes <= bytesMax - heldBytes() && call.take(Budget.RESPONSES, bytes);
    }

    private boolean hasRoom(long bytes) {
        return bytes <= bytesMax - heldBytes() && heap.hasRoom(Budget.RESPONSES, bytes);
    }

    /** Whether the limit is reached. */
    public boolean isFull() {
        return !hasRoom(1);
    }

    public long heldBytes() {
        return heap.heldBytes(Budget.RESPONSES);
    }

    /** Estimated memory of a range response that is waiting to be sent. */
    public static long bytes(Response.Range range) {
        return range.parts().isEmpty()
                ? ReadBudget.bytes(range.kvs())
                : range.parts().heldBytes();
    }

    /** Estimated memory of a response that is encoded as a single message, as all but ranges are. */
    public static long bytes(Outcome outcome) {
        if (!(outcome instanceof Outcome.Done done)) {
            return 0;
        }
        return done.response() instanceof Response.LeaseTimeToLive lease
                ? ofKeys(lease.keys())
                : COPIES * keptBytes(done.response());
    }

    /** Whether a response may list these keys of a lease now. */
    public boolean hasRoomFor(Iterable<Bytes> keys) {
        long bytes = ofKeys(keys);
        return bytes <= SMALL_BYTES || hasRoom(bytes);
    }

    private static long ofKeys(Iterable<Bytes> keys) {
        long bytes = 0;
        for (Bytes key : keys) {
            bytes += ReadBudget.OBJECT_BYTES / 2 + (long) COPIES * key.length();
        }
        return bytes;
    }

    private static long keptBytes(Response response) {
        if (response instanceof Response.Put put) {
            return put.prevKv() == null ? 0 : ReadBudget.bytes(put.prevKv());
        }
        if (response instanceof Response.Range range) {
            return bytes(range);
        }
        if (response instanceof Response.DeleteRange delete) {
            return ReadBudget.bytes(delete.prevKvs());
        }
        return response instanceof Response.Txn txn
                ? txn.responses().stream().mapToLong(AnswerMemory::keptBytes).sum()
                : 0;
    }

    /** For one range, which goes to its client in pieces. */
    Loan loan() {
        return new Loan(1);
    }

    /** For the answer to {@code request}, whatever it is. */
    public Loan loan(@Nullable Request request) {
        return new Loan(request instanceof Request.Range ? 1 : COPIES);
    }

    /** One read's reservation; not thread-safe. It grows in steps, and a small response reserves nothing. */
    public final class Loan implements ReadBudget {
        private long needed;
        private long taken = SMALL_BYTES;
        private final int copies;

        private Loan(int copies) {
            this.copies = copies;
        }

        @Override
        public boolean take(long bytes) {
            long wanted = copies * bytes;
            long more = needed + wanted - taken;
            if (more > 0) {
                long step = Math.max(more, STEP_BYTES);
                if (!hasRoom(step)) {
                    return false;
                }
                heap.add(Budget.RESPONSES, step);
                taken += step;
            }
            needed += wanted;
            return true;
        }

        @Override
        public void giveBack() {
            if (taken > SMALL_BYTES) { // most reads take nothing, and all readers contend on the counter
                heap.add(Budget.RESPONSES, SMALL_BYTES - taken);
            }
            taken = SMALL_BYTES;
            needed = 0;
        }
    }
}
