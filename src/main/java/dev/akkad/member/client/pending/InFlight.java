package dev.akkad.member.client.pending;

import dev.akkad.base.heap.HeapPool;
import dev.akkad.base.heap.ReadPins;
import dev.akkad.machine.kv.Reads;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.runtime.settings.QueueLimits;

/** Client requests that are not answered yet. Thread-safe; outlives every actor, so that no restart loses one. */
public final class InFlight {
    public final PendingRequests pending;
    public final Intake<Proposal> proposals = new Intake<>();
    public final Intake<PendingRead> reads = new Intake<>();
    public final ConfirmedReads confirmedReads = new ConfirmedReads();
    public final ChangeRequests changes = new ChangeRequests();
    public final ReadPins pins = new ReadPins();

    private volatile boolean isStopping;

    public InFlight(QueueLimits limits, HeapPool heap) {
        this.pending = new PendingRequests(limits, heap);
    }

    /** From now on new requests are refused, for good. */
    public void beginStop() {
        isStopping = true;
    }

    public boolean isStopping() {
        return isStopping;
    }

    /** Registers a client's request and returns its id, or refuses it and returns 0. */
    public long admit(PendingRequests.Waiting waiting) {
        if (isStopping) {
            waiting.reply().complete(new Outcome.Refused(EtcdError.STOPPED));
            return 0;
        }
        return pending.admit(waiting) ? waiting.id() : 0;
    }

    public void refuse(long id, EtcdError error) {
        pending.complete(id, new Outcome.Refused(error));
    }

    /** Keeps the revisions that a read needs if it begins now or later. */
    public ReadPins.Pin pin(Request read, MachineState machine) {
        return pins.pin().hold(Math.max(machine.compactRevision(), Reads.oldestRead(read, machine.revision())));
    }
}
