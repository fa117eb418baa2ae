package dev.akkad.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.Tier;
import dev.akkad.it.cluster.Bulk;
import dev.akkad.it.cluster.HttpPage;
import dev.akkad.it.cluster.LocalAkkadctl;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tenants and the owners of leases, through the commands of an operator and of a tenant. */
@Timeout(300)
@SharesTheMachine
@Group.Api
final class TenantsIT {
    private static final String FULL = "etcdserver: mvcc: database space exceeded";
    private static final String VALUE = "v".repeat(300_000);
    private static final String ROOT = " --user=root:secret";
    private static final String PAY = " --user=pay:pw";
    private static final String SHOP = " --user=shop:pw";

    private static Shell.Result run(TestCluster cluster, String line) {
        return LocalAkkadctl.run(cluster.member(0).endpoint(), false, line);
    }

    private static void assertRefused(Shell.Result result, String text) {
        assertThat(result.exit()).as(result.toString()).isNotZero();
        assertThat(result.stderr()).contains(text);
    }

    private static String status(TestCluster cluster, String login) {
        return run(cluster, "status" + login).stdout().replaceAll("\\s+", " ");
    }

    private static void compact(TestCluster cluster, String login) {
        String revision =
                run(cluster, "get / -w fields" + login).ok().replaceFirst("(?s).*?\"Revision\" : (\\d+).*", "$1");
        run(cluster, "compaction --physical " + revision + login).ok();
    }

    @Test
    @Tier.Check
    void withoutAuthenticationAFullPrefixIsRefusedAlone() {
        try (TestCluster cluster = TestCluster.of(1, "--quota-backend-bytes=4MiB")) {
            assertRefused(run(cluster, "tenant add events --prefix /events/ --bytes 1MiB"), "nothing compacts");
            assertRefused(run(cluster, "tenant add events --prefix /events/ --leases 5 --force"), "authentication");
            assertThat(run(cluster, "tenant add events --prefix /events/ --bytes 1MiB --force")
                            .ok())
                    .contains("Tenant events added", "can no longer be downgraded", "it has no user");
            assertThat(run(cluster, "tenant add events --prefix /events/ --bytes 1MiB")
                            .ok())
                    .contains("exists already")
                    .doesNotContain("downgraded");
            run(cluster, "tenant update events --keys 7").ok();
            assertThat(run(cluster, "tenant add events --prefix /events/").ok()).contains("exists already");
            assertRefused(run(cluster, "tenant add events --prefix /events/ --keys 8"), "the tenant exists");
            assertRefused(run(cluster, "tenant update events --bytes 4MiB"), "which has 3.0 MiB for tenants");
            IntStream.range(0, 3)
                    .forEach(_ -> run(cluster, "put /events/k " + VALUE).ok());

            assertRefused(run(cluster, "put /events/k " + VALUE), FULL);
            Shell.Result both = cluster.etcdctl()
                    .runWithInput("\nput /b v\nput /events/k " + VALUE.substring(150_000) + "\n\n\n", "txn");
            assertRefused(both, FULL);
            assertThat(run(cluster, "get /b").ok()).isEmpty();
            run(cluster, "put /other " + VALUE).ok();
            assertThat(run(cluster, "alarm list").ok()).isEmpty();
            assertThat(status(cluster, "")).contains("The tenant events is at or near", "A compaction helps");

            compact(cluster, "");
            assertThat(status(cluster, "")).startsWith("Healthy");
            run(cluster, "put /events/k " + VALUE).ok();
            assertThat(run(cluster, "tenant remove events").ok()).contains("Keys kept: 1");
            assertRefused(run(cluster, "tenant remove events"), "there is no tenant events");
        }
    }

