package dev.akkad.member.client.pending;

import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * Linearizable reads that have their index and wait until it is applied. They are kept outside of KeyspaceActor and its
 * mailbox, so that whichever incarnation reaches the index answers them.
 */
public final class ConfirmedReads {
    private final Queue<ConfirmedRound> rounds = new ConcurrentLinkedQueue<>();

    public void add(ConfirmedRound round) {
        rounds.add(round);
    }

    /** Releases the reads whose index is applied, in the order in which they were confirmed. */
    public void release(long appliedIndex, Consumer<List<PendingRead>> read) {
        for (Iterator<ConfirmedRound> waiting = rounds.iterator(); waiting.hasNext(); ) {
            ConfirmedRound round = waiting.next();
            if (round.index() > appliedIndex) {
                return;
            }
            read.accept(round.reads());
            waiting.remove();
        }
    }

    /** Drops the rounds that no client is waiting for. Thread-safe. */
    public void keepOnly(LongPredicate isWaiting) {
        rounds.removeIf(round -> round.isAbandoned(isWaiting));
    }
}
