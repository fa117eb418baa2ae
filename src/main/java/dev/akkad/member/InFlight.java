package dev.akkad.member;

import dev.akkad.machine.EtcdError;
import dev.akkad.machine.Outcome;

/** Client requests that are not answered yet. Thread-safe; outlives every actor, so that no restart loses one. */
final class InFlight {
    final Pending pending;
    final Intake<Proposal> proposals = new Intake<>();
    final Intake<PendingRead> reads = new Intake<>();
    final ConfirmedReads confirmedReads = new ConfirmedReads();
    final ChangeRequests changes = new ChangeRequests();
    final AnswerMemory answers = new AnswerMemory();

    /** Whether new requests are refused. */
    volatile boolean stopping;

    InFlight(QueueLimits limits) {
        this.pending = new Pending(limits);
    }

    void refuse(long id, EtcdError error) {
        pending.complete(id, new Outcome.Refused(error));
    }
}
