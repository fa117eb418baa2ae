package dev.akkad.it.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Judges;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;

/** Other teams on the same cluster, which must not stop the applications. */
final class Neighbours {
    private static final long LIMIT_BYTES = 1 << 20;
    private static final int VALUE_BYTES = 100_000;

    private final Site site;
    private final Traffic traffic;

    Neighbours(Site site, Traffic traffic) {
        this.site = site;
        this.traffic = traffic;
    }

    /** The applications' prefix is a tenant too, so that each of their writes passes the admission of tenants. */
    static void moveIn(Site site) {
        site.insist("akkadctl tenant add app --prefix app/ --no-user --keys 100000");
        site.insist("akkadctl tenant add noisy --prefix noisy/ --no-user --bytes " + LIMIT_BYTES);
        site.run("etcdctl user add bulky:secret; etcdctl user grant-role bulky app")
                .ok();
    }

    /** A tenant is refused alone and near its limit, and has all its room again after a delete and a compaction. */
    void fillTenant(Faults.Draw draw) {
        // Its keys differ, so that no compaction frees what it has written.
        String put = "head -c %d /dev/zero | etcdctl put noisy/$RANDOM$RANDOM".formatted(VALUE_BYTES);
        site.violations()
                .await(
                        () -> "the tenant is refused",
                        () -> site.run(put).stderr().contains("database space exceeded"));
        draw.meanwhile().run();
        traffic.awaitEach("writes", "reads", "watches", "locks");
        assertThat(site.insist("etcdctl alarm list")).isEmpty();
        long boundBytes = LIMIT_BYTES + LIMIT_BYTES / 16 + (site.members().size() - 1L) * VALUE_BYTES;
        for (String url : site.urls()) {
            assertThat(usedBytes(url)).as("the tenant at %s", url).isBetween(LIMIT_BYTES - 2 * VALUE_BYTES, boundBytes);
        }

        site.insist("etcdctl del --prefix noisy/; " + Procedures.COMPACT);
        for (String url : site.urls()) {
            site.violations().await(() -> "the tenant is empty at " + url, () -> usedBytes(url) == 0);
        }
    }

    private long usedBytes(String url) {
        String list = site.insist("ETCDCTL_ENDPOINTS=%s akkadctl tenant list noisy -w json".formatted(url));
        return list.contains("\"used\":{}") ? 0 : Operator.number(list, "\"used\":\\{\"bytes\":(\\d+)");
    }

    /** Another incident excuses a failure, but the member must live. */
    void moveLargeValues(Faults.Draw draw, boolean isAlone) {
        Shell.Result result = site.run("url=%s curl='%s'; . '%s'"
                .formatted(
                        site.url(draw.victim()),
                        Judges.curl(),
                        Program.CHECKOUT.resolve("src/test/resources/site/large-values.sh")));
        Violations.log("  large values: exit %d, %s".formatted(result.exit(), result.stdout() + result.stderr()));
        if (isAlone) {
            result.ok();
        }
    }
}
