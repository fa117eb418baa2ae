package dev.akkad.server.config;

import dev.akkad.member.client.auth.AuthSettings;
import dev.akkad.member.membership.recovery.RecoverySettings;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.server.flags.CommandLine;
import dev.akkad.server.flags.FeatureGate;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * All settings of a member, validated as far as that is possible without touching disk or network.
 *
 * @param name published in MemberList
 * @param dataDir made by the member, mode 0700
 * @param walDir where to keep the journal; null = leave it where it is
 * @param unsafeNoFsync whether fsync is skipped
 * @param keepLog whether compacted log entries stay on disk
 * @param auth token and password settings
 * @param gates every feature gate with its setting
 * @param lab fault injection; null = off
 * @param tracing null = off
 * @param backup null = none is named
 * @param flags every flag's value by name, for the startup log
 * @param warnings to be logged once logging is set up
 */
public record ServerSettings(
        String name,
        Path dataDir,
        @Nullable Path walDir,
        boolean unsafeNoFsync,
        boolean keepLog,
        PeerSettings peer,
        ClientSettings client,
        OversightFlags oversight,
        MemberSettings.Limits limits,
        MemberSettings.Reconfiguration reconfiguration,
        Timing timing,
        MemberSettings.AutoCompaction autoCompaction,
        MemberSettings.Maintenance upkeep,
        AuthSettings auth,
        Map<FeatureGate, Boolean> gates,
        LogSettings log,
        TransportSecurity security,
        @Nullable LabFlags lab,
        @Nullable TracingSettings tracing,
        @Nullable BackupLocation backup,
        @Nullable Path witnessFile,
        RecoverySettings recovery,
        SortedMap<String, Object> flags,
        List<String> warnings) {

    /**
     * Reads the settings from a command line and an environment.
     *
     * @throws StartupException with a one-line reason
     */
    public static ServerSettings of(List<String> arguments, Map<String, String> environment) {
        return SettingsReader.read(CommandLine.parse(arguments), environment, DiscoveryService.NONE);
    }

    /** Whether a feature is switched on. */
    public boolean isOn(FeatureGate gate) {
        return gates.getOrDefault(gate, false);
    }
}
