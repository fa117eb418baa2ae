package dev.akkad.it.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs the manual from {@code akkadutl init} through a year to a recovery, with the package, hosts in namespaces, and
 * MinIO. Every block must succeed.
 */
@Timeout(1200)
@SharesTheMachine
@Group.Production
final class ProductionIT {
    private static final List<String> ISOLATED =
            List.of("unshare", "--net", "--mount", "--pid", "--mount-proc", "--kill-child");
    private static final Duration LIMIT = Duration.ofMinutes(6);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @ParameterizedTest
    @EnumSource(names = {"DAY", "YEAR"})
    void theCommandsOfTheManualWork(Walk walk) {
        try (BashSession session = enterTheSite()) {
            walk.steps().forEach(step -> run(session, step));
        }
    }

    @Test
    void anInstallationOfRelease020HasTheSameYear() {
        try (BashSession session = enterTheSite()) {
            Stream.of(
                            ". \"$WALKS/released-hosts.sh\" && . prod/admin/env && await serves 3",
                            "echo 'max-txn-ops: 200' >>10.0.0.3/etc/akkad/akkad.yml && akkadutl renew prod",
                            "echo 'quota-backend-bytes: 8GiB' >>prod/settings.yml && akkadutl update prod",
                            "install_on 1 2 3 >said && [ \"$(grep -c 'restart is due' said)\" = 3 ]",
                            "grep 'kept the edits.*: max-txn-ops$' said && ! grep 'and started' said",
                            "for i in 1 2 3; do ssh 10.0.0.$i systemctl restart akkad; done; app_writes",
                            "akkadutl add-member prod n4=127.0.0.1:12379 && install_on 4 1 2 3 >said && await serves 4",
                            "! grep 'restart akkad$' said",
                            "akkadctl member remove n1 && lose 1 && akkadutl retire-member prod n1",
                            "akkadutl revoke prod clients/app && install_on 2 3 4 && . prod/admin/env",
                            "await serves 3 && ! app_writes && await has_last_write && await backs_up 2",
                            "lose 2 3 4 && akkadutl update prod --backup-hosts n4 && install_on 4",
                            "ssh 10.0.0.4 akkadutl recover --config-file /etc/akkad/akkad.yml"
                                    + " --identity \"$PWD/prod/backup.key\"",
                            "await has_backup 2000000000 && await backup_has_reported && ! app_writes",
                            "\"$ETCDCTL\" get app/last --print-value-only | grep -x 1")
                    .forEach(script -> run(session, new Guide.Step(0, script, List.of())));
        }
    }

    private BashSession enterTheSite() {
        Shell.Result probe = Shell.run(
                LIMIT,
                Map.of(),
                Stream.concat(ISOLATED.stream(), Stream.of("true")).toList());
        assumeTrue(probe.exit() == 0, "this test needs root, to make namespaces: " + probe.stderr());
        new PackageRoot(directory.resolve("package")).install(Program.CHECKOUT.resolve("target/akkad.deb"));
        Map<String, String> tools = Map.of(
                "WALKS",
                Program.CHECKOUT.resolve("src/test/resources/walks").toString(),
                "MINIO",
                Judges.minio().toString(),
                "OPENSSL",
                Judges.openssl().toString(),
                "ETCDCTL",
                Judges.etcdctl().toString(),
                "CURL",
                Judges.curl().toString(),
                "SITE",
                Program.CHECKOUT
                        .resolve("src/test/resources/released-sites/f81ed710.tar.gz")
                        .toString(),
                "JAVA_HOME",
                System.getProperty("java.home"));

        BashSession session = new BashSession(directory, tools, ISOLATED);
        try {
            run(session, new Guide.Step(0, ". \"$WALKS/production.sh\"", List.of()));
        } catch (AssertionError e) {
            session.close();
            throw e;
        }
        return session;
    }

    private static void run(BashSession session, Guide.Step step) {
        BashSession.Output output = session.run(step.script(), LIMIT);
        assertThat(output.status()).as("%s%n%s", step, output).isZero();
        assertThat(step.expected().isEmpty() || Guide.matches(step.expected(), output.stdout()))
                .as("%s%n%s", step, output)
                .isTrue();
    }
}
