package dev.akkad.member;

import dev.akkad.base.Bytes;
import dev.akkad.machine.kv.ReadBudget;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Accounts for the memory that responses use, from when a reader loads a value until the client has received the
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

    private final AtomicLong held = new AtomicLong();
    private volatile long bytesMax = Long.MAX_VALUE;
    private volatile LongSupplier freeBytes = () -> Long.MAX_VALUE;

    /** Sets the limit; unlimited until then. */
    public void bytesMax(long bytes) {
        bytesMax = bytes;
    }

    /** Responses never get more than half of what is free in this heap. */
    public void shrinkWith(MemberHeap heap) {
        freeBytes = heap::freeBytes;
    }

    private long limit() {
        return Math.min(bytesMax, freeBytes.getAsLong() / 2);
    }

    /** @return false if not enough is left; nothing is reserved then */
    public boolean take(long bytes) {
        long before = held.get();
        while (bytes <= limit() - before) {
            if (held.compareAndSet(before, before + bytes)) {
                return true;
            }
            before = held.get();
        }
        return false;
    }

    /** Accounts for memory that is already in use, even above the limit. */
    public void takeAnyway(long bytes) {
        held.addAndGet(bytes);
    }

    public void giveBack(long bytes) {
        held.addAndGet(-bytes);
    }

    /** Whether the limit is reached. */
    public boolean isFull() {
        return held.get() >= limit();
    }

    public long heldBytes() {
        return held.get();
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
        return ofKeys(keys) <= Math.max(SMALL_BYTES, limit() - held.get());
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
                if (!AnswerMemory.this.take(step)) {
                    return false;
                }
                taken += step;
            }
            needed += wanted;
            return true;
        }

        @Override
        public void giveBack() {
            AnswerMemory.this.giveBack(taken - SMALL_BYTES);
            taken = SMALL_BYTES;
            needed = 0;
        }
    }
}
