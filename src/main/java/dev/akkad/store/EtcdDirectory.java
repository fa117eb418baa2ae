package dev.akkad.store;

import dev.akkad.machine.request.MemberRecord;
import dev.akkad.store.directory.DataDirLayout;
import dev.akkad.store.directory.DirectoryLock;
import dev.akkad.store.directory.Identity;
import dev.akkad.store.level.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Converts a data directory written by {@code etcdutl snapshot restore} into akkad's format. etcd's files are kept as
 * {@code member.etcd}.
 *
 * @param walDir where etcd's log is, null = in the directory
 */
public record EtcdDirectory(Path root, @Nullable Path walDir) {
    private static final String KEPT = "member.etcd";
    private static final String STAGING = "from-etcd";

    /** Builds a data directory from etcd's database file. */
    @FunctionalInterface
    public interface Restorer {
        void restore(Path database, Path into, Identity identity, List<MemberRecord> members) throws IOException;
    }

    /** Whether etcd or etcdutl wrote the directory. */
    public static boolean isThere(Path root) {
        return new DataDirLayout(root).isEtcds() || Files.exists(root.resolve(STAGING));
    }

    /**
     * Converts a freshly restored directory and leaves any other alone. After a crash the next call redoes or finishes
     * the work.
     */
    public void takeOver(Restorer restorer) throws IOException {
        Path member = root.resolve("member");
        Path staging = root.resolve(STAGING);
        Path database = member.resolve("snap/db");
        if (Files.exists(database)) {
            Path own = member.resolve("wal");
            Optional<EtcdLog> log = EtcdLog.ofRestore(walDir == null || Files.exists(own) ? own : walDir);
            if (log.isEmpty()) {
                return;
            }
            DirectoryLock lock = DirectoryLock.take(member);
            try (lock) {
                Directories.delete(staging);
                restorer.restore(
                        database, staging, log.get().identity(), log.get().members());
                Directories.delete(root.resolve(KEPT));
                Directories.rename(member, root.resolve(KEPT));
            }
        }
        if (!Files.exists(member) && DataDir.isFounded(staging)) {
            Directories.rename(staging.resolve("member"), member);
            Directories.delete(staging);
            LoggerFactory.getLogger(EtcdDirectory.class)
                    .info("converted the directory restored by etcdutl; {} can be deleted", root.resolve(KEPT));
        }
    }
}
