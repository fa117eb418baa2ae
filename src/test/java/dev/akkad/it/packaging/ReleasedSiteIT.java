package dev.akkad.it.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.tools.cli.utl.UtlTree;
import dev.akkad.tools.parser.Command;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What {@code akkadutl init} of a release has written must keep working: the folders of members that were killed and
 * have their data there, and their encrypted backup or their witness. The samples' keys protect nothing else. Their
 * authorities and the members' certificates last until 2036.
 */
@Timeout(900)
@SharesTheMachine
@Group.Upgrade
final class ReleasedSiteIT {
    private static final List<String> ISOLATED = List.of("unshare", "--map-root-user", "--net");
    private static final Duration LIMIT = Duration.ofMinutes(4);
    private static final List<Integer> CLIENT_PORTS = List.of(2379, 22379, 32379);

    private final List<String> scripts = new ArrayList<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private BashSession session;

    @BeforeEach
    void enterANetworkOfOurOwn() {
        Map<String, String> environment = new HashMap<>(Program.AKKAD.environment());
        environment.put("CHECKOUT", Program.CHECKOUT.toString());
        environment.put("RELEASED", Release.SIXTH.home().toString());
        environment.put("ETCDCTL", Judges.etcdctl().toString());
        environment.put("OPENSSL", Judges.openssl().toString());
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        Shell.Result probe = Shell.run(
                LIMIT,
                Map.of(),
                Stream.concat(ISOLATED.stream(), Stream.of("true")).toList());
        assumeTrue(probe.exit() == 0, "this machine allows no network namespaces: " + probe.stderr());
        session = new BashSession(directory, environment, ISOLATED);
        run(". \"$CHECKOUT/src/test/resources/walks/released-site.sh\"");
    }

    @AfterEach
    void endTheSession() {
        if (session != null) {
            session.close();
        }
    }

    @ParameterizedTest
    @CsvSource({"f81ed710, 2205b0caf1819335", "a29b3f5e, cde44a14ee3fbe4f"})
    void itStartsUnchangedIsMaintainedAndIsRecovered(String sample, String history) {
        run("unpack " + sample + " running && start n1 n2 n3 && await serves 3");
        CLIENT_PORTS.forEach(port -> hasTheReleasedData(port, history));
        String released = run("keys");

        theClientWritesOnlyUnderItsPrefix();
        theBackupGoesOn();
        theDirectoryIsMaintained();
        String later = run("keys");

        run("kill_started && rm -r prod/*/data");
        assertThat(recoveredKeys()).as("from the backup that went on").isEqualTo(later);
        run("kill_started && unpack " + sample + " untouched && rm -r prod/*/data");
        assertThat(recoveredKeys()).as("from the backup as it was released").isEqualTo(released);
    }

    /** The last release wrote these files, and nothing changes them until all members run this one. */
    @Test
    void itIsUpgradedUnderWritesWithItsFilesUnchangedAndGoesBack() {
        run("unpack a29b3f5e running && released renew_if_due");
        String files = run("fingerprints");
        run("released start n1 n2 n3 && await serves 3 && released start_backup && start_writer");

        run("restart_in_turn && kill_last && start_backup");

        assertThat(run("fingerprints")).isEqualTo(files);
        assertThat(run("running_jars")).isEqualTo(run("realpath \"$CHECKOUT/target\""));
        assertThat(run("! as app etcdctl put k1 1 2>&1")).endsWith("etcdserver: permission denied");

        run("akkadutl update prod && restart_in_turn");
        run("akkadutl issue prod root && akkadutl revoke prod clients/root && await refuses 2379 root n1 && : >n1.log");
        run("released restart_in_turn && kill_last && released start_backup && stop_writer");

        assertThat(run("running_jars")).isEqualTo(run("realpath \"$RELEASED/target\""));
        run("refuses 2379 root n1");
        String[] written = run("cat written").split("\n", -1);
        assertThat(CLIENT_PORTS)
                .allSatisfy(port -> assertThat(run("at %d etcdctl get --prefix app/ --keys-only".formatted(port))
                                .lines())
                        .contains(written));
        String keys = run("keys");
        run("await has_backup $(etcdctl get k -w fields | awk '/^\"Revision/ { print $3 }')");
        run("kill_started && rm -r prod/*/data");
        assertThat(recoveredKeys())
                .as("from the backup that both releases wrote")
                .isEqualTo(keys);
    }

