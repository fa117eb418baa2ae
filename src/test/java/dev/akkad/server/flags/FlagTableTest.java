package dev.akkad.server.flags;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.server.config.ServerSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every etcd flag against the table of how a drop-in replacement must treat it. */
class FlagTableTest {
    private static final Map<String, Set<Flag.Support>> ALLOWED = Map.of(
            "M", EnumSet.of(Flag.Support.HONOURED),
            "A", EnumSet.of(Flag.Support.HONOURED),
            "I", EnumSet.of(Flag.Support.HONOURED, Flag.Support.IGNORED),
            "S", EnumSet.of(Flag.Support.FORGOTTEN));

    /** Where akkad's default is the safer one. */
    private static final Map<String, String> OWN_DEFAULTS = Map.of("corrupt-check-time", "5m");

    /** Our own flags, and forms of etcd's that the table leaves out. */
    private static final Set<String> BESIDES = Set.of(
            "config-file",
            "audit-level",
            "audit-log",
            "audit-skip-prefix",
            "client-limits",
            "autopilot",
            "autopilot-grace-period",
            "autopilot-secret-file",
            "compaction-hold-timeout",
            "crl-file",
            "enforce-heap-limit",
            "fast-failover",
            "wait-for-leader",
            "apply-ahead-of-disk",
            "commit-at-followers",
            "paths-relative-to-file",
            "initial-auth",
            "backup-file",
            "backup-member",
            "witness-file",
            "confirm-recovery",
            "bump-revision",
            "front",
            "front-serves",
            "keep-log",
            "leader-priority",
            "nospace-compaction-retention",
            "replica",
            "version",
            "client-cert-allowed-cn",
            "lab",
            "listen-lab-url",
            "listen-page-url",
            "discovery-insecure-skip-tls-verify",
            "discovery-cert",
            "discovery-key",
            "discovery-cacert",
            "discovery-user",
            "discovery-password",
            "experimental-set-member-localaddr",
            "experimental-warning-unary-request-duration-threshold",
            "proxy-failure-wait",
            "proxy-refresh-interval",
            "proxy-dial-timeout",
            "proxy-write-timeout",
            "proxy-read-timeout");

    /** One line of the table. */
    record Row(String name, String fallback, String kind) {
        @Override
        public String toString() {
            return kind + " --" + name;
        }
    }

    static List<Row> rows() {
        try (var in = FlagTableTest.class.getResourceAsStream("/server/flags.txt")) {
            assertThat(in).isNotNull();
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split("\\|", -1))
                    .map(parts -> new Row(parts[0].strip(), parts[1].strip(), parts[2].strip()))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Stream<Row> rowsOf(String kind) {
        return rows().stream().filter(row -> row.kind().equals(kind));
    }

    static Stream<Row> ignored() {
        return rows().stream()
                .filter(row -> Flags.named(row.name()).support() == Flag.Support.IGNORED)
                .filter(row -> Flags.named(row.name()).kind() != FlagKind.URLS);
    }

    @ParameterizedTest
    @MethodSource("rows")
    void eachFlagIsTreatedAsTheTableSays(Row row) {
        Flag flag = Flags.find(row.name()).orElse(null);

        assertThat(flag).as("known").isNotNull();
        assertThat(ALLOWED.get(row.kind())).contains(flag.support());
    }

    @ParameterizedTest
    @MethodSource("rows")
    void defaultsAreEtcds(Row row) {
        if (!row.fallback().isEmpty()) {
            Flag flag = Flags.named(row.name());
            assertThat(flag.fallback()).isEqualTo(OWN_DEFAULTS.getOrDefault(flag.name(), row.fallback()));
        }
    }

    @Test
    void nothingElseIsAccepted() {
        Set<String> known = new TreeSet<>(Flags.bySpellings().keySet());
        rows().forEach(row -> known.remove(row.name()));

        assertThat(known).isEqualTo(new TreeSet<>(BESIDES));
    }

    @ParameterizedTest
    @MethodSource("ignored")
    void flagsWithoutEffectAreAcceptedWithAWarning(Row row) {
        ServerSettings settings = ServerSettings.of(List.of(argument(Flags.named(row.name()))), Map.of());

        assertThat(settings.warnings())
                .anyMatch(warning -> warning.matches(
                        "--" + Flags.named(row.name()).name() + " is (accepted and has no effect|deprecated .*)"));
    }

    @Test
    void theFlagsOfEtcd2AreAcceptedSilently() {
        List<String> arguments =
                rowsOf("S").map(row -> "--" + row.name() + "=true").toList();

        assertThat(ServerSettings.of(arguments, Map.of()).warnings()).isEmpty();
    }

    /** With a value that is not the default. */
    private static String argument(Flag flag) {
        String value = switch (flag.kind()) {
            case BOOL -> String.valueOf(!FlagKind.parseBool(flag.fallback()));
            case INT, UINT -> "7";

            case DURATION -> "77s";
            case URLS -> "http://127.0.0.1:7777";
            case TEXT -> "text";
            case CLUSTER_STATE -> "existing";
        };
        return "--" + flag.name() + "=" + value;
    }
}
