package dev.akkad.member.read;

import dev.akkad.machine.Machine;
import dev.akkad.machine.kv.History;
import dev.akkad.member.ReadPins;
import dev.akkad.member.WatchListener;
import dev.akkad.member.WatchListener.WatchEvent;
import dev.akkad.member.WatchMemory;
import dev.akkad.member.protocol.ReadWork;
import dev.akkad.member.state.MachineState;
import dev.akkad.member.watch.EventSelection;
import dev.akkad.member.watch.HistoryReader;
import dev.akkad.mvcc.Revision;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads history for watchers that are catching up. Runs on one of the list readers. */
public final class MachineHistory implements HistoryReader {
    private static final Logger LOG = LoggerFactory.getLogger(MachineHistory.class);

    /** Most revisions scanned per read, so that a watch with few matches does not monopolize a reader. */
    private static final int SCAN_REVISIONS_MAX = 10_000;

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
        readers.list(new ReadWork.History(() -> reply.accept(read(request))));
    }

    private Result read(Request request) {
        Machine machine = machineState.machine();
        if (machine == null || machine.isReleased() || !memory.hasRoomForHistory()) {
            return new Unavailable();
        }
        OptionalLong pinned = request.pin().revision();
        request.pin().hold(request.fromRevision() - 1);
        long oldest = Math.max(
                request.fromRevision() - 1, Math.min(pinned.orElse(Long.MAX_VALUE), machine.compactRevision()));
        request.pin().hold(oldest);

        Result result = request.fromRevision() < oldest
                ? new Compacted(machine.compactRevision())
                : scan(machine, request, oldest);
        // Without its pin, the watcher's next read finds out what the compaction has left.
        boolean isOvertaken = machine.history().retainedRevision() > oldest;
        if (isOvertaken || pinned.isEmpty() && !(result instanceof Large)) {
            request.pin().release();
        }
        return isOvertaken ? new Unavailable() : result;
    }

    private Result scan(Machine machine, Request request, long oldest) {
        long present = Math.min(request.toRevision(), machine.revision() + 1);
        if (present <= request.fromRevision()) {
            return new Unavailable(); // the request refers to a previous machine, which was further ahead
        }
        long to = Math.min(present, request.fromRevision() + SCAN_REVISIONS_MAX);
        HistoryBatch batch = new HistoryBatch(machine.history(), request, oldest);
        try {
            machine.history().events(new Revision(request.fromRevision(), 0), to, batch);
        } catch (RuntimeException e) {
            LOG.warn("cannot read history, will retry: {}", e.toString());
            return new Unavailable();
        }
        return batch.isLarge()
                ? new Large(
                        batch.events().get(0),
                        new Rest(this, request.selection(), oldest, batch.unreadEvents(), batch.unreadBytes()))
                : new Read(batch.events(), batch.nextRevision(to));
    }

    private record Rest(MachineHistory reader, EventSelection selection, long oldest, long count, long bytes)
            implements WatchListener.UnreadEvents {
        @Override
        public void readAfter(Revision last, Consumer<List<WatchEvent>> reply) {
            reader.readers.list(new ReadWork.History(() -> reply.accept(partAfter(last))));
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
