package dev.akkad.tools.backup.run;

import dev.akkad.base.input.FileText;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.daemon.Source;
import java.time.Duration;
import java.time.Instant;

/** Tells an akkad cluster how current its backup is, for the verdict. A failed report does not fail the backup. */
final class Reporter {
    /** Each report is a log entry. */
    private static final Duration INTERVAL_MAX = Duration.ofMinutes(1);

    private static final int REPORTS_UNTIL_STALE = 4;

    private final Run run;
    private final Recorder recorder;
    private Instant reported = Instant.EPOCH;
    private Deadline next = Deadline.after(Duration.ZERO);

    Reporter(Run run, Recorder recorder) {
        this.run = run;
        this.recorder = recorder;
    }

    /** Only progress is reported, so that a program that is stuck does not overwrite the report of one that works. */
    void reportIfDue() throws InterruptedException {
        Instant completeUntil = run.metrics.completeUntil();
        if (next.isOver() && !completeUntil.equals(reported)) {
            report(recorder.awaitRecording().source(), completeUntil);
        }
    }

    void report(Source source, Instant completeUntil) throws InterruptedException {
        Duration staleAfter = run.settings.staleAfter();
        if (staleAfter.isZero()) {
            return;
        }
        try {
            source.copy().reportBackup(completeUntil, staleAfter);
            reported = completeUntil;
        } catch (RpcException e) {
            if (e.code() != GrpcCode.UNIMPLEMENTED) { // etcd, or an older release
                run.workspace.log("warning: cannot report the backup to the cluster: " + FileText.of(e));
            }
        }
        next = Deadline.after(staleAfter.dividedBy(REPORTS_UNTIL_STALE)).within(INTERVAL_MAX);
    }
}
