package dev.akkad.it.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.LocalAkkadctl;
import dev.akkad.it.cluster.TestCluster;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The screen Usage, in a browser. */
@SharesTheMachine
@Group.Browser
final class PageUsageIT {
    private final String page = "http://127.0.0.1:" + Ports.free(1).getFirst();

    @Test
    void rootSeesWhoTakesTheRoomAndATenantOnlyItself() throws IOException {
        try (TestCluster cluster = Viewer.ROOT.start(TestCluster.create(1, "--listen-page-url=" + page));
                Browser root = new Browser(Viewer.ROOT);
                Browser shop = new Browser(Viewer.ANYONE)) {
            Stream.of(
                            "tenant add pay --prefix /pay/ --bytes 10KiB --keys 100 --force",
                            "tenant add shop --prefix /shop/ --force",
                            "put /pay/k " + "v".repeat(4500),
                            "put /pay/k " + "w".repeat(4500),
                            "lease grant 600")
                    .forEach(
                            line -> LocalAkkadctl.run(cluster.member(0).endpoint(), false, line + " --user=root:secret")
                                    .ok());
            cluster.etcdctl()
                    .runWithInput("pw\n", "user", "passwd", "shop", "--interactive=false")
                    .ok();

            root.open(page + "/#/usage").shows("1 of 100", "A compaction helps", "/shop/", "1 lease in all");
            assertThat(root.shows("Live data").texts("[aria-labelledby=folders] tbody tr"))
                    .containsExactly("/pay/14.4 KiB4.4 KiB");
            root.audit("usage");

            shop.open(page + "/#/usage").logIn("shop", "pw").shows("/shop/", "Only root may see this");
            assertThat(shop.text()).doesNotContain("pay");
        }
    }
}
