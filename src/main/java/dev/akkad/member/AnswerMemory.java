package dev.akkad.member;

import dev.akkad.machine.Outcome;
import dev.akkad.machine.ReadBudget;
import dev.akkad.machine.Request;
import dev.akkad.machine.Response;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * How much of a member's memory its answers to clients take: from the moment that a reader loads a value until the
 * client has taken the answer, or is gone. Beyond a limit large answers are refused, for a few clients that ask for
 * everything and do not read would otherwise end the member for all.
 *
 * <p>Made for many threads.
 */
public final class AnswerMemory {
    /** An answer up to this is not worth counting: a client's window holds it. */
    public static final int SMALL_BYTES = 16 * 1024;

    private static final long STEP_BYTES = 256 * 1024;

    /** What was read, the message made of it, and its text, which JSON makes longer, are in memory together. */
    private static final int COPIES = 5;

    private final AtomicLong held = new AtomicLong();
    private volatile long bytesMax = Long.MAX_VALUE;

    /** Sets the limit; there is none before. */
    public void bytesMax(long bytes) {
        bytesMax = bytes;
    }

    /** @return false: there is not so much left, and nothing was taken */
    public boolean take(long bytes) {
        long before = held.get();
        while (bytes <= bytesMax - before) {
            if (held.compareAndSet(before, before + bytes)) {
                return true;
            }
            before = held.get();
        }
        return false;
    }

    /** For what is there already and cannot be refused any more. */
    public void takeAnyway(long bytes) {
        held.addAndGet(bytes);
    }

    public void giveBack(long bytes) {
        held.addAndGet(-bytes);
    }

    /** Whether nothing more may be taken. */
    public boolean isFull() {
        return held.get() >= bytesMax;
    }

    public long heldBytes() {
        return held.get();
    }

    /** About what an answer takes while it waits for its client. */
    public static long bytes(Response.Range range) {
        return ReadBudget.bytes(range.kvs());
    }

    /** About what an answer takes while it becomes one message, as all but ranges do. */
    public static long bytes(Outcome outcome) {
        return outcome instanceof Outcome.Done done ? COPIES * keptBytes(done.response()) : 0;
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

    /** What one read has taken; of one thread. It takes in steps, and nothing at all for a small answer. */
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
