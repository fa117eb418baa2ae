package dev.akkad.tools.cli.utl;

import dev.akkad.base.HeapTooSmallException;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.base.input.FileText;
import dev.akkad.machine.Machine;
import dev.akkad.machine.MachineSettings;
import dev.akkad.machine.storage.MachineStore;
import dev.akkad.member.keyspace.OfflineApplier;
import dev.akkad.member.peer.codec.CodecException;
import dev.akkad.member.peer.codec.EventCodec;
import dev.akkad.store.OfflineStore;
import dev.akkad.store.journal.JournalDamagedException;
import dev.akkad.store.journal.JournalLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Brings a stopped member's store up to the end of its journal, in memory.
 *
 * <p>Like a forcing, it applies every entry. The commit index is seldom written, and a follower learns it late, so an
 * entry that is not known to be committed may well have been acknowledged.
 */
final class Rescue {
    private final OfflineStore offline;
    private final JournalTail tail;
    /** Why writes may be missing. */
    private final List<String> causes = new ArrayList<>();

    private long storedIndex;
    private long lastIndex;
    private boolean isEndKnown = true;

    private Rescue(OfflineStore offline) {
        this.offline = offline;
        this.tail = new JournalTail(offline.index(), offline.term());
    }

    /** Afterwards {@code offline} shows the result. */
    static Rescue of(OfflineStore offline) throws IOException {
        Rescue rescue = new Rescue(offline);
        rescue.readJournal();
        rescue.catchUp();
        return rescue;
    }

    private void readJournal() {
        try {
            offline.replayIntact(this::read);
        } catch (IOException e) {
            endsUnknown(e);
        } catch (UncheckedIOException e) {
            endsUnknown(Objects.requireNonNull(e.getCause()));
        }
        lastIndex = tail.lastIndex();
    }

    private void endsUnknown(IOException failure) {
        isEndKnown = false;
        causes.add("the journal cannot be read to its end: "
                + FileText.of(failure).replace(JournalDamagedException.ADVICE, ""));
    }

    private void read(JournalLog.Record record) {
        try {
            EventCodec.decode(record.payload()).forEach(tail::add);
        } catch (CodecException e) {
            throw new UncheckedIOException(new IOException("record " + record.sequence() + ": " + e.getMessage(), e));
        }
        if (tail.bytes() > HeapPlan.ofThisProcess().startBytesMax()) {
            throw HeapPlan.tooSmall(tail.bytes(), 2 * tail.bytes());
        }
    }

    private void catchUp() throws IOException {
        if (tail.installedIndex() > offline.index() && offline.adopt(tail.installedIndex())) {
            tail.adopted(offline.term());
        }
        storedIndex = offline.index();
        Optional<String> misfit = tail.misfit();
        if (misfit.isPresent()) {
            causes.add(misfit.get());
        } else if (tail.bytes() == 0) {
            lastIndex = storedIndex; // the entries are empty, so the index of the keys need not be loaded
        } else if (offline.lacksRecords()) {
            causes.add("without the records that were left out, they could have another outcome than they had");
        } else {
            offline.stage(this::apply);
        }
    }

    private void apply(MachineStore store) {
        MachineSettings usual = MachineSettings.DEFAULT;
        long heapBytes = HeapPlan.ofThisProcess().startBytesMax() - tail.bytes();
        long index = storedIndex + 1;
        try {
            Machine machine = Machine.open(
                    store, new MachineSettings(usual.maxTxnOps(), 0, usual.learnersMax(), heapBytes, false));
            for (; !tail.entries.isEmpty(); index++) {
                OfflineApplier.apply(machine, tail.entries.remove());
            }
        } catch (HeapTooSmallException | UncheckedIOException e) {
            throw e; // a larger heap, or --salvage, is the remedy
        } catch (RuntimeException | AssertionError e) {
            // This may be the very reason why no member starts, so what came before must still be saved.
            causes.add("entry " + index + " cannot be applied: " + e);
        }
    }

    /** What the result holds. */
    String summary() {
        return "it holds the log up to index " + offline.index()
                + (offline.index() > storedIndex
                        ? ", with entries %d to %d from the journal".formatted(storedIndex + 1, offline.index())
                        : "");
    }

    /** What the member's disk has had, and the result lacks. */
    Optional<String> missing() {
        if (causes.isEmpty()) {
            return Optional.empty();
        }
        long next = offline.index() + 1;
        String entries = lastIndex < next
                ? "any entries from %d on".formatted(next)
                : "entries %d to %d%s".formatted(next, lastIndex, isEndKnown ? "" : " and any later ones");
        return Optional.of(entries + " of the log are missing, because " + String.join(", and ", causes));
    }

    /** Tells of all acknowledged writes that this member may have had, and the result lacks. */
    void warn(Job job) {
        missing()
                .ifPresent(text -> job.remark(
                        "Warning: " + text + ". They may be acknowledged writes; another member's disk may have them"));
        if (tail.runsAhead()) {
            job.remark(
                    "Warning: this member ran ahead of its slow disk, so it may have acknowledged writes after index "
                            + Math.max(lastIndex, offline.index()) + " that only the other members' disks have");
        }
    }
}
