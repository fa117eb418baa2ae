package dev.akkad.member.consensus;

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
 * Group commit: while one journal write is in progress, events accumulate for the next, so throughput does not depend
 * on the sync latency.
 *
 * <p>Invariant: {@link #persisted} returns a message only when the events of its step and of all earlier steps are on
 * disk.
 *
 * <p>A write is one journal record, of which several copies are in memory while it is written or replayed. So a backlog
 * from a slow disk is split into several writes.
 */
final class WriteQueue {
    /** Events that are written together: those of one step, or of several. */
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

        private long bytes() {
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
    private final Queue<Write> gathering = new ArrayDeque<>();
    private final long writeBytesMax;
    private boolean writing;
    private long persistedSequence;

    /** @param writeBytesMax a write takes whole steps, so it may exceed this by its last step */
    WriteQueue(long writeBytesMax) {
        this.writeBytesMax = writeBytesMax;
    }

    /** Queues a step's events and the messages that depend on them; returns the messages that can be sent now. */
    List<Message> add(Step step) {
        if (!step.events().isEmpty()) {
            gathering.add(new Write(step.sequence(), step.events()));
        }
        if (step.messagesAfterWrite().isEmpty()) {
            return List.of();
        }
        if (step.sequence() <= persistedSequence) {
            return step.messagesAfterWrite();
        }
        Withheld next = new Withheld(step.sequence(), step.messagesAfterWrite());
        if (!next.equals(withheld.peekLast())) { // a hung disk would otherwise queue one copy per heartbeat
            withheld.add(next);
        }
        return List.of();
    }

    /** Whether a write could start now. */
    boolean isDue() {
        return !writing && !gathering.isEmpty();
    }

    /** Whether all events are on disk. */
    boolean isIdle() {
        return !writing && gathering.isEmpty();
    }

    /** Starts a write with the oldest queued events; the caller must make it durable. */
    Write begin() {
        List<RaftEvent> events = new ArrayList<>();
        long sequence = 0;
        long bytes = 0;
        while (bytes < writeBytesMax && !gathering.isEmpty()) {
            Write step = gathering.remove();
            events.addAll(step.events());
            sequence = step.sequence();
            bytes += step.bytes();
        }
        writing = true;
        return new Write(sequence, events);
    }

    /** Completes the current write and returns the messages that waited for it, in order. */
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
