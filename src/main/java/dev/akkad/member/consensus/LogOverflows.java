package dev.akkad.member.consensus;

import akka.actor.typed.ActorRef;
import dev.akkad.raft.Entry;
import dev.akkad.raft.Input;
import dev.akkad.raft.Raft;
import dev.akkad.store.records.LogOverflow;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the entries that an {@link OverflowKeeper} holds on disk: those that the leader dropped from memory while a
 * follower still needed them after its snapshot. With them a slow follower catches up under any write load.
 *
 * <pre>
 *   snapshot │ kept on disk │ log in memory
 *          keptAfter      keptTo
 * </pre>
 */
final class LogOverflows {
    private static final Logger LOG = LoggerFactory.getLogger(LogOverflows.class);

    private final Supplier<ActorRef<OverflowKeeper.Command>> spawn;
    private final long runBytes;
    /** The followers for which a read is under way. */
    private final Set<Long> reading = new TreeSet<>();

    private @Nullable ActorRef<OverflowKeeper.Command> keeper;
    private long keptAfter;
    private long keptTo;
    private int unwritten;

    /** @param runBytes size of the entries in one append */
    LogOverflows(Supplier<ActorRef<OverflowKeeper.Command>> spawn, long runBytes) {
        this.runBytes = runBytes;
        this.spawn = spawn;
    }

    /**
     * The log is about to be dropped up to {@code upTo}.
     *
     * @param neededAfter index after which a follower needs it, {@link Long#MAX_VALUE} = none does
     */
    void dropping(Raft raft, long neededAfter, long upTo) {
        // Under another leader a snapshot may have replaced the log; the entries on disk then no longer connect to it.
        boolean isCutOff = keeper != null && keptTo < raft.firstIndex() - 1;
        // Entries that the keeper has not written yet are still in memory, so queueing more would defeat the limit.
        if (neededAfter >= upTo || unwritten > 0 || isCutOff) {
            if (neededAfter < upTo && unwritten > 0) {
                LOG.warn("the disk does not keep up with the log entries for a lagging follower; dropping them");
            }
            stop();
            return;
        }
        if (keeper == null) {
            if (neededAfter < raft.firstIndex() - 1) {
                return;
            }
            keeper = spawn.get();
            keptAfter = neededAfter;
            keptTo = neededAfter;
        }
        while (keptTo < upTo) {
            List<Entry> run = raft.slice(keptTo + 1, upTo, runBytes);
            keeper.tell(new OverflowKeeper.Keep(raft.termAt(keptTo), run));
            unwritten++;
            keptTo += run.size();
        }
    }

    /** The index after which the disk holds every entry that the log has dropped, {@link Long#MAX_VALUE} = none. */
    long keptAfter(Raft raft) {
        return keeper != null && keptTo >= raft.firstIndex() - 1 ? keptAfter : Long.MAX_VALUE;
    }

    /** Whether every entry after {@code index} is on disk or in the log. */
    boolean isWholeAfter(long index, Raft raft) {
        return index >= Math.min(raft.firstIndex() - 1, keptAfter(raft));
    }

    /** Requests entries from disk, one read at a time for each follower. Raft asks again for what it still needs. */
    void read(long to, long after, Raft raft) {
        if (keeper != null && after >= keptAfter(raft) && reading.add(to)) {
            keeper.tell(new OverflowKeeper.Read(to, after));
        }
    }

    /** @return entries from disk for a follower; null = none */
    Input.@Nullable OverflowRead heard(OverflowKeeper.Reply reply) {
        if (reply == OverflowKeeper.Plain.KEPT) {
            unwritten = Math.max(0, unwritten - 1);
        } else if (reply == OverflowKeeper.Plain.LOST) {
            stop();
        } else if (reply instanceof OverflowKeeper.Found found) {
            reading.remove(found.to());
            LogOverflow.Part part = found.part();
            return new Input.OverflowRead(found.to(), found.after(), part.termBefore(), part.entries());
        }
        return null;
    }

    /** Discards the entries on disk. A follower that still needs them gets another snapshot. */
    void stop() {
        if (keeper != null) {
            keeper.tell(OverflowKeeper.Stop.INSTANCE);
            keeper = null;
        }
        unwritten = 0;
        reading.clear();
    }
}
