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
 * What a leader's log drops while a follower still needs it, kept on disk by an {@link OverflowKeeper}: so that a slow
 * follower, which was given a snapshot, comes to the log in memory however much is written meanwhile.
 *
 * <pre>
 *   snapshot │ kept on disk │ log in memory
 *          keptAfter      keptTo
 * </pre>
 */
final class LogOverflows {

    /** @param atMillis when it was asked for: what is lost on the way is read again */
    private record Asked(long after, long atMillis) {}

    private final Supplier<ActorRef<OverflowCommand>> spawn;
    private final long repeatMillis;
    private final long runBytes;
    private final Map<Long, Asked> asked = new TreeMap<>();
    private @Nullable ActorRef<OverflowCommand> keeper;
    private long keptAfter;
    private long keptTo;
    private int unwritten;

    /** @param runBytes of the entries in one append */
    LogOverflows(Supplier<ActorRef<OverflowCommand>> spawn, long repeatMillis, long runBytes) {
        this.runBytes = runBytes;
        this.spawn = spawn;
        this.repeatMillis = repeatMillis;
    }

    /**
     * The log is about to be dropped up to {@code upTo}.
     *
     * @param neededAfter index after which a follower needs it, {@link Long#MAX_VALUE} = nobody does
     */
    void dropping(Raft raft, long neededAfter, long upTo) {
        // While another member led, a snapshot may have replaced the log: then what is kept does not lead to it.
        boolean isCutOff = keeper != null && keptTo < raft.firstIndex() - 1;
        // What the disk has not taken since the last time is still in memory: more of it would be too much.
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

    /** Whether all that follows {@code index} is on disk or in the log. */
    boolean isWholeAfter(long index, Raft raft) {
        boolean isKept = keeper != null && index >= keptAfter && keptTo >= raft.firstIndex() - 1;
        return index >= raft.firstIndex() - 1 || isKept;
    }

    /**
     * A follower has the log up to {@code match}: if memory does not hold what follows, it is read from disk.
     *
     * @return whether that was asked for now: it may take a while, for what was dropped last is written before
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

    /** Nobody needs it, or it cannot be kept: who lacks it is given another snapshot. */
    void stop() {
        if (keeper != null) {
            keeper.tell(OverflowCommand.Stop.INSTANCE);
            keeper = null;
        }
        unwritten = 0;
        asked.clear();
    }
}
