package dev.akkad.server.config;

import dev.akkad.base.Checks;
import dev.akkad.server.flags.FlagValues;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** {@code --backup-file} and {@code --backup-member}.
 *
 * @param member the founder that can read the backup; empty = each
 */
public record BackupLocation(Path file, String member) {
    static @Nullable BackupLocation read(FlagValues values, PeerSettings peer) {
        Path file = values.path("backup-file");
        String member = values.text("backup-member");
        Checks.require(file != null || member.isEmpty(), "--backup-member needs --backup-file");
        Checks.require(file == null || values.bool("autopilot") || peer.existing(), "--backup-file needs --autopilot");
        // If no founder has that name, nobody would look.
        return file == null
                ? null
                : new BackupLocation(
                        file, peer.initialCluster().peerUrlsByName().containsKey(member) ? member : "");
    }

    public boolean isReadBy(String name) {
        return member.isEmpty() || member.equals(name);
    }
}
