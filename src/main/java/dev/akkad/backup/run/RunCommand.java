package dev.akkad.backup.run;

import dev.akkad.backup.Repository;
import dev.akkad.backup.age.Identities;
import dev.akkad.backup.age.Recipients;
import dev.akkad.backup.storage.Storage;
import dev.akkad.backup.storage.Targets;
import dev.akkad.cli.daemon.CommandWorkspace;
import dev.akkad.cli.daemon.MetricsPort;
import dev.akkad.cli.daemon.ScratchFile;
import dev.akkad.cli.parser.Failure;
import dev.akkad.cli.parser.Values;
import dev.akkad.cli.session.Interrupts;
import dev.akkad.cli.session.Session;
import dev.akkad.client.Client;
import dev.akkad.client.Deadline;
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
