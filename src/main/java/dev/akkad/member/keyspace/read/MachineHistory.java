package dev.akkad.member.keyspace.read;

import dev.akkad.base.heap.ReadPins;
import dev.akkad.base.heap.WatchMemory;
import dev.akkad.machine.Machine;
import dev.akkad.machine.kv.History;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.machine.mvcc.RevisionPart;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.watch.HistoryReader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads history for watchers that are catching up. Watchers that ask for the same share one answer. The index names the
 * changes of a range that has few, or its part of a large revision, and the other watchers share a scan. It has its
 * own reader, so that no list waits for it.
 */
public final class MachineHistory implements HistoryReader {
    private static final Logger LOG = LoggerFactory.getLogger(MachineHistory.class);

    /** A scan ends at a multiple of this, where watchers that began apart then meet. */
    private static final int SCAN_REVISIONS_MAX = 10_000;

    private static final int TURN_WATCHERS_MAX = 512;
    private static final int INDEX_REVISIONS_MAX = 128;

    /** In between, the index is asked for as many keys as the watcher's share of a scan has revisions. */
    private static final int INDEX_KEYS_MIN = 1_000;

    private static final int INDEX_KEYS_MAX = 100_000;

    private final Queue<Reading> waiting = new ConcurrentLinkedQueue<>();
    private final MachineState machineState;
    private final Readers readers;
    private final ReadPins pins;
    private final WatchMemory memory;
    private final LargeRevisions largeRevisions;

    public MachineHistory(Reader.Shared shared, Readers readers) {
        this.machineState = shared.machineState();
        this.readers = readers;
        this.pins = shared.inFlight().pins;
        this.memory = shared.env().heap().watches();
        this.largeRevisions = new LargeRevisions(machineState, readers);
    }

    @Override
    public ReadPins.Pin pin() {
        return pins.pin();
    }

    @Override
    public void read(Request request, Consumer<Result> reply) {
        enqueue(new Reading(request, reply));
    }

    private void enqueue(Reading reading) {
        waiting.add(reading);
        readers.history(new ReadWork.History(this::takeTurn));
    }

    /** There is a turn for each request, and each turn takes at least one off the queue. */
    private void takeTurn() {
        Machine machine = machineState.machine();
        Map<HistoryQuery, List<Reading>> queries = new LinkedHashMap<>();
        for (int i = 0; i < TURN_WATCHERS_MAX && !waiting.isEmpty(); i++) {
            Reading next = waiting.remove();
            HistoryQuery query = next.begin(machine);
            if (query != null) {
                queries.computeIfAbsent(query, unused -> new ArrayList<>()).add(next);
            }
        }
        if (machine != null) {
            answer(machine, queries);
        }
    }

    private void answer(Machine machine, Map<HistoryQuery, List<Reading>> queries) {
        Map<HistoryBatch, List<Reading>> scanned = new LinkedHashMap<>();
        long scanEnd = 0;
        for (Map.Entry<HistoryQuery, List<Reading>> entry : queries.entrySet()) {
            HistoryQuery query = entry.getKey();
            List<Reading> readings = entry.getValue();
            long end = (query.from() / SCAN_REVISIONS_MAX + 1) * SCAN_REVISIONS_MAX;
            if (!memory.hasRoomForHistory()) {
                readings.forEach(each -> each.answer(new Unavailable()));
            } else if (readings.get(0).needsScan || !isAnsweredByIndex(machine, query, readings, queries.size())) {
                readings.forEach(each -> each.needsScan = true);
                scanEnd = scanned.isEmpty() ? end : scanEnd;
                if (end == scanEnd) {
                    scanned.put(new HistoryBatch(machine.history(), query.endingBy(end)), readings);
                } else {
                    waiting.addAll(readings);
                }
            }
        }
        if (!scanned.isEmpty()) {
            run(machine, SharedScan.ofAll(machine.history(), scanned.keySet()), scanned);
        }
    }

