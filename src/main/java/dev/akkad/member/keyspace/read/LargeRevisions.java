package dev.akkad.member.keyspace.read;

import dev.akkad.machine.kv.History;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.member.client.WatchListener.UnreadEvents;
import dev.akkad.member.client.WatchListener.WatchEvent;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.watch.EventSelection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the parts of revisions that are too large for memory. Watchers that wait for the same part share it. */
final class LargeRevisions {
    private static final Logger LOG = LoggerFactory.getLogger(LargeRevisions.class);

    /** @param last the watcher's last event of the revision */
    private record Part(EventSelection selection, long oldest, Revision after, Revision last) {}

    private record Rest(LargeRevisions reader, HistoryQuery query, Revision last, long count, long bytes)
            implements UnreadEvents {
        @Override
        public void readAfter(Revision after, Consumer<List<WatchEvent>> reply) {
            reader.ask(new Part(query.selection(), query.oldest(), after, last), reply);
        }
    }

    private final Map<Part, List<Consumer<List<WatchEvent>>>> awaited = new HashMap<>();
    private final MachineState machineState;
    private final Readers readers;

    LargeRevisions(MachineState machineState, Readers readers) {
        this.machineState = machineState;
        this.readers = readers;
    }

    /** @param measured a large batch */
    UnreadEvents restOf(HistoryBatch measured) {
        return new Rest(this, measured.query(), measured.lastUnread(), measured.unreadEvents(), measured.unreadBytes());
    }

    private void ask(Part part, Consumer<List<WatchEvent>> reply) {
        if (await(part, reply)) {
            readers.history(new ReadWork.History(() -> answer(part)));
        }
    }

    /** Returns whether it is the first. */
    private synchronized boolean await(Part part, Consumer<List<WatchEvent>> reply) {
        List<Consumer<List<WatchEvent>>> replies = awaited.computeIfAbsent(part, unused -> new ArrayList<>());
        replies.add(reply);
        return replies.size() == 1;
    }

    private synchronized List<Consumer<List<WatchEvent>>> takeReplies(Part part) {
        return Objects.requireNonNull(awaited.remove(part));
    }

    private void answer(Part part) {
        List<WatchEvent> events = List.of();
        try {
            events = read(part);
        } catch (RuntimeException e) {
            LOG.warn("cannot read the rest of revision {}: {}", part.last().main(), e.toString());
        } finally {
            for (Consumer<List<WatchEvent>> reply : takeReplies(part)) {
                reply.accept(events);
            }
        }
    }

    private List<WatchEvent> read(Part part) {
        History history = Objects.requireNonNull(machineState.machine()).history();
        List<WatchEvent> events = new ArrayList<>();
        long[] heapBytes = {0};
        long main = part.after().main();
        history.events(new Revision(main, part.after().sub() + 1), main + 1, event -> {
            if (part.selection().accepts(event)) {
                ScannedEvent scanned = new ScannedEvent(history, event);
                events.add(scanned.watched(part.selection().prevKv(), part.oldest()));
                heapBytes[0] += scanned.heapBytes();
            }
            return heapBytes[0] < UnreadEvents.PART_BYTES && event.revision().compareTo(part.last()) < 0;
        });
        return history.retainedRevision() > part.oldest() ? List.of() : events;
    }
}
