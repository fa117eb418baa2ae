package dev.akkad.server.config;

import dev.akkad.member.MemberSettings;
import dev.akkad.member.auth.AuthSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Everything a member is told at start, checked as far as that is possible without touching disk or network.
 *
 * @param name published in MemberList
 * @param dataDir made by the member, mode 0700
 * @param walDir where the journal is to lie, null = where it does
 * @param unsafeNoFsync whether nothing waits for the disk
 * @param keepLog whether log entries that are cut off stay on disk
 * @param auth how users prove who they are
 * @param gates every feature gate with its setting
 * @param lab how faults are injected, null = they are not
 * @param flags all of them by name, for the log
 * @param warnings for the log once it is set up
 */
public record ServerSettings(
        String name,
        Path dataDir,
        @Nullable Path walDir,
        boolean unsafeNoFsync,
        boolean keepLog,
        PeerSettings peer,
        ClientSettings client,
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
        SortedMap<String, Object> flags,
        List<String> warnings) {

    /**
     * The settings that a command line and an environment ask for.
     *
     * @throws StartupException saying in one line why not
     */
    public static ServerSettings of(List<String> arguments, Map<String, String> environment) {
        return SettingsReader.read(CommandLine.parse(arguments), environment, DiscoveryService.NONE);
    }

    /** Whether a feature is switched on. */
    public boolean isOn(FeatureGate gate) {
        return gates.getOrDefault(gate, false);
    }
}
