package dev.akkad.member.consensus;

import dev.akkad.base.Defect;
import dev.akkad.raft.Entry;
import dev.akkad.raft.Message;
import dev.akkad.raft.RaftEvent;
import dev.akkad.raft.Step;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Queue;

/**
 * Group commit: while one write is on its way to disk the next one gathers, and messages wait for theirs.
 *
 * <p>Invariant: a message leaves {@link #persisted} only when the events of its step and of every step before are on
 * disk. Throughput therefore does not depend on how long a sync takes.
 *
 * <p>A write is one record of the journal, which is held in memory several times while it is written and read back: so
 * what gathers while the disk is slow becomes several writes.
 */
final class WriteQueue {
    /** Events that travel to disk together. */
    record Write(long sequence, List<RaftEvent> events) {
        long entries() {
            long entries = 0;
            for (RaftEvent event : events) {
                entries += event instanceof RaftEvent.EntriesAppended appended
                        ? appended.entries().size()
                        : 0;
            }
            return entries;
        }
    }

    /** Events of one step. */
    private record Gathered(long sequence, List<RaftEvent> events) {
        long bytes() {
            long bytes = 0;
            for (RaftEvent event : events) {
                if (event instanceof RaftEvent.EntriesAppended appended) {
                    for (Entry entry : appended.entries()) {
                        bytes += entry.data().length();
                    }
                }
            }
            return bytes;
        }
    }

    private record Withheld(long sequence, List<Message> messages) {}

    private final Deque<Withheld> withheld = new ArrayDeque<>();
    private final Queue<Gathered> gathering = new ArrayDeque<>();
    private final long writeBytesMax;
    private boolean writing;
    private long persistedSequence;

    /** @param writeBytesMax a write takes whole steps, so it may be longer by the last of them */
    WriteQueue(long writeBytesMax) {
        this.writeBytesMax = Defect.JOURNAL_WRITE_UNBOUNDED.isOn() ? Long.MAX_VALUE : writeBytesMax;
    }

    /** Takes a step's events and what must wait for them; returns messages that need not wait. */
    List<Message> add(Step step) {
        if (!step.events().isEmpty()) {
            gathering.add(new Gathered(step.sequence(), step.events()));
        }
        if (step.messagesAfterWrite().isEmpty()) {
            return List.of();
        }
        if (step.sequence() <= persistedSequence || Defect.ACK_BEFORE_FSYNC.isOn()) {
            return step.messagesAfterWrite();
        }
        Withheld next = new Withheld(step.sequence(), step.messagesAfterWrite());
        if (!next.equals(withheld.peekLast())) { // while the disk hangs, a leader asks the same with every heartbeat
            withheld.add(next);
        }
        return List.of();
    }

    /** Whether a write could start now. */
    boolean isDue() {
        return !writing && !gathering.isEmpty();
    }

    /** What was gathered first, as much as fits one write; the caller must make it durable. */
    Write begin() {
        List<RaftEvent> events = new ArrayList<>();
        long sequence = 0;
        long bytes = 0;
        while (bytes < writeBytesMax && !gathering.isEmpty()) {
            Gathered step = gathering.remove();
            events.addAll(step.events());
            sequence = step.sequence();
            bytes += step.bytes();
        }
        writing = true;
        return new Write(sequence, events);
    }

    /** The write that was begun is durable: what waited for it may leave, in order. */
    List<Message> persisted(long sequence) {
        writing = false;
        persistedSequence = sequence;
        List<Message> released = new ArrayList<>();
        while (!withheld.isEmpty() && withheld.element().sequence() <= sequence) {
            released.addAll(withheld.remove().messages());
        }
        return released;
    }
}
