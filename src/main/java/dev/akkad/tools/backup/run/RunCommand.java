package dev.akkad.tools.backup.run;

import dev.akkad.base.input.TypedPaths;
import dev.akkad.tools.backup.Repository;
import dev.akkad.tools.backup.encryption.Identities;
import dev.akkad.tools.backup.encryption.Recipients;
import dev.akkad.tools.backup.storage.BackupFile;
import dev.akkad.tools.backup.storage.Storage;
import dev.akkad.tools.backup.storage.Targets;
import dev.akkad.tools.client.Client;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.daemon.CommandWorkspace;
import dev.akkad.tools.daemon.MetricsPort;
import dev.akkad.tools.daemon.ScratchFile;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Values;
import dev.akkad.tools.session.Interrupts;
import dev.akkad.tools.session.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The action of {@code akkadctl backup run}. */
public final class RunCommand {

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    private RunCommand() {}

    @SuppressWarnings("try") // the port only has to be open
    public static void run(Session session) throws Failure, IOException, InterruptedException {
        session.requireWords(1, "backup run expects one argument <directory or s3://bucket/prefix>");
        if (BackupFile.isNamed(session.word(0))) {
            BackupFile file = BackupFile.read(TypedPaths.of(session.word(0)));
            // Members would take a new directory for an unused backup, and found an empty cluster.
            if (file.target().startsWith("/") && !Files.isDirectory(Path.of(file.target()))) {
                throw Failure.error("there is no directory " + file.target() + "; is its volume mounted?");
            }
            file.offerTo(session.flags(), name -> true);
            session.ignoreVariablesOf(file.flags().keySet());
        }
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
                                url, run.metrics::text, () -> run.metrics.trouble(run.settings.staleAfter()))) {
            new ScratchFile(workspace.directory()).close();
            run(run, client);
        }
    }

    /** An unset variable in a manifest, or an empty file, must not switch encryption off. */
    private static Recipients recipients(Values flags) throws Failure, IOException {
        List<String> texts = new ArrayList<>(given(flags, "encrypt-to"));
        Recipients all = recipients("--encrypt-to", texts);
        for (String file : given(flags, "recipients-file")) {
            List<String> lines = file.isEmpty() ? List.of() : Recipients.linesOf(TypedPaths.of(file));
            if (lines.isEmpty()) {
                throw Failure.arguments("--recipients-file=" + file + " names no recipient");
            }
            texts.addAll(lines);
            all = recipients("--recipients-file=" + file, texts);
        }
        return all;
    }

    private static List<String> given(Values flags, String name) {
        return flags.isGiven(name) ? List.of(flags.text(name).split(",", -1)) : List.of();
    }

    private static Recipients recipients(String flag, List<String> texts) throws Failure {
        try {
            return Recipients.of(texts);
        } catch (IllegalArgumentException e) {
            throw Failure.arguments(flag + ": " + e.getMessage());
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
            if (run.settings.once()) {
                throw new Failure(Failure.INTERRUPTED, "interrupted");
            }
        }
    }
}
