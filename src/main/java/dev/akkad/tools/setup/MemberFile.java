package dev.akkad.tools.setup;

import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.flags.ConfigFile;
import dev.akkad.server.flags.FlagValues;
import dev.akkad.server.flags.StartupException;
import dev.akkad.tools.setup.SettingsText.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The parts of {@code akkad.yml}: a member's own settings, those that follow from the others, and the shared ones. */
final class MemberFile {
    static final String NAME = "akkad.yml";
    static final String SHARED = "settings.yml";
    static final String REVOCATIONS_KEY = "crl-file";

    /** They are written once, and then belong to the folder. */
    static final Set<String> OWN_KEYS = Set.of(
            "name",
            "listen-client-urls",
            "advertise-client-urls",
            "listen-peer-urls",
            "initial-advertise-peer-urls",
            "listen-page-url",
            "initial-cluster-token",
            "initial-cluster-state",
            "force-new-cluster",
            "confirm-recovery");

    static final Set<String> DERIVED_KEYS = Set.of("initial-cluster", REVOCATIONS_KEY, "backup-file", "backup-member");

    /** To check them, a member opens a file or a connection. */
    private static final String KEYS_THAT_NEED_THE_HOST = "client-limits|auth-token|autopilot-secret-file|discovery-.*";

    private static final String OWN = """
            # Start this member with: akkad --config-file akkad.yml
            name: %s
            listen-client-urls: %s
            advertise-client-urls: %s
            listen-peer-urls: %s
            initial-advertise-peer-urls: %s
            initial-cluster-token: %s
            initial-cluster-state: %s

            # Reach the web console through an SSH tunnel, with a client's certificate.
            listen-page-url: %s

            """;
    private static final String DERIVED = """
            # A member without data asks these for the cluster, and joins it by itself.
            initial-cluster: %s

            # The certificates that akkadutl has revoked.
            crl-file: %s

            """;
    private static final String BACKUP = """
            # No empty cluster is founded while the backup holds one. This member's host consults it.
            backup-file: backup.yml
            backup-member: %s

            """;
    private static final String COMMON = """
            # All members share the following. Change it in settings.yml, and then run: akkadutl update
            # Any flag of akkad --help may be added as a key. Put a file that it names beside settings.yml.
            paths-relative-to-file: true
            data-dir: data
            autopilot: true
            audit-log: audit.log

            # Clients need a certificate, whose name is their user. The first user is root.
            client-transport-security:
              cert-file: server.pem
              key-file: server.key
              trusted-ca-file: ca.pem
              client-cert-auth: true
            initial-auth: true

            # Only members have a certificate of this authority. Let a firewall admit only them too.
            peer-transport-security:
              cert-file: peer.pem
              key-file: peer.key
              trusted-ca-file: peer-ca.pem
              client-cert-auth: true

            """;
    private static final String COMPACTION = """
            # Older history is discarded, or the store would fill up.
            auto-compaction-retention: 1h
            """;
    private static final String KUBERNETES = """
            # kube-apiserver compacts, except while the store is full.
            nospace-compaction-retention: 5m
            watch-progress-notify-interval: 5s
            audit-skip-prefix: /registry/leases/,/registry/masterleases/,/registry/events/
            """;

    static final String LIMITS = "limits.yml";

    /** Only a new directory gets it, because adding a setting to an older one would restart its members. */
    static final String LIMITS_SETTING = """
            # Members read this file again when it changes, so a limit on a client's rate needs no restart.
            client-limits: %s
            """.formatted(LIMITS);

    static final String NO_LIMITS = """
            # Limits on the rates of clients, one rule on each line, such as:
            # - {client: batch, calls-per-second: 200, bytes-per-second: 5MiB}
            # After a change, run akkadutl update, and install the members' folders again.
            """;

    private MemberFile() {}

    /** The first text of {@link #SHARED}. */
    static String shared(boolean isForKubernetes) {
        return COMMON + (isForKubernetes ? KUBERNETES : COMPACTION);
    }

    static String derived(Layout layout) {
        return DERIVED.formatted(layout.initialCluster(), Folders.REVOCATIONS)
                + (layout.backupHosts().isEmpty()
                        ? ""
                        : BACKUP.formatted(
                                Value.quoted(layout.backupHosts().get(0)).yaml()));
    }

    /** @param state {@code --initial-cluster-state} */
    static String own(Host host, String token, String state, String pageUrl) {
        return OWN.formatted(
                Value.quoted(host.name()).yaml(),
                host.listenUrl(host.clientPort()),
                host.url(host.clientPort()),
                host.listenUrl(host.peerPort()),
                host.url(host.peerPort()),
                Value.quoted(token).yaml(),
                state,
                pageUrl);
    }

    /** Refuses a change after which the member would not start. */
    static void requireStillValid(Draft draft, String folder) throws IOException {
        String file = folder + NAME;
        if (!draft.hasChanged(file)) {
            return;
        }
        Optional<String> flaw = flawOf(SettingsText.read(draft, file));
        Draft unchanged = new Draft(draft.path(""));
        if (flaw.isPresent()
                && (!unchanged.exists(file)
                        || flawOf(SettingsText.read(unchanged, file)).isEmpty())) {
            throw new IOException("a member would refuse the new " + draft.path(file) + ": " + flaw.get());
        }
    }

    private static Optional<String> flawOf(SettingsText settings) throws IOException {
        SettingsText checked = settings;
        for (String key : settings.keys()) {
            if (key.matches(KEYS_THAT_NEED_THE_HOST)) {
                checked = checked.with(key, null);
            }
        }
        Path copy = Files.createTempFile("akkad", ".yml");
        try {
            Files.writeString(copy, checked.text());
            ServerSettings.of(List.of("--config-file=" + copy), Map.of());
            return Optional.empty();
        } catch (StartupException e) {
            return Optional.of(e.text());
        } finally {
            Files.delete(copy);
        }
    }

    /** As a member reads it. */
    static FlagValues read(Path file, List<String> warnings) throws IOException {
        try {
            return ConfigFile.read(file, warnings);
        } catch (StartupException e) {
            throw new IOException(e.text(), e);
        }
    }
}
