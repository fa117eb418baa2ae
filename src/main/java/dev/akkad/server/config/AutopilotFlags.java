package dev.akkad.server.config;

import dev.akkad.base.Checks;
import dev.akkad.base.input.FileText;
import dev.akkad.member.runtime.settings.AutopilotSettings;
import dev.akkad.member.runtime.settings.JoinSecret;
import dev.akkad.member.runtime.settings.MemberIds;
import dev.akkad.server.flags.EtcdUrl;
import dev.akkad.server.flags.FlagValues;
import dev.akkad.server.flags.StartupException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads the flags by which a member looks after its cluster. */
final class AutopilotFlags {
    private static final int SECRET_BYTES_MIN = 16;
    private static final int SECRET_BYTES_MAX = 64 * 1024;

    private AutopilotFlags() {}

    static AutopilotSettings read(FlagValues values, PeerSettings peer) {
        Duration retention = values.duration("nospace-compaction-retention");
        long priority = values.number("leader-priority");
        Checks.require(!retention.isNegative(), "--nospace-compaction-retention must not be negative");
        Checks.require(
                retention.isZero() || values.bool("autopilot"), "--nospace-compaction-retention needs --autopilot");
        Checks.require(priority == (int) priority, "--leader-priority=%d (expected: a 32-bit number)", priority);
        Duration grace = values.duration("autopilot-grace-period");
        Checks.require(!grace.isNegative(), "--autopilot-grace-period must not be negative");
        Map<String, List<String>> founders = new TreeMap<>();
        peer.initialCluster().peerUrlsByName().forEach((name, urls) -> founders.put(name, EtcdUrl.texts(urls)));
        return new AutopilotSettings(
                values.bool("autopilot"),
                MemberIds.founder(List.of(), peer.token()),
                founders,
                retention,
                (int) priority,
                EtcdUrl.texts(peer.advertiseUrls()),
                grace,
                Optional.ofNullable(values.path("autopilot-secret-file")).map(AutopilotFlags::secret),
                verifiesCertificates(values, "") || verifiesCertificates(values, "peer-"));
    }

    private static boolean verifiesCertificates(FlagValues values, String port) {
        return values.bool(port + "client-cert-auth")
                || !values.text(port + "trusted-ca-file").isEmpty();
    }

    /** Ignores the white space and byte order mark that an editor may add on one host and not on another. */
    private static JoinSecret secret(Path file) {
        String text;
        try (InputStream in = Files.newInputStream(file)) {
            text = new String(in.readNBytes(SECRET_BYTES_MAX + 1), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw StartupException.refused("cannot use --autopilot-secret-file " + file + ": " + FileText.of(e));
        }
        String secret = text.replaceFirst("^\u00ef\u00bb\u00bf", "").strip();
        if (secret.length() < SECRET_BYTES_MIN || text.length() > SECRET_BYTES_MAX) {
            throw StartupException.refused(
                    "--autopilot-secret-file %s must hold %d to %d bytes, such as the output of: openssl rand -hex 32"
                            .formatted(file, SECRET_BYTES_MIN, SECRET_BYTES_MAX));
        }
        return new JoinSecret(secret);
    }
}
