package dev.akkad.tools.backup.run;

import dev.akkad.tools.backup.Origin;
import dev.akkad.tools.backup.TargetRecord;
import dev.akkad.tools.backup.run.Ownership.Decision;
import dev.akkad.tools.backup.run.Ownership.Keys;
import dev.akkad.tools.backup.run.Ownership.Refused;
import dev.akkad.tools.backup.run.Ownership.Wait;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.daemon.Source;
import dev.akkad.tools.parser.Failure;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Acts on what {@link Ownership} decides for one connection. It compares keys, waits or fails, and never writes. */
final class Succession {
    private static final Duration POLL = Duration.ofSeconds(2);

    /** The cause of a refusal that another endpoint, or the same cluster later, may not get. */
    static final class RefusedException extends Exception {
        private static final long serialVersionUID = 1L;
    }

    private final Run run;
    private final Source source;
    private Keys keys = Keys.NOT_COMPARED;
    private Optional<Wait> awaited = Optional.empty();
    private Deadline timer = Deadline.NEVER;
    private Instant listed = Instant.EPOCH;
    private boolean isWaitOver;

    Succession(Run run, Source source) {
        this.run = run;
        this.source = source;
    }

    /**
     * Call before the target is listed. A listing shows a silence only up to its own time, and the owner goes on
     * writing while objects are read and keys are compared.
     */
    void beginAttempt() {
        listed = Instant.now();
        isWaitOver = timer.isOver();
    }

    /** Returns false if it has waited for the owner to stop, and all must be checked again. */
    boolean permits(Ownership found, List<Origin> former, Instant written)
            throws IOException, RpcException, Failure, InterruptedException {
        Decision decision = found.mayBegin(former, written, keys, attempt());
        if (decision instanceof Ownership.CompareKeys) {
            boolean isRestored = new RestoredKeys(run.repository, found.catalog(), source).exist();
            keys = isRestored ? Keys.FROM_THE_BACKUP : Keys.OTHER;
            decision = found.mayBegin(former, written, keys, attempt());
        }
        if (decision instanceof Refused refused) {
            throw refusal(refused, found.cluster(), found.owner(former).orElseThrow());
        }
        return follow(decision);
    }

    /** Returns false if it has waited for a process with other recipients to stop. */
    boolean permitsRecipients(Ownership found) throws Failure, InterruptedException {
        TargetRecord record = found.record();
        run.tenure.requireOwnRecipients(record);
        if (record.hasTwoSources()
                && !run.settings.hasTwoRecipientFlags()
                && !run.repository
                        .recipients()
                        .abbreviations()
                        .containsAll(record.abbreviationsOf(record.recipients()))) {
            throw Failure.error("this run would drop a recipient of " + run.repository.storage())
                    .withHint(
                            "akkadctl: pass both --encrypt-to and --recipients-file; they may name the same recipient");
        }
        Decision decision = found.mayEncryptTo(run.repository.recipients().id(), attempt());
        if (decision instanceof Refused) {
            throw run.tenure.outdatedRecipients(record);
        }
        return follow(decision);
    }

    private Ownership.Attempt attempt() {
        Instant now = run.clocks.earlier(listed);
        return new Ownership.Attempt(
                run.heartbeats.process(), run.settings, run.tenure.wasGranted(), now, awaited, isWaitOver);
    }

    /** Pauses if the decision is to wait, and returns whether the process may go on. */
    private boolean follow(Decision decision) throws InterruptedException {
        if (decision instanceof Wait wait) {
            if (!awaited.equals(Optional.of(wait))) {
                awaited = Optional.of(wait);
                timer = Deadline.after(wait.silence());
                run.workspace.log("another process wrote to the target at " + wait.heard() + "; waiting until "
                        + wait.end() + " to see whether it has stopped");
            }
            Deadline.after(POLL).await();
        }
        return decision instanceof Ownership.Granted;
    }

    private Failure refusal(Refused refused, Origin cluster, Origin owner) {
        String reason = switch (refused) {
            case STRANGER -> "cluster " + cluster + " is not known to be restored from it";
            case STILL_WRITTEN, TOO_LONG_FOR_ONCE -> "that cluster is still being backed up";
        };
        return Failure.error("another cluster is backed up to %s: it belongs to cluster %s, and %s"
                        .formatted(run.repository.storage(), owner, reason))
                .withHint("akkadctl: each cluster needs its own target. Only if this one replaces the owner,"
                        + " add --take-over-from " + owner.id())
                .withCause(new RefusedException());
    }
}
