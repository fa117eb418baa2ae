package dev.akkad.server.config;

import dev.akkad.base.Checks;
import dev.akkad.base.input.GoDuration;
import dev.akkad.server.flags.FlagValues;
import dev.akkad.server.flags.YamlText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** {@code --backup-file} and {@code --backup-member}.
 *
 * @param member the founder that can read the backup; empty = each
 */
public record BackupLocation(Path file, String member) {
    /** The default of {@code akkadctl backup run --stale-after}. */
    private static final Duration STALE_AFTER = Duration.ofMinutes(15);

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

    /**
     * How long a new or recovered cluster waits for the first report: the file's {@code stale-after}, if that is
     * shorter than the default. A file that cannot be read stops no start; whoever uses it reports that.
     */
    static Duration firstReportWithin(Path file) {
        try {
            Duration given =
                    GoDuration.parse(YamlText.settings(Files.readAllBytes(file)).getOrDefault("stale-after", "0"));
            return given.toMillis() > 0 && given.compareTo(STALE_AFTER) < 0 ? given : STALE_AFTER;
        } catch (IOException | IllegalArgumentException e) {
            return STALE_AFTER;
        }
    }

    public boolean isReadBy(String name) {
        return member.isEmpty() || member.equals(name);
    }
}
