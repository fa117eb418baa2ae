package dev.akkad.api.audit;

import dev.akkad.base.heap.Reservation;
import dev.akkad.machine.Applied;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.member.client.Reply;
import org.jspecify.annotations.Nullable;

/** Writes the line of one request when its outcome arrives, whether or not the client still waits. */
final class AuditedReply implements Reply<Outcome> {
    private final AuditLog log;
    private final AuditLog.Caller caller;
    private final boolean isChange;
    private final boolean isIncluded;
    private final Reply<Outcome> reply;
    private final AuditFields fields = new AuditFields();
    private @Nullable TxnOutline txn;
    private @Nullable Applied applied;
    private boolean isComplete;

    /** @param isIncluded if false, only a denial is written */
    AuditedReply(AuditLog log, AuditLog.Caller caller, boolean isChange, boolean isIncluded, Reply<Outcome> reply) {
        this.log = log;
        this.caller = caller;
        this.isChange = isChange;
        this.isIncluded = isIncluded;
        this.reply = reply;
    }

    /** To be filled before the request is submitted. */
    AuditFields fields() {
        return fields;
    }

    void describe(Request request) {
        if (request instanceof Request.Txn whole) {
            txn = new TxnOutline(whole);
        } else {
            RequestFields.describe(fields, request);
        }
    }

    @Override
    public boolean isWanted() {
        return reply.isWanted();
    }

    @Override
    public @Nullable Reservation reservation() {
        return reply.reservation();
    }

    @Override
    public String origin() {
        return reply.origin();
    }

    @Override
    public String connection() {
        return reply.connection();
    }

    @Override
    public void onRead(long nanos) {
        reply.onRead(nanos);
    }

    @Override
    public void onApplied(Applied effect) {
        applied = effect;
    }

    /** The line is queued first, so a search after the response finds it. */
    @Override
    public void complete(Outcome outcome) {
        boolean isDenied = outcome instanceof Outcome.Refused refused && AuditResult.isDenial(refused.error());
        if (isIncluded || isDenied) {
            write(outcome, isDenied);
        }
        reply.complete(outcome);
    }

    private synchronized void write(Outcome outcome, boolean isDenied) {
        isComplete = true;
        if (!(outcome instanceof Outcome.Refused invalid && invalid.error() == EtcdError.INVALID_TOKEN)) {
            caller.onIdentified();
        }
        Response response = outcome instanceof Outcome.Done done ? done.response() : null;
        if (response != null) {
            RequestFields.describe(fields, response);
        }
        if (txn != null) {
            txn.describe(fields, response, isDenied || log.policy().includesReads());
        }
        if (applied != null) {
            RequestFields.describe(fields, applied);
        }
        log.add(
                caller,
                outcome instanceof Outcome.Refused refused
                        ? AuditResult.refused(fields, refused.error(), isChange)
                        : AuditResult.OK.addTo(fields));
    }

    /** For a change whose outcome may never arrive. If it does, it gets a second line. */
    synchronized void abandon() {
        if (!isComplete) {
            log.add(caller, AuditResult.UNKNOWN.addTo(new AuditFields().all(fields)));
        }
    }
}
