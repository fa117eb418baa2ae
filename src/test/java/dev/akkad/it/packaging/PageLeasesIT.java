package dev.akkad.it.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Bulk;
import dev.akkad.it.cluster.TestCluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The screen Leases on every member of a cluster, in a browser. */
@SharesTheMachine
@Group.Browser
final class PageLeasesIT {
    private static final String IDS = "[aria-labelledby=leases] tbody th";

    private final List<Integer> ports = Ports.free(3);

    private String page(int index) {
        return "http://127.0.0.1:" + ports.get(index);
    }

    @ParameterizedTest
    @EnumSource
    void everyMemberOrdersLeasesByTimeLeftAndListsAllLocks(Viewer viewer) throws IOException {
        try (TestCluster cluster = TestCluster.create(3, "--unsafe-no-fsync");
                Browser browser = new Browser(viewer)) {
            IntStream.range(0, 3).forEach(i -> cluster.member(i).flags("--listen-page-url=" + page(i)));
            List<String> soonestFirst = grant(viewer.start(cluster), viewer);

            for (int i = 0; i < 3; i++) {
                browser.open(page(i) + "/#/leases").shows("124 leases");
                lists(browser, soonestFirst.subList(0, 50));
                assertThat(browser.texts("[aria-label=Locks] tbody tr"))
                        .singleElement()
                        .asString()
                        .startsWith("deploy" + soonestFirst.get(61))
                        .contains("1 waiting");
                assertThat(browser.texts("[aria-label=Elections] a")).containsExactly("host-7");
                lists(browser.press("n"), soonestFirst.subList(50, 100));
            }
            browser.audit("leases-many");

            lists(browser.press("/").type("deploy").press("Enter"), soonestFirst.subList(60, 62));
            lists(browser.open(page(2) + "/#/leases?search=" + soonestFirst.get(123)), soonestFirst.subList(123, 124));
            browser.open(page(2) + "/#/leases?search=nothing").shows("No lease matches");

            cluster.member(0).close();
            cluster.member(1).close();
            browser.open(page(2) + "/#/leases").shows("124 leases by ID", "unknown", "1 waiting");
        }
    }

    private static void lists(Browser browser, List<String> ids) {
        Eventually.holds("the page lists " + ids, () -> browser.texts(IDS).equals(ids));
    }

    /** The later a lease is granted, the sooner it expires. Locks and elections are on the second page either way. */
    private static List<String> grant(TestCluster cluster, Viewer viewer) {
        try (Bulk bulk = viewer.connect(cluster.member(0).endpoint())) {
            List<Long> ids = new ArrayList<>();
            for (long hours = 124; hours > 0; hours--) {
                ids.add(0, bulk.grant(hours * 3600));
            }
            enqueue(bulk, "deploy/", ids.get(61), "");
            enqueue(bulk, "deploy/", ids.get(60), "");
            enqueue(bulk, "scheduler/", ids.get(62), "host-7");
            return ids.stream().map(Long::toHexString).toList();
        }
    }

    private static void enqueue(Bulk bulk, String prefix, long lease, String value) {
        bulk.put(prefix + Long.toHexString(lease), ByteString.copyFromUtf8(value), lease);
        bulk.await();
    }
}