    /** n2 took over when n1 was killed, wrote the key {@code alone}, and was killed too. */
    @Test
    void theStaleMemberOfAReleasedPairWaitsForTheSurvivor() {
        run("unpack a29b3f5e-pair running && start n1 && await grep -q 'waiting: CLAIM_LOST' n1.log");
        run("! ETCDCTL_COMMAND_TIMEOUT=5s at 2379 akkadctl put stale 1");

        run("start n2 && await serves 2");

        assertThat(List.of(2379, 22379))
                .allSatisfy(port -> assertThat(run("at %d etcdctl get --prefix '' --keys-only".formatted(port))
                                .split("\\s+", -1))
                        .containsExactly("alone", "both"));
    }

    private void hasTheReleasedData(int port, String history) {
        assertThat(run("at %d akkadctl autopilot status".formatted(port))).endsWith("history " + history);
        assertThat(run("at %d etcdctl get --prefix '' -w fields".formatted(port))
                        .lines())
                .contains("\"Revision\" : 54", "\"Count\" : 41");
        assertThat(run("at %d etcdctl endpoint hashkv".formatted(port))).contains(", 3196077294");
    }

    private void theClientWritesOnlyUnderItsPrefix() {
        run("renew_if_due");

        assertThat(run("as app etcdctl put app/later 1")).isEqualTo("OK");
        assertThat(List.of("app", "app0", "k1"))
                .allSatisfy(key -> assertThat(run("! as app etcdctl put " + key + " 1 2>&1"))
                        .endsWith("etcdserver: permission denied"));
    }

    private void theBackupGoesOn() {
        run("start_backup && await has_backup 55");

        assertThat(run("akkadutl backup list prod/admin/backup.yml").lines())
                .singleElement()
                .asString()
                .startsWith("generation 1: ");
    }

    private void theDirectoryIsMaintained() {
        run("akkadutl issue prod root");
        assertThat(run("as root etcdctl put issued 1")).isEqualTo("OK");

        run("cp -r prod/n2 n2.before && akkadutl renew prod && ! cmp n2.before/server.pem prod/n2/server.pem");
        run("await presents 22379 prod/n2/server.pem && await presents 22380 prod/n2/peer.pem");
        assertThat(run("as app etcdctl put app/renewed 1")).isEqualTo("OK");

        run("akkadutl add-member prod n4=127.0.0.1:12379 && start n4 && await serves 4");
        assertThat(run("at 12379 keys")).isEqualTo(run("keys"));

        run("akkadutl update prod && akkadutl rekey prod clients/app && akkadutl certificates prod");
        run("akkadutl revoke prod clients/root && await refuses 12379 root n4");
        run("akkadctl member remove n4 && kill_last && akkadutl retire-member prod n4 && await serves 3");
        assertThat(run("as app etcdctl get app/renewed --print-value-only")).isEqualTo("1");

        run("await has_backup 57 | grep '^generation 1: '");
        assertThat(commandsForADirectory())
                .as("every command for a directory of akkadutl init is tried on this one")
                .isNotEmpty()
                .allMatch(name -> scripts.stream().anyMatch(script -> script.contains("akkadutl " + name + " prod")));
    }

    private static List<String> commandsForADirectory() {
        return UtlTree.of("akkadutl").children().stream()
                .flatMap(ReleasedSiteIT::commandsForADirectory)
                .filter(name -> !name.equals("init"))
                .toList();
    }

    private static Stream<String> commandsForADirectory(Command<?> command) {
        return command.synopsis().startsWith("<directory>")
                ? Stream.of(command.name())
                : command.children().stream()
                        .flatMap(ReleasedSiteIT::commandsForADirectory)
                        .map(name -> command.name() + " " + name);
    }

    private String recoveredKeys() {
        run("akkadutl recover --config-file prod/n1/akkad.yml --identity prod/backup.key");
        run("start n1 && await at 2379 serves 1");
        return run("at 2379 keys");
    }

    private String run(String script) {
        scripts.add(script);
        BashSession.Output output = session.run(script, LIMIT);
        assertThat(output.status()).as("%s%n%s", script, output).isZero();
        return output.stdout().strip();
    }
}
