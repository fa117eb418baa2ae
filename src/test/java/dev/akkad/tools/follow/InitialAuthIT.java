package dev.akkad.tools.follow;

import static dev.akkad.it.cluster.Program.AKKAD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Pki;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.tools.backup.Subject;
import dev.akkad.tools.backup.Tools;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Data without authentication arrive in a cluster that has {@code --initial-auth}. */
@Group.CutOver
@SharesTheMachine
@Timeout(value = 5, unit = TimeUnit.MINUTES)
final class InitialAuthIT {
    private static final String DENIED = "permission denied";

    @TempDir
    private Path directory;

    private final List<String> urls = new ArrayList<>();
    private Pki authority;

    @BeforeEach
    void makeAuthority() {
        authority = new Pki(directory, "ca");
    }

    /** The plain URL stays, for the test's own probes. */
    private TestCluster secured(TestCluster cluster) {
        Pki.Pair own = authority.issue("member");
        for (ClusterMember member : cluster.members()) {
            String url = "https://127.0.0.1:" + Ports.free(1).get(0);
            urls.add(url);
            member.flags(
                    "--listen-client-urls=" + member.clientUrl() + "," + url,
                    "--cert-file=" + own.certificate(),
                    "--key-file=" + own.key(),
                    "--trusted-ca-file=" + authority.certificate(),
                    "--client-cert-auth",
                    "--initial-auth");
        }
        return cluster;
    }

    private Move move(Program from, int size) {
        Move move = new Move(TestCluster.create(from, size), AKKAD, secured(TestCluster.create(size)));
        move.source.put("app/password", "secret");
        return move;
    }

    private String certificateOf(String user, String prefix) {
        Pki.Pair pair = authority.issue(user);
        return List.of("cacert=" + authority.certificate(), "cert=" + pair.certificate(), "key=" + pair.key()).stream()
                .map(flag -> " --" + prefix + flag)
                .collect(Collectors.joining());
    }

    private Shell.Result as(String user, String command) {
        String line = command + certificateOf(user, "") + " --command-timeout=60s --dial-timeout=60s";
        return Tools.akkadctl(String.join(",", urls), (Object[]) line.split(" "));
    }

    private void awaitVerdict(String title) {
        Eventually.holds(
                title, Subject.LIMIT, () -> as("root", "status").stdout().contains(title));
    }

    @Test
    void restoredDataHaveAuthenticationFromTheirFirstAnswer() {
        Move move = move(AKKAD, 3);
        move.restore(Move.snapshot(move.source));
        TestCluster cluster = move.target.cluster();
        cluster.members().forEach(member -> member.flags("--front-serves"));
        cluster.launch(0);
        cluster.launch(1);

        assertThat(as("app", "get app/password --consistency=s").stderr()).contains(DENIED);
        assertThat(as("root", "get app/password").ok()).contains("secret");

        as("root", "auth disable").ok();
        cluster.start(2);
        cluster.member(2).awaitReady();
        assertThat(as("app", "get app/password").ok())
                .as("a late member does not undo that")
                .contains("secret");
        awaitVerdict("Healthy");
    }

    @Test
    void aRunningClusterStaysOpenAndIsNotHealthyUntilSomebodyDecides() {
        TestCluster cluster = TestCluster.of(1);
        secured(cluster).member(0).kill();
        cluster.startAll();

        as("app", "put k v").ok();
        assertThat(as("root", "status").stdout()).contains("No authentication", "akkadctl auth enable");
        assertThat(as("app", "auth disable").stderr()).contains(DENIED);

        as("root", "auth disable").ok();
        awaitVerdict("Healthy");
        cluster.member(0).kill();
        cluster.startAll();
        awaitVerdict("Healthy");
    }

    @Test
    void aPromotionNamesTheMissingUsersAndThenTurnsAuthenticationOn() {
        move(AKKAD, 1).seeded();
        as("app", "get app/password --consistency=s").ok();

        assertThat(as("root", "standby promote --force").stderr()).contains("these clients have no user: app\n");
        assertThat(as("root", "standby status").ok()).startsWith("STANDBY");

        Shell.Result promotion = as("root", "standby promote --force --ignore-missing-users");
        assertThat(promotion.ok()).startsWith("SERVING");
        assertThat(promotion.stderr()).contains("admits only these users: root\n");
        assertThat(as("app", "get app/password").stderr()).contains(DENIED);
        awaitVerdict("Healthy");
    }

    @ParameterizedTest
    @EnumSource(Program.class)
    void aCutOverWaitsForTheUsersAndThenTurnsAuthenticationOn(Program from) {
        Move move = move(from, 1).seeded();
        Object[] cutOver = ("follow " + urls.get(0) + " --cut-over --no-wait --max-lag=2s --hold-timeout=15s"
                        + certificateOf("root", "dest-"))
                .split(" ");

        assertThat(move.source.akkadctl(cutOver).stderr()).contains("no client except root has a user");
        assertThat(Move.takesWrites(move.source)).isTrue();

        for (String line : List.of(
                "user add app --no-password",
                "role add app",
                "role grant-permission app readwrite app/ --prefix",
                "user grant-role app app")) {
            move.source.akkadctl((Object[]) line.split(" ")).ok();
        }
        Object[] asApp = ("follow " + urls.get(0) + " --cut-over" + certificateOf("app", "dest-")).split(" ");
        assertThat(move.source.akkadctl(asApp).stderr()).contains("would then refuse this command's user \"app\"");
        assertThat(move.source.akkadctl(cutOver).ok()).contains("the target serves", "hashes are equal");
        assertThat(as("app", "get app/password").ok()).contains("secret");
        assertThat(as("stranger", "get app/password").stderr()).contains(DENIED);
    }
}
