package dev.akkad.member.read;

import dev.akkad.machine.Machine;
import dev.akkad.member.WatchListener.WatchEvent;
import dev.akkad.member.protocol.ReadWork;
import dev.akkad.member.state.MachineState;
import dev.akkad.member.watch.EventSelection;
import dev.akkad.member.watch.HistoryReader;
import dev.akkad.mvcc.Event;
import java.util.ArrayList;
import java.util.List;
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

    public MachineHistory(MachineState machineState, Readers readers) {
        this.machineState = machineState;
        this.readers = readers;
    }

    @Override
    public void read(Request request, Consumer<Result> reply) {
        readers.list(new ReadWork.History(() -> reply.accept(read(request))));
    }

    private Result read(Request request) {
        Machine machine = machineState.machine();
        if (machine == null) {
            return new Unavailable();
        }
        try {
            if (request.fromRevision() < machine.compactRevision()) {
                return new Compacted(machine.compactRevision());
            }
            long present = Math.min(request.toRevision(), machine.revision() + 1);
            if (present <= request.fromRevision()) {
                return new Unavailable(); // the request refers to a previous machine, which was further ahead
            }
            Collector collector = new Collector(machine, request);
            long to = Math.min(present, request.fromRevision() + SCAN_REVISIONS_MAX);
            machine.history(request.fromRevision(), to, collector::revision);
            // A compaction may have overtaken the scan, in which case the result may have gaps.
            return request.fromRevision() < machine.compactRevision()
                    ? new Compacted(machine.compactRevision())
                    : new Read(collector.events, collector.full ? collector.next : to);
        } catch (RuntimeException e) {
            LOG.warn("cannot read history, will retry: {}", e.toString());
            return new Unavailable();
        }
    }

    /** Collects whole main revisions until enough are found. */
    private static final class Collector {
        private final Machine machine;
        private final Request request;
        private final List<WatchEvent> events = new ArrayList<>();
        private int revisions;
        private long bytes;
        private long next;
        private boolean full;

        Collector(Machine machine, Request request) {
            this.machine = machine;
            this.request = request;
            this.next = request.fromRevision();
        }

        /** @return whether to go on */
        boolean revision(long main, List<Event> changes) {
            EventSelection selection = request.selection();
            List<WatchEvent> selected = new ArrayList<>();
            long size = 0;
            for (Event event : changes) {
                if (selection.accepts(event)) {
                    WatchEvent found = new WatchEvent(
                            event, selection.prevKv() && !event.isCreate() ? machine.prevKv(event) : null);
                    selected.add(found);
                    size += found.bytes();
                }
            }
            if (!selected.isEmpty()) {
                if (revisions > 0 && (revisions >= request.revisionsMax() || bytes + size > request.bytesMax())) {
                    full = true;
                    return false;
                }
                events.addAll(selected);
                revisions++;
                bytes += size;
            }
            next = main + 1;
            return true;
        }
    }
}
