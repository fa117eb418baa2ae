package dev.akkad.ctl.backup.run;

import dev.akkad.ctl.backup.Repository;
import dev.akkad.ctl.backup.age.Identities;
import dev.akkad.ctl.backup.age.Recipients;
import dev.akkad.ctl.backup.storage.Storage;
import dev.akkad.ctl.backup.storage.Targets;
import dev.akkad.ctl.cli.Failure;
import dev.akkad.ctl.cli.Values;
import dev.akkad.ctl.client.Client;
import dev.akkad.ctl.client.Deadline;
import dev.akkad.ctl.command.Interrupts;
import dev.akkad.ctl.command.Session;
import dev.akkad.ctl.daemon.CommandWorkspace;
import dev.akkad.ctl.daemon.MetricsPort;
import dev.akkad.ctl.daemon.ScratchFile;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** The action of {@code akkadctl backup run}. */
public final class RunCommand {

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    private RunCommand() {}

    @SuppressWarnings("try") // the port only has to be open
    public static void run(Session session) throws Failure, IOException, InterruptedException {
        session.requireWords(1, "backup run expects one argument <directory or s3://bucket/prefix>");
        Client client = session.newClient(session.client().copy());
        Values flags = session.flags();
        Recipients recipients = recipients(flags);
        String url = flags.text("listen-metrics-url");
        try (CommandWorkspace workspace = CommandWorkspace.withTimes(session.io(), flags);
                Storage storage = Targets.open(session.word(0), flags, workspace::log);
                Run run = new Run(Settings.of(flags), new Repository(storage, recipients, Identities.NONE), workspace);
                MetricsPort unused = url.isEmpty()
                        ? null
                        : new MetricsPort(
                                url,
                                run.metrics()::text,
                                () -> run.metrics().trouble(run.settings().staleAfter()))) {
            new ScratchFile(workspace.directory()).close();
            run(run, client);
        }
    }

    private static Recipients recipients(Values flags) throws Failure {
        try {
            // An unset variable in a manifest must not switch encryption off.
            return Recipients.of(
                    flags.isGiven("encrypt-to")
                            ? List.of(flags.text("encrypt-to").split(",", -1))
                            : List.of());
        } catch (IllegalArgumentException e) {
            throw Failure.arguments("--encrypt-to: " + e.getMessage());
        }
    }

    /** Until the work of {@code --once} is done, or until a signal or an interrupt. */
    @SuppressWarnings("try")
    static void run(Run run, Client client) throws Failure, InterruptedException {
        Recorder recorder = new Recorder(client, run);

        try (Interrupts unused = new Interrupts()) {
            run.await("snapshot", new Schedule(run, recorder)::run, Deadline.NEVER);
        } catch (InterruptedException e) {
            if (!run.await("stop", recorder::stop, Deadline.after(STOP_TIMEOUT))) {
                throw new Failure(Failure.INTERRUPTED, "stopped before the last changes were stored");
            }
            if (run.settings().once()) {
                throw new Failure(Failure.INTERRUPTED, "interrupted");
            }
        }
    }
}
