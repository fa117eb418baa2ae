package dev.akkad.it.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.HttpPage;
import dev.akkad.it.cluster.Labs;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.tools.backup.Subject;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Every screen with authentication on, on a follower, which must ask the leader on root's behalf. */
@SharesTheMachine
@Group.Browser
final class PageRootIT {
    private static final String OBJECT = """
            {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"web",
             "managedFields":[{"manager":"scaler-%1$d","operation":"Update"}]},"spec":{"replicas":%1$d}}""";

    @Test
    void everyScreenShowsWhatItDoesWithoutAuthentication() throws IOException {
        List<Integer> ports = Ports.free(3);
        try (Labs labs = Labs.create(3, "--unsafe-no-fsync", "--bcrypt-cost=4");
                Browser browser = new Browser(Viewer.ROOT)) {
            TestCluster cluster = labs.cluster();
            IntStream.range(0, 3)
                    .forEach(i -> cluster.member(i).flags("--listen-page-url=http://127.0.0.1:" + ports.get(i)));
            int follower = cluster.started().follower();
            fill(cluster);
            cluster.enableAuthentication();
            String page = "http://127.0.0.1:" + ports.get(follower);
            Eventually.holds("the page listens", () -> catchThrowable(() -> HttpPage.get(page)) == null);
            try (Etcdctl.Running watch = cluster.etcdctl(follower).start("watch", "web")) {
                browser.open(page).shows("Healthy", "3 of 3", "Request latency, p99");

                browser.open(page + "/#/leases").shows("1 lease", "deploy");
                assertThat(browser.text()).doesNotContain("unknown");
                browser.open(page + "/#/watches").shows("root at 127.0.0.1:", "web");
                browser.open(page + "/#/clients").shows("root");
                browser.open(page + "/#/raft").shows(cluster.name(0));
                browser.open(page + "/#/keys?key=web").shows("replicas", "managedFields changed too");
                assertThat(browser.texts(".diff").get(0)).contains("replicas").doesNotContain("scaler");
                browser.open(page + "/#/lab").shows("Inject a fault into").click("Delay the journal");
                browser.shows("Each write of the journal is delayed")
                        .click("End")
                        .shows("None.");
                assertThat(watch.isAlive()).isTrue();
            }
        }
    }

    private static void fill(TestCluster cluster) {
        try (Subject subject = new Subject(cluster)) {
            long lease = subject.grant(3600);
            subject.put("deploy/" + Long.toHexString(lease), "", lease);
            subject.put("web", OBJECT.formatted(2));
            subject.put("web", OBJECT.formatted(3));
        }
    }
}
