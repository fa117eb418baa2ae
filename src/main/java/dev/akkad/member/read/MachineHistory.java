package dev.akkad.member.read;

import dev.akkad.heap.ReadPins;
import dev.akkad.heap.WatchMemory;
import dev.akkad.machine.Machine;
import dev.akkad.machine.kv.History;
import dev.akkad.member.WatchListener;
import dev.akkad.member.WatchListener.WatchEvent;
import dev.akkad.member.protocol.ReadWork;
import dev.akkad.member.state.MachineState;
import dev.akkad.member.watch.EventSelection;
import dev.akkad.member.watch.HistoryReader;
import dev.akkad.mvcc.Revision;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads history for watchers that are catching up. The index names the revisions of a range with few changes, and the
 * other watchers share a scan. It has its own reader, so that no list waits for it.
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

    public MachineHistory(Reader.Shared shared, Readers readers) {
        this.machineState = shared.machineState();
        this.readers = readers;
        this.pins = shared.inFlight().pins;
        this.memory = shared.env().heap().watches();
    }

    @Override
    public ReadPins.Pin pin() {
        return pins.pin();
    }

    @Override
    public void read(Request request, Consumer<Result> reply) {
        waiting.add(new Reading(request, reply));
        readers.history(new ReadWork.History(this::takeTurn));
    }

    /** There is a turn for each request, and each turn answers at least one. */
    private void takeTurn() {
        Machine machine = machineState.machine();
        List<Reading> scanned = new ArrayList<>();
        List<Reading> later = new ArrayList<>();
        long sharers = Math.max(1, waiting.stream().limit(TURN_WATCHERS_MAX).count());
        for (int i = 0; i < TURN_WATCHERS_MAX && !waiting.isEmpty(); i++) {
            Reading next = waiting.remove();
            if (machine == null || machine.isReleased() || !memory.hasRoomForHistory()) {
                next.answer(new Unavailable());
            } else if (!next.isAnsweredWithoutScan(machine, sharers)) {
                (scanned.isEmpty() || scanned.get(0).scanEnd() == next.scanEnd() ? scanned : later).add(next);
            }
        }
        waiting.addAll(later);
        if (machine != null) {
            scan(machine, scanned);
        }
    }

    private void scan(Machine machine, List<Reading> readings) {
        SharedScan scan = new SharedScan();
        Map<Reading, HistoryBatch> batches = new LinkedHashMap<>();
        for (Reading each : readings) {
            HistoryBatch batch = new HistoryBatch(machine.history(), each.request, each.oldest);
            each.to = Math.min(each.to, each.scanEnd());
            batches.put(each, batch);
            scan.add(each.request.selection().range(), each.request.fromRevision(), each.to, batch);
        }
        try {
            scan.run(machine.history());
        } catch (RuntimeException e) {
            Result failed = unavailable(e);
            readings.forEach(each -> each.answer(failed));
            return;
        }
        batches.forEach((each, batch) -> each.finish(machine, batch));
    }

    private static Result unavailable(RuntimeException cause) {
        LOG.warn("cannot read history, will retry: {}", cause.toString());
        return new Unavailable();
    }

    /** One request, from its arrival to its answer. */
    private final class Reading {
        private final Request request;
        private final Consumer<Result> reply;
        private final boolean wasPinned;
        private boolean needsScan;
        private long oldest;
        private long to;

        Reading(Request request, Consumer<Result> reply) {
            this.request = request;
            this.reply = reply;
            this.wasPinned = request.pin().isHeld();
        }

        long scanEnd() {
            return (request.fromRevision() / SCAN_REVISIONS_MAX + 1) * SCAN_REVISIONS_MAX;
        }

        boolean isAnsweredWithoutScan(Machine machine, long sharers) {
            long from = request.fromRevision();
            OptionalLong pinned = request.pin().revision();
            request.pin().hold(from - 1);
            oldest = Math.max(from - 1, Math.min(pinned.orElse(Long.MAX_VALUE), machine.compactRevision()));
            request.pin().hold(oldest);
            to = Math.min(request.toRevision(), machine.revision() + 1);
            if (from < oldest) {
                answer(new Compacted(machine.compactRevision()));
            } else if (to <= from) {
                answer(new Unavailable()); // the request refers to a previous machine, which was further ahead
            } else {
                needsScan = needsScan || !isAnsweredByIndex(machine, sharers);
                return !needsScan;
            }
            return true;
        }

        private boolean isAnsweredByIndex(Machine machine, long sharers) {
            History history = machine.history();
            HistoryBatch batch = new HistoryBatch(history, request, oldest);
            long keysMax = Math.max(INDEX_KEYS_MIN, Math.min(INDEX_KEYS_MAX, to - request.fromRevision()) / sharers);
            try {
                Optional<SortedSet<Long>> changed = history.changedRevisions(
                        request.selection().range(), request.fromRevision(), to, keysMax, INDEX_REVISIONS_MAX);
                if (changed.isEmpty()) {
                    return false;
                }
                for (long main : changed.get()) {
                    if (batch.nextRevision(to) == to && !batch.isLarge()) {
                        history.events(new Revision(main, 0), main + 1, batch);
                    }
                }
            } catch (RuntimeException e) {
                answer(unavailable(e));
                return true;
            }
            finish(machine, batch);
            return true;
        }

        void finish(Machine machine, HistoryBatch batch) {
            if (machine.history().retainedRevision() > oldest) {
                request.pin().release(); // so that the watcher's next read finds out what the compaction has left
                answer(new Unavailable());
            } else if (batch.isLarge()) {
                reply.accept(new Large(
                        batch.events().get(0),
                        new Rest(
                                MachineHistory.this,
                                request.selection(),
                                oldest,
                                batch.unreadEvents(),
                                batch.unreadBytes())));
            } else if (batch.nextRevision(to) == request.fromRevision()) {
                waiting.add(this); // the scan had no room for it
            } else {
                answer(new Read(batch.events(), batch.nextRevision(to)));
            }
        }

        void answer(Result result) {
            if (!wasPinned) {
                request.pin().release();
            }
            reply.accept(result);
        }
    }

    private record Rest(MachineHistory reader, EventSelection selection, long oldest, long count, long bytes)
            implements WatchListener.UnreadEvents {
        @Override
        public void readAfter(Revision last, Consumer<List<WatchEvent>> reply) {
            reader.readers.history(new ReadWork.History(() -> reply.accept(partAfter(last))));
        }

        private List<WatchEvent> partAfter(Revision last) {
            History history =
                    Objects.requireNonNull(reader.machineState.machine()).history();
            List<WatchEvent> part = new ArrayList<>();
            long[] heapBytes = {0};
            try {
                history.events(new Revision(last.main(), last.sub() + 1), last.main() + 1, event -> {
                    if (selection.accepts(event)) {
                        WatchEvent found = HistoryBatch.watched(history, selection, event, oldest);
                        part.add(found);
                        heapBytes[0] += WatchEvent.OBJECT_BYTES + found.bytes();
                    }
                    return heapBytes[0] < PART_BYTES;
                });
            } catch (RuntimeException e) {
                LOG.warn("cannot read the rest of revision {}: {}", last.main(), e.toString());
                return List.of();
            }
            return history.retainedRevision() > oldest ? List.of() : part;
        }
    }
}
