package dev.akkad.tools.backup.run;

import dev.akkad.Eventually;
import dev.akkad.tools.backup.Repository;
import dev.akkad.tools.backup.Retention;
import dev.akkad.tools.backup.Spans;
import dev.akkad.tools.backup.Subject;
import dev.akkad.tools.backup.TestWorkspace;
import dev.akkad.tools.backup.storage.ArchivedException;
import dev.akkad.tools.backup.storage.DirectoryStorage;
import dev.akkad.tools.backup.storage.Storage;
import dev.akkad.tools.client.Client;
import dev.akkad.tools.daemon.Workspace;
import dev.akkad.tools.parser.Failure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** {@code backup run} on threads of this JVM, to a directory whose uploads can fail or hang. */
public final class RunningBackup implements AutoCloseable {
    private final Subject subject;
    private final Set<String> archived;
    private final Repository repository;
    private final TestWorkspace workspace;
    private final Client client;
    private final Run run;
    private final Thread thread = new Thread(this::run);
    private volatile Fault fault = name -> {};
    private volatile Runnable onPiece = () -> {};

    /** Strikes when an object has been written, but has no name yet. */
    @FunctionalInterface
    interface Fault {
        void strike(String name) throws IOException;
    }

    RunningBackup(Subject subject, Duration changesInterval, Duration fullInterval) {
        this(subject, subject.target(), changesInterval, fullInterval);
    }

    RunningBackup(Subject subject) {
        this(subject, Duration.ofMillis(50), Duration.ofHours(1));
    }

    RunningBackup(Subject subject, Path target, Duration changesInterval, Duration fullInterval) {
        this(subject, target, changesInterval, fullInterval, Set.of());
    }

    /** @param archived the objects that can be listed, but not read */
    RunningBackup(Subject subject, Path target, Duration changesInterval, Duration fullInterval, Set<String> archived) {
        Settings settings = new Settings(
                changesInterval,
                fullInterval,
                Duration.ofDays(1),
                new Retention.Given(Optional.empty(), Optional.empty()),
                true,
                Duration.ofSeconds(3),
                Duration.ofMinutes(15),
                false,
                false,
                false,
                "");
        this.subject = subject;
        this.workspace = new TestWorkspace(subject.cluster().directory());
        this.client = subject.newClient();
        this.archived = archived;
        this.repository = new Repository(new FaultyStorage(target));
        this.run = new Run(settings, repository, new ObservedWorkspace());
        thread.start();
    }

    public static String firstScrape() {
        return new BackupMetrics().text();
    }

    private void run() {
        try {
            RunCommand.run(run, client);
        } catch (Failure | InterruptedException e) {
            workspace.log("Error: " + e.getMessage());
        }
    }

    Spans list() throws IOException {
        return Spans.of(repository, repository.catalog(), workspace);
    }

    void fault(Fault next) {
        fault = next;
    }

    /** The action runs for each piece of a snapshot that arrives. */
    void whileDownloading(Runnable action) {
        onPiece = action;
    }

    String log() {
        return String.join("\n", workspace.lines());
    }

    void awaitLog(String text) {
        await(text, () -> log().contains(text));
    }

    long metric(String name) {
        String start = "akkad_backup_" + name + " ";
        return run.metrics
                .text()
                .lines()
                .filter(line -> line.startsWith(start))
                .mapToLong(line -> Long.parseLong(line.substring(start.length())))
                .sum();
    }

    void awaitCaughtUp() {
        long revision = subject.revision();
        await("revision " + revision + " is stored", () -> metric("revision") == revision);
    }

    private void await(String what, BooleanSupplier condition) {
        try {
            Eventually.holds(what, Subject.LIMIT, condition);
        } catch (AssertionError e) {
            throw new AssertionError(log(), e);
        }
    }

    @Override
    public void close() {
        thread.interrupt();
        await("the backup stops", () -> !thread.isAlive());
        run.close();
        client.close();
    }

    private final class ObservedWorkspace implements Workspace {
        @Override
        public Path directory() {
            return workspace.directory();
        }

        @Override
        public void log(String line) {
            workspace.log(line);
        }

        @Override
        public void progress(String step, long done, long total) {
            if (step.equals("receiving the snapshot")) {
                onPiece.run();
            }
        }
    }

    private final class FaultyStorage implements Storage {
        private final Storage real;

        FaultyStorage(Path target) {
            this.real = new DirectoryStorage(target);
        }

        @Override
        public boolean create(String name, Content content) throws IOException {
            return real.create(name, out -> {
                content.writeTo(out);
                fault.strike(name);
            });
        }

        @Override
        public Map<String, Long> list() throws IOException {
            return real.list();
        }

        @Override
        public InputStream open(String name) throws IOException {
            requireOnline(name);
            return real.open(name);
        }

        @Override
        public byte[] head(String name, int bytes) throws IOException {
            requireOnline(name);
            return real.head(name, bytes);
        }

        private void requireOnline(String name) throws ArchivedException {
            if (archived.contains(name)) {
                throw new ArchivedException(name);
            }
        }

        @Override
        public void delete(String name) throws IOException {
            real.delete(name);
        }

        @Override
        public void abortUploads(Instant idleSince, Predicate<String> isOurs) throws IOException {
            real.abortUploads(idleSince, isOurs);
        }

        @Override
        public void close() {}
    }
}
