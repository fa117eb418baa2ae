package dev.akkad.tools.cli.command.lease;

import com.google.protobuf.ByteString;
import dev.akkad.base.DaemonThreads;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.session.Arguments;
import dev.akkad.tools.session.ChildProcesses;
import dev.akkad.tools.session.Session;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Runs a command for as long as its lock is certainly held, and no longer. */
final class GuardedCommand {
    private static final String KEY_VARIABLE = "ETCD_LOCK_KEY";

    private final Session session;
    private final Contender contender;
    private final boolean stops;
    private final byte[] mark;
    private volatile boolean wasAtRisk;

    /** @param contender holds the lock */
    GuardedCommand(Session session, Contender contender) {
        this.session = session;
        this.contender = contender;
        this.stops = session.flags().isSet("stop-on-loss");
        this.mark = ByteString.copyFromUtf8(KEY_VARIABLE + "=")
                .concat(contender.key())
                .toByteArray();
    }

    /** Fails with the command's exit code, or with its own if the lock may not have covered all of the command. */
    void run(List<String> command) throws Failure, InterruptedException {
        int exit;
        try (Watchdog watchdog = new Watchdog(mark)) {
            Process process = ChildProcesses.start(
                    session.io(),
                    command,
                    Map.of(
                            KEY_VARIABLE,
                            Arguments.text(contender.key()),
                            "ETCD_LOCK_REV",
                            Long.toString(contender.revision())));
            if (stops) {
                watchdog.watch(process);
            } else {
                watchdog.dismiss();
            }
            Thread guard = DaemonThreads.start("lock", () -> guard(process));
            exit = ChildProcesses.await(session.io(), process);
            guard.interrupt();
            guard.join(); // the lock is not released while a child that was told to stop still runs
        }
        if (wasAtRisk || !contender.stillHolds()) {
            throw Failure.error("the lock may have been lost while the command ran, which exited with " + exit)
                    .withHint("akkadctl: its lease was not renewed in time, or its key was deleted. Check the command's"
                            + " work before you repeat it; a longer --ttl and more --endpoints outlast more failures");
        } else if (exit != 0) {
            throw Failure.silent(exit);
        }
    }

    private void guard(Process command) {
        try {
            contender.awaitLoss(stops);
        } catch (InterruptedException e) {
            return; // the command has ended
        }
        wasAtRisk = true;
        // A full pipe at standard error must not delay the signals.
        CompletableFuture<Void> warned = CompletableFuture.runAsync(() -> session.warn(
                "the lock may be lost; " + (stops ? "stopping the command" : "the command keeps running")));
        if (stops) {
            new Offspring(Optional.of(command.toHandle()), mark).stop(contender::graceNanos);
        }
        warned.join();
    }
}
