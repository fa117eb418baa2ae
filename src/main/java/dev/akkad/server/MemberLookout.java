package dev.akkad.server;

import dev.akkad.base.input.FileText;
import dev.akkad.member.MemberSystem;
import dev.akkad.member.membership.recovery.Lookout;
import dev.akkad.member.membership.recovery.Sighting;
import dev.akkad.member.runtime.system.FreshThread;
import dev.akkad.server.config.BackupLocation;
import dev.akkad.server.config.ServerSettings;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the other members through this one's peer port, and watches its {@code --backup-file}. */
record MemberLookout(ServerSettings settings, CompletableFuture<MemberSystem> started) implements Lookout {
    private static final Logger LOG = LoggerFactory.getLogger(MemberLookout.class);

    /** Enough for two beats at the longest interval. Storage that hangs must not prevent a recovery. */
    private static final long BACKUP_MINUTES_MAX = 4;

    @Override
    public CompletableFuture<List<Sighting>> members(boolean asksOwnUrl, List<String> moreUrls) {
        List<List<String>> named = Stream.concat(
                        Joining.urlsOfOthers(settings).stream(),
                        moreUrls.stream().map(List::of))
                .toList();
        return started.thenCompose(member -> member.sight(named, asksOwnUrl));
    }

    @Override
    public CompletableFuture<Boolean> backupAdvances() {
        BackupLocation backup = settings.backup();
        if (backup == null) {
            return CompletableFuture.completedFuture(false);
        }
        return CompletableFuture.supplyAsync(() -> advances(backup.file()), new FreshThread("akkad-backup-pulse"))
                .orTimeout(BACKUP_MINUTES_MAX, TimeUnit.MINUTES)
                .exceptionally(failure -> {
                    LOG.warn(
                            "cannot see the backup's heartbeat: {}",
                            FileText.of(Objects.requireNonNullElse(failure.getCause(), failure)));
                    return false;
                });
    }

    private static boolean advances(Path file) {
        try {
            ClassLoader storage = LibraryLoader.storage();
            Thread.currentThread().setContextClassLoader(storage); // the SDK looks for its parts there
            return (boolean) storage.loadClass("dev.akkad.tools.backup.Pulse")
                    .getMethod("advances", Path.class)
                    .invoke(null, file);
        } catch (IOException | URISyntaxException | ReflectiveOperationException e) {
            throw new CompletionException(Objects.requireNonNullElse(e.getCause(), e));
        }
    }
}
