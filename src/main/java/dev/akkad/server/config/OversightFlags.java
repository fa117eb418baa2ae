package dev.akkad.server.config;

import dev.akkad.api.audit.AuditPolicy;
import dev.akkad.base.Bytes;
import dev.akkad.base.Checks;
import dev.akkad.server.flags.FlagValues;
import dev.akkad.server.flags.LogRotation;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The flags of the audit log and of the limits.
 *
 * @param audit null = none
 * @param limits the file of rules; null = none
 */
public record OversightFlags(
        @Nullable Audit audit, @Nullable Path limits) {
    /** Unlike the log's default, this one bounds the disk that a flood of writes can fill. */
    private static final LogRotation ROTATION = new LogRotation(100L << 20, 0, 10, false, false);

    public record Audit(Path file, AuditPolicy policy, LogRotation rotation) {}

    static OversightFlags read(FlagValues values) {
        return new OversightFlags(audit(values), values.path("client-limits"));
    }

    private static @Nullable Audit audit(FlagValues values) {
        Path file = values.path("audit-log");
        String level = values.text("audit-level").toLowerCase(Locale.ROOT);
        Checks.require(
                level.equals("changes") || level.equals("all"), "--audit-level=%s (expected: changes or all)", level);
        if (file == null) {
            for (String name : List.of("audit-level", "audit-skip-prefix")) {
                Checks.require(values.isDefault(name), "--%s needs --audit-log", name);
            }
            return null;
        }
        return new Audit(
                file,
                new AuditPolicy(
                        level.equals("all"),
                        values.list("audit-skip-prefix").stream()
                                .map(Bytes::utf8)
                                .toList()),
                values.isSet("log-rotation-config-json")
                        ? LogRotation.parse(values.text("log-rotation-config-json"))
                        : ROTATION);
    }
}
