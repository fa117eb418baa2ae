package dev.akkad.member.consensus;

import akka.actor.typed.ActorRef;
import dev.akkad.raft.Entry;
import dev.akkad.raft.Message;
import dev.akkad.raft.Raft;
import dev.akkad.store.LogOverflow;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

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

    /** @param atMillis when the read was requested; it is repeated if the append is lost */
    private record Asked(long after, long atMillis) {}

    private final Supplier<ActorRef<OverflowCommand>> spawn;
    private final long repeatMillis;
    private final long runBytes;
    private final Map<Long, Asked> asked = new TreeMap<>();
    private @Nullable ActorRef<OverflowCommand> keeper;
    private long keptAfter;
    private long keptTo;
    private int unwritten;

    /** @param runBytes size of the entries in one append */
    LogOverflows(Supplier<ActorRef<OverflowCommand>> spawn, long repeatMillis, long runBytes) {
        this.runBytes = runBytes;
        this.spawn = spawn;
        this.repeatMillis = repeatMillis;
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
            keeper.tell(new OverflowCommand.Keep(raft.termAt(keptTo), run));
            unwritten++;
            keptTo += run.size();
        }
    }

    /** Whether every entry after {@code index} is on disk or in the log. */
    boolean isWholeAfter(long index, Raft raft) {
        boolean isKept = keeper != null && index >= keptAfter && keptTo >= raft.firstIndex() - 1;
        return index >= raft.firstIndex() - 1 || isKept;
    }

    /**
     * Requests the entries after a follower's {@code match} index from disk, if they are no longer in memory.
     *
     * @return whether a read was requested now; it may take a while, because it queues behind pending writes
     */
    boolean advance(Raft raft, long to, long match, long nowMillis) {
        ActorRef<OverflowCommand> reading = keeper;
        if (reading == null || match >= raft.firstIndex() - 1 || !isWholeAfter(match, raft)) {
            return false;
        }
        Asked before = asked.get(to);
        if (before != null && before.after() == match && nowMillis - before.atMillis() < repeatMillis) {
            return false;
        }
        asked.put(to, new Asked(match, nowMillis));
        reading.tell(new OverflowCommand.Read(to, match));
        return true;
    }

    /** @return entries from disk for a follower, as if they came from the log; null = none */
    Message.@Nullable AppendRequest heard(OverflowReply reply, Raft raft) {
        if (reply == OverflowReply.Plain.KEPT) {
            unwritten = Math.max(0, unwritten - 1);
        } else if (reply == OverflowReply.Plain.LOST) {
            stop();
        } else if (reply instanceof OverflowReply.Found found && raft.leader() == raft.id()) {
            LogOverflow.Part part = found.part();
            return new Message.AppendRequest(
                    raft.term(),
                    raft.id(),
                    found.to(),
                    found.after(),
                    part.termBefore(),
                    raft.committed(),
                    part.entries());
        }
        return null;
    }

    /** Discards the entries on disk. A follower that still needs them gets another snapshot. */
    void stop() {
        if (keeper != null) {
            keeper.tell(OverflowCommand.Stop.INSTANCE);
            keeper = null;
        }
        unwritten = 0;
        asked.clear();
    }
}