    @Test
    void withAuthenticationATenantHasItsUserAndSeesOnlyItself() throws IOException {
        String metrics = "http://127.0.0.1:" + Ports.free(1).getFirst();
        try (TestCluster cluster = TestCluster.create(3, "--auto-compaction-retention=1h", "--bcrypt-cost=4")) {
            Path audit = cluster.directory().resolve("audit.jsonl");
            cluster.member(0).flags("--audit-log=" + audit, "--listen-metrics-urls=" + metrics);
            cluster.started().enableAuthentication();
            Eventually.holds(
                    "all members have announced their release",
                    () -> run(cluster, "tenant add shop --prefix /shop/" + ROOT).exit() == 0);
            assertThat(run(cluster, "tenant add pay --prefix /pay/ --bytes 1MiB --keys 2 --leases 1" + ROOT)
                            .ok())
                    .contains("akkadutl issue DIRECTORY pay", "akkadctl user passwd pay");
            assertRefused(run(cluster, "get /pay/ --user=pay:pw"), "authentication failed");
            cluster.etcdctl()
                    .runWithInput("pw\n", "user", "passwd", "pay", "--interactive=false")
                    .ok();
            cluster.etcdctl()
                    .runWithInput("pw\n", "user", "passwd", "shop", "--interactive=false")
                    .ok();

            reachesItsLimitsAndGoesOnReleasing(cluster);

            assertThat(run(cluster, "tenant list" + SHOP).ok())
                    .contains("/shop/")
                    .doesNotContain("pay", "claim");
            assertThat(status(cluster, SHOP)).doesNotContain("pay");
            assertThat(status(cluster, PAY)).contains("pay has 1 of 1 leases");
            assertThat(status(cluster, ROOT)).contains("pay has 1 of 1 leases");
            assertRefused(run(cluster, "tree /pay/" + SHOP), "permission denied");
            assertRefused(run(cluster, "lease owners" + PAY), "permission denied");
            assertRefused(run(cluster, "tenant update pay --keys none" + PAY), "permission denied");
            assertThat(HttpPage.get(cluster.member(0).clientUrl() + "/metrics").lines("akkad_tenant"))
                    .containsExactly("akkad_tenants 2", "akkad_tenants_near_limit 1");
            assertThat(HttpPage.get(metrics + "/metrics").lines("akkad_tenant_near_limit"))
                    .contains("akkad_tenant_near_limit{tenant=\"pay\"} 1");

            assertRefused(run(cluster, "tenant remove pay --delete-keys" + PAY), "permission denied");
            assertThat(run(cluster, "tenant remove pay --delete-keys" + ROOT).ok())
                    .contains("with its user", "Keys deleted: 1");
            assertRefused(run(cluster, "get /pay/" + PAY), "authentication failed");
            cluster.member(0).terminate(Duration.ofMinutes(1));
            assertThat(Files.readString(audit))
                    .contains("\"tenant\":\"pay\",\"action\":\"add\",\"prefix\":\"/pay/\",\"bytes-limit\":\"1048576\"")
                    .contains("\"tenant\":\"pay\",\"action\":\"remove\"");
        }
    }

    private static void reachesItsLimitsAndGoesOnReleasing(TestCluster cluster) {
        String lease = run(cluster, "lease grant 600" + PAY).ok().split(" ", -1)[1];
        assertRefused(run(cluster, "lease grant 600" + PAY), FULL);
        run(cluster, "lease grant 600" + SHOP).ok();
        run(cluster, "put /pay/1 v" + PAY).ok();
        run(cluster, "put /pay/2 v --lease " + lease + PAY).ok();
        assertRefused(run(cluster, "put /pay/3 v" + PAY), FULL);
        assertRefused(run(cluster, "put /pay/3 v" + SHOP), "permission denied");
        run(cluster, "put /pay/1 w" + PAY).ok();

        run(cluster, "tenant update pay --bytes 0" + ROOT).ok();
        assertRefused(run(cluster, "put /pay/1 x" + PAY), FULL);
        assertThat(run(cluster, "get /pay/1 --print-value-only" + PAY).ok()).isEqualTo("w");
        run(cluster, "lease keep-alive --once " + lease + PAY).ok();
        assertThat(run(cluster, "del /pay/1" + PAY).ok()).isEqualTo("1");
    }

