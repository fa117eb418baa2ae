package dev.akkad.tools.kubernetes;

import dev.akkad.base.input.FileText;
import dev.akkad.base.input.Typed;
import dev.akkad.tools.backup.Catalog;
import dev.akkad.tools.backup.Name;
import dev.akkad.tools.backup.Points;
import dev.akkad.tools.backup.Pulse;
import dev.akkad.tools.backup.Repository;
import dev.akkad.tools.backup.storage.Storage;
import dev.akkad.tools.backup.storage.Targets;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Values;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/** Reads the backup that {@code BACKUP_TARGET} names. That needs no private key. */
final class BackupAccess {
    private static final Duration PATIENCE = Duration.ofSeconds(40);
    private static final Duration FRESHNESS = Duration.ofSeconds(15);
    private static final BackupView SILENT = new BackupView(List.of(), "its storage has not answered");

    /** Empty = there is no backup. */
    private final String target = Typed.environment().getOrDefault("BACKUP_TARGET", "");

    private final Values flags;
    private final PodLog log;
    private Future<?> reading = CompletableFuture.completedFuture(this);
    private Deadline patience = Deadline.NEVER;
    private volatile Deadline freshness = Deadline.after(Duration.ZERO);
    private volatile BackupView latest = SILENT;

    /** The controller's flags are in {@code BACKUP_FLAGS}, a line each, where {@code kubectl exec} has them too. */
    BackupAccess(Values flags, PodLog log) {
        this.flags = flags;
        this.log = log;
        Pattern.compile("(?m)^--([^=\\n]+)=(.*)$")
                .matcher(Typed.environment().getOrDefault("BACKUP_FLAGS", ""))
                .results()
                .forEach(flag -> flags.offer(flag.group(1), flag.group(2)));
    }

    String target() {
        return target;
    }

    boolean isConfigured() {
        return flags.isSet("has-backup") || !target.isEmpty();
    }

    Storage open() throws IOException {
        if (target.isEmpty()) {
            throw new IOException(
                    isConfigured()
                            ? "the backup's secret has no BACKUP_TARGET, or is missing"
                            : "no backup is configured");
        }
        try {
            return Targets.open(target, flags, log::say);
        } catch (Failure e) {
            throw new IOException(e.text(), e);
        }
    }

    /** Whether the backup shows that its cluster serves, perhaps in another namespace or Kubernetes cluster. */
    boolean advances() throws IOException, InterruptedException {
        if (look().ends().isEmpty()) {
            return false;
        }
        try (Storage storage = open()) {
            return Pulse.advances(storage);
        }
    }

    /** The last view, at once. It asks for a newer one. */
    BackupView glance() {
        if (reading.isDone() && freshness.isOver()) {
            patience = Deadline.after(PATIENCE);
            reading = CompletableFuture.runAsync(() -> {
                latest = isConfigured() ? read() : BackupView.NONE;
                freshness = Deadline.after(FRESHNESS);
            });
        }
        return isConfigured() ? latest : BackupView.NONE;
    }

    /** A recent view. A storage that does not answer delays the caller only for a while. */
    BackupView look() {
        var unused = glance();
        try {
            reading.get(patience.atMost(PATIENCE.toMillis()), TimeUnit.MILLISECONDS);
            return latest;
        } catch (ExecutionException e) {
            return new BackupView(List.of(), String.valueOf(e.getCause()));
        } catch (TimeoutException e) {
            return SILENT;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return SILENT;
        }
    }

    private BackupView read() {
        try (Storage storage = open()) {
            Repository repository = new Repository(storage);
            Catalog catalog = repository.catalog();
            return catalog.all(Name.Kind.SNAPSHOT).isEmpty()
                    ? BackupView.NONE
                    : new BackupView(new Points(repository, catalog, 0).ends(), "");
        } catch (IOException | UncheckedIOException e) {
            return new BackupView(List.of(), FileText.of(e));
        }
    }
}