    private boolean isAnsweredByIndex(Machine machine, HistoryQuery asked, List<Reading> readings, int sharers) {
        History history = machine.history();
        HistoryQuery query = asked;
        Optional<Collection<RevisionPart>> changed;
        try {
            long share = Math.min(INDEX_KEYS_MAX, query.to() - query.from()) / sharers;
            changed = changedParts(history, query, Math.max(INDEX_KEYS_MIN, share));
            if (changed.isEmpty() && isLarge(history, query.from())) {
                query = query.endingBy(query.from() + 1);
                changed = changedParts(history, query, INDEX_KEYS_MAX);
            }
        } catch (RuntimeException e) {
            fail(List.of(readings), e);
            return true;
        }
        HistoryBatch batch = new HistoryBatch(history, query);
        changed.ifPresent(parts -> run(machine, SharedScan.ofParts(history, batch, parts), Map.of(batch, readings)));
        return changed.isPresent();
    }

    private static Optional<Collection<RevisionPart>> changedParts(History history, HistoryQuery query, long keysMax) {
        return history.changedParts(query.selection().range(), query.from(), query.to(), keysMax, INDEX_REVISIONS_MAX);
    }

    private static boolean isLarge(History history, long revision) {
        boolean[] isFound = {false};
        history.events(new Revision(revision, SharedScan.LARGE_EVENTS), revision + 1, event -> {
            isFound[0] = true;
            return false;
        });
        return isFound[0];
    }

    private void run(Machine machine, SharedScan scan, Map<HistoryBatch, List<Reading>> batches) {
        boolean isFinished;
        try {
            isFinished = machine.isReleased() || scan.step();
        } catch (RuntimeException e) {
            fail(batches.values(), e);
            return;
        }
        if (isFinished) {
            batches.forEach((batch, readings) -> readings.forEach(each -> each.finish(machine, batch)));
        } else {
            readers.history(new ReadWork.History(() -> run(machine, scan, batches)));
        }
    }

    private static void fail(Collection<List<Reading>> readings, RuntimeException cause) {
        LOG.warn("cannot read history, will retry: {}", cause.toString());
        readings.forEach(sharers -> sharers.forEach(each -> each.answer(new Unavailable())));
    }

    /** One request, from its arrival to its answer. */
    private final class Reading {
        private final Request request;
        private final Consumer<Result> reply;
        private final boolean wasPinned;
        private boolean needsScan;

        Reading(Request request, Consumer<Result> reply) {
            this.request = request;
            this.reply = reply;
            this.wasPinned = request.pin().isHeld();
        }

        /** Pins what it needs. Returns null if it is answered already. */
        @Nullable
        HistoryQuery begin(@Nullable Machine machine) {
            if (machine == null || machine.isReleased()) {
                answer(new Unavailable());
                return null;
            }
            long from = request.fromRevision();
            OptionalLong pinned = request.pin().revision();
            request.pin().hold(from - 1);
            long oldest = Math.max(from - 1, Math.min(pinned.orElse(Long.MAX_VALUE), machine.compactRevision()));
            request.pin().hold(oldest);
            long to = Math.min(request.toRevision(), machine.revision() + 1);
            if (from < oldest) {
                answer(new Compacted(machine.compactRevision()));
            } else if (to <= from) {
                answer(new Unavailable()); // the request refers to a previous machine, which was further ahead
            } else {
                return new HistoryQuery(
                        request.selection(), from, to, oldest, request.revisionsMax(), request.bytesMax());
            }
            return null;
        }

        void finish(Machine machine, HistoryBatch batch) {
            if (machine.isReleased()) {
                answer(new Unavailable());
            } else if (machine.history().retainedRevision() > batch.query().oldest()) {
                request.pin().release(); // so that the watcher's next read finds out what the compaction has left
                answer(new Unavailable());
            } else if (batch.isLarge()) {
                reply.accept(new Large(batch.events().get(0), largeRevisions.restOf(batch)));
            } else if (batch.nextRevision() == request.fromRevision()) {
                enqueue(this); // the scan had no room for it, or ended before it
            } else {
                answer(new Read(batch.events(), batch.nextRevision()));
            }
        }

        void answer(Result result) {
            if (!wasPinned) {
                request.pin().release();
            }
            reply.accept(result);
        }
    }
}
