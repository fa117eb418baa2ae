package dev.akkad.it.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.ByteString;
import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Bulk;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.HttpPage;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.TestCluster;
import java.io.IOException;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A panel of the console shows the present or its age, and names things so that they can be found again. */
@SharesTheMachine
@Group.Browser
final class PagePresentIT {
    private final String page = "http://127.0.0.1:" + Ports.free(1).get(0);
    private final TestCluster cluster = TestCluster.of(
            Program.AKKAD,
            1,
            "--listen-page-url=" + page,
            "--quota-backend-bytes=8000000",
            "--unsafe-no-fsync",
            "--bcrypt-cost=4");
    private final ClusterMember member = cluster.member(0);
    private final Bulk bulk = new Bulk(member.endpoint());
    private Browser browser;

    @BeforeEach
    void start() throws IOException {
        browser = new Browser();
        Eventually.holds("the page listens", () -> catchThrowable(() -> HttpPage.get(page)) == null);
    }

    @AfterEach
    void stop() {
        try (cluster;
                bulk) {
            browser.close();
        }
    }

    private long put(String key, String value) {
        bulk.put(key, ByteString.copyFromUtf8(value));
        return bulk.await();
    }

    private void run(String command) {
        cluster.etcdctl().run(command.split(" ", -1)).ok();
    }

    private long overwrite(String key, int times) {
        IntStream.range(0, times).forEach(i -> put(key, "x".repeat(500_000)));
        return put(key, "");
    }

    @Test
    void theLargestFoldersFollowTheStore() throws IOException {
        overwrite("first/key", 13);
        browser.open(page).shows("Nearly full", "Largest folders\n\nfirst/ 6.2 MiB");
        long revision = overwrite("second/key", 1);

        browser.shows("first/ 6.2 MiB", "second/ 488.3 KiB");
        bulk.compact(revision);
        Eventually.holds("the room is free", () -> member.metric("etcd_mvcc_db_total_size_in_use_in_bytes") < 100_000);
        overwrite("third/key", 13);

        assertThat(browser.shows("third/ 6.2 MiB").audit("verdict-largest").text())
                .doesNotContain("first/ 6.2");
    }

    @Test
    void anOpenKeyFollowsItsChangesAndAnEventKeepsTheWatch() throws IOException {
        put("app/config", "old value");
        browser.open(page + "/#/keys/app%2F?key=app%2Fconfig").shows("old value");
        put("app/config", "new value");
        browser.shows("- old value", "+ new value", "version 2", "The store is at revision 3 now")
                .audit("keys-outdated");

        browser.click("Watch").shows("None yet.", "1 row at revision 3");
        bulk.delete("app/config", "");
        put("app/deep/key", "deep value");
        browser.shows("Deleted at revision 4", "deep/\n1 key", "app/deep/key");
        browser.evaluate("document.querySelector('[aria-label=Events] a').click()");
        browser.shows("deep value");
        put("app/later", "v");

        assertThat(browser.shows("app/later").audit("keys-watched").text()).doesNotContain("As of");
    }

    @Test
    void panelsFollowARefreshAndARestartAndStartAfreshForAnotherCluster() {
        put("app/a", "v");
        browser.open(page + "/#/keys/app%2F").click("Total size").shows("in 1 key.");
        put("app/b", "v");
        browser.shows("As of").click("Refresh").shows("in 2 keys.", "2 rows");
        browser.click("Watch").shows("None yet.").mark();

        member.close();
        browser.shows("No connection");
        cluster.startAll();
        browser.shows("may have missed changes");
        run("put app/c v");
        browser.shows("app/c", "3 rows");
        assertThat(browser.isMarked()).isTrue();

        member.close();
        FileTree.delete(member.dataDirectory());
        cluster.startAll();
        browser.awaitReload().shows("No keys.");
        assertThat(browser.text()).doesNotContain("app/c", "missed");
    }

    @Test
    void aFolderWhoseWatchIsRefusedShowsItsAge() {
        put("app/a", "v");
        run("user add guest:open");
        run("role add part");
        run("role grant-permission part read app/a app/c");
        run("user grant-role guest part");
        cluster.enableAuthentication();
        browser.open(page + "/#/keys/app%2F").logIn("guest", "open").shows("1 row");
        browser.click("Watch").shows("To watch a folder");

        run("--user=root:secret put app/b v");

        browser.shows("To watch a folder", "The store is at revision 3 now");
    }

    @Test
    void textsAndNamesOfAnyLengthStayUsable() throws IOException {
        put("text", "語".repeat(100_000));
        byte[] noise = new byte[300];
        new Random(1).nextBytes(noise);
        bulk.put("noise", ByteString.copyFrom(noise));
        bulk.await();
        assertThat(browser.open(page + "/#/keys?key=text").shows("語語語").text()).doesNotContain("\\x");
        browser.open(page + "/#/keys?key=noise").shows("300 bytes", "73 d5 1a bb");

        browser.click("Watch").shows("None yet.");
        String name = "n".repeat(5000) + "-end";
        put(name, "its value");
        browser.shows("9 bytes at 4").evaluate("document.querySelector('[aria-label=Events] a').click()");

        browser.shows("its value", "3 rows").audit("keys-long-name");
        assertThat(browser.texts("#key")).containsExactly(name);
        assertThat(browser.texts(".rows .key"))
                .allMatch(shown -> shown.length() <= 120)
                .anyMatch(shown -> shown.endsWith("-end"));
    }

    @Test
    void searchesFindWhatWasPasted() throws IOException {
        long lease = bulk.grant(14_399);
        IntStream.range(10, 30).forEach(i -> bulk.put("app/host-" + i, ByteString.EMPTY, lease));
        bulk.await();

        browser.open(page + "/#/keys/app%2F").shows("20 rows");
        browser.press("/").type("app/host-27").press("Enter").shows("1 row at", "host-27");
        browser.open(page + "/#/leases?search=host-27")
                .shows("app/host-27", "and 19 more", "3 h 59 min 59 s", "14,399 s")
                .audit("leases-found");
        assertThat(browser.text()).doesNotContain("host-10");
    }

    @Test
    void refusalsSayWhy() throws IOException {
        put("a", "v");
        bulk.compact(put("a", "w"));
        browser.open(page + "/#/keys?rev=2").shows("Revision 2 has been compacted. The oldest one left is 3.");
        browser.open(page + "/#/keys?rev=9").shows("Revision 9 does not exist yet. The newest is 3.");
        browser.open(page + "/#/keys?rev=" + "9".repeat(19)).shows("is not a whole number from 0 to");

        cluster.enableAuthentication();
        browser.open(page).logIn("root", "secret").shows("Log out");
        run("user add guest:open");
        browser.shows("Your login has ended, because users or roles have changed.")
                .audit("login-ended");
        browser.logIn("root", "secret").shows("Log out");
        member.close();
        cluster.launch(0);
        browser.shows("This member does not know your login. It may have restarted.");
    }
}