    @Test
    void theFirstTenantWaitsForAMemberThatIsDown() {
        // Once the members' releases have passed, this is refused for its limit, and so it never adds the tenant.
        String add = "tenant add pay --prefix /pay/ --leases 5";
        try (TestCluster cluster = TestCluster.of(3, "--auto-compaction-retention=1h")) {
            Eventually.holds(
                    "all have announced their release",
                    () -> run(cluster, add).stderr().contains("authentication"));

            cluster.member(2).terminate(Duration.ofMinutes(1));
            Eventually.holds(
                    "the absence is noticed", () -> run(cluster, add).stderr().contains("a member is down"));
        }
    }

    @Test
    void aTenantThatMayTakeTheWholeQuotaRaisesNoAlarm() {
        try (TestCluster cluster = TestCluster.of(1, "--quota-backend-bytes=4MiB")) {
            run(cluster, "tenant add big --prefix /big/ --bytes 8MiB --force").ok();

            Eventually.holds(
                    "the tenant is refused",
                    () -> run(cluster, "put /big/k " + VALUE).stderr().contains(FULL));

            run(cluster, "put /other v").ok();
            assertThat(run(cluster, "alarm list").ok()).isEmpty();
        }
    }

    @Test
    void thePrefixWhoseHistoryFillsTheStoreIsNamed() {
        try (TestCluster cluster = TestCluster.of(1, "--quota-backend-bytes=4MiB")) {
            IntStream.range(0, 2)
                    .forEach(i -> run(cluster, "put /quiet/" + i + " " + VALUE).ok());
            Eventually.holds(
                    "the store is full",
                    () -> run(cluster, "put /runaway/state " + VALUE).stderr().contains(FULL));

            assertThat(status(cluster, ""))
                    .contains("/runaway/ takes 3.1 MiB: 293.0 KiB live, and 2.9 MiB of history.");
            assertThat(run(cluster, "tree --depth 1").ok()).contains("/runaway/ (300 kB, history 3.0 MB)");
            assertThat(run(cluster, "top --count 1 --interval 1ms").ok())
                    .containsPattern("HISTORY\n/runaway/ +1 +300 kB +3.0 MB\n/quiet/");
        }
    }

    @Test
    void oneCommandRevokesTheLeasesOfOneClient() {
        try (TestCluster cluster = TestCluster.of(1, "--bcrypt-cost=4", "--unsafe-no-fsync")) {
            run(cluster, "lease grant 600").ok();
            cluster.enableAuthentication();
            run(cluster, "user add leaker:pw" + ROOT).ok();
            try (Bulk leaker = new Bulk(cluster.member(0).endpoint(), "leaker", "pw")) {
                IntStream.range(0, 300).forEach(_ -> leaker.grant(600));
            }
            String lease = run(cluster, "lease grant 600 --user=leaker:pw").ok().split(" ", -1)[1];
            run(cluster, "put k v --lease " + lease + ROOT).ok();
            assertThat(run(cluster, "lease owners" + ROOT).ok())
                    .containsPattern("(?s)leaker \\W+301.*127.0.0.1 \\W+1 ");

            assertThat(run(cluster, "lease revoke --owner leaker" + ROOT).ok())
                    .contains("leases of leaker: 301; keys attached to them: 1", "add --yes");
            assertThat(run(cluster, "get k" + ROOT).ok()).isNotEmpty();
            run(cluster, "lease revoke --owner leaker --yes" + ROOT).ok();
            assertThat(run(cluster, "get k" + ROOT).ok()).isEmpty();
            assertThat(run(cluster, "lease list" + ROOT).ok()).startsWith("found 1 leases");
            assertRefused(run(cluster, "lease revoke --owner leaker --yes" + ROOT), "holds no lease");
        }
    }
}
