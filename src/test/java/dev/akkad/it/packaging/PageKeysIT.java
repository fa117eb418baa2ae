package dev.akkad.it.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.Bulk;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.TestCluster;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** What clients have stored, watched and leased, in a browser. */
@SharesTheMachine
@Group.Browser
@AsProcesses
@ParameterizedClass
@EnumSource(Viewer.class)
final class PageKeysIT {
    private static final List<String> PAYLOADS = List.of(
            "<script>alert(1)</script>",
            "<img src=x onerror=alert(1)>",
            "<svg onload=alert(1)>",
            "<iframe srcdoc='<p>'>",
            "<style>*{display:none}</style>",
            "javascript:alert(1)",
            "${alert(1)}`",
            "&lt;b&gt;&amp;",
            "%00%2F%zz?a=b&c#d+",
            "~__proto__\\u003c",
            "..  שלום 🙂",
            "w".repeat(400));
    private static final List<String> ESCAPES = List.of("", "\">", "'>", "-->", "<\\textarea>");

    private final String page = "http://127.0.0.1:" + Ports.free(1).get(0);
    private final TestCluster cluster =
            TestCluster.create(Program.AKKAD, 1, "--listen-page-url=" + page, "--max-txn-ops=5000");
    private final Viewer viewer;
    private final Etcdctl etcdctl;
    private final Bulk bulk;

    PageKeysIT(Viewer viewer) {
        this.viewer = viewer;
        etcdctl = viewer.start(cluster).etcdctl();
        bulk = viewer.connect(cluster.endpoints());
    }

    @AfterEach
    void stop() {
        bulk.close();
        cluster.close();
    }

    private void put(String key, String value) {
        bulk.put(key, ByteString.copyFromUtf8(value));
        bulk.await();
    }

    @Test
    void showsKeysWatchesAndLeasesAsTheyAre() throws IOException {
        try (Browser browser = new Browser(viewer)) {
            hostileTextStaysText(browser);
            anOldValueIsFoundWithoutAMouse(browser);
            watchersAndLocksAreNamed(browser);
            aMillionKeysAreFolders(browser);
            usersSeeWhatTheyMayRead(browser);
        }
    }

    private void hostileTextStaysText(Browser browser) throws IOException {
        List<String> hostile = ESCAPES.stream()
                .flatMap(escape -> PAYLOADS.stream().map(escape::concat))
                .toList();
        assertThat(hostile).hasSize(60);
        for (String text : hostile) {
            put("bad/" + text, text);
            String key = URLEncoder.encode("bad/" + text, UTF_8);
            browser.open(page + "/#/keys/bad%2F?key=" + key);
            Eventually.holds(
                    "the value is shown: " + text, () -> browser.texts("#value").equals(List.of(text)));
            assertThat(browser.texts("[aria-label=Value] h2")).containsExactly("bad/" + text);
        }
        put("bad/\033[2J\u202Etxt", "");
        browser.press("r").shows("␛[2J⟨U+202E⟩txt").audit("keys-hostile");
        assertThat(browser.texts("main :is(script, img, iframe, style, b)")).isEmpty();
    }

    private void anOldValueIsFoundWithoutAMouse(Browser browser) throws IOException {
        for (int version = 1; version <= 12; version++) {
            put("app/web/config", "{\"image\":\"web:1.4\",\"replicas\":" + version + ",\"ports\":[80,443]}");
        }
        put("app/web/owner", "team blue");
        browser.press("g", "n").shows("Metrics");
        browser.press("g", "k").shows("app/").press("/").type("app/web/").press("Enter", "Escape");
        browser.shows("config", "owner").press("j", "Enter").shows("\"replicas\": 12", "version 1,");
        browser.press("jjjjjjjjjjjj".split("", 12)).press("Enter").shows("\"replicas\": 2", "Changes since");
        browser.press("w").shows("None yet.");
        put("app/web/state", "ready");
        browser.shows("app/web/state").press("b").shows("in 3 keys.").audit("keys");
        browser.press("g", "n").shows("Metrics");
    }

    @SuppressWarnings("try") // they only have to run
    private void watchersAndLocksAreNamed(Browser browser) throws IOException {
        try (Etcdctl.Running watcher = etcdctl.start("watch", "--prefix", "app/");
                Etcdctl.Running one = etcdctl.start("lock", "deploy");
                Etcdctl.Running other = etcdctl.start("lock", "deploy")) {
            browser.press("g", "l")
                    .shows("2 leases", "deploy", "1 waiting", "Holder")
                    .audit("leases");
            browser.press("g", "w")
                    .shows("2 watchers on 2 streams", "app/…", "127.0.0.1:")
                    .audit("watches");
        }
    }

    private void aMillionKeysAreFolders(Browser browser) {
        for (int folder = 0; folder < 250; folder++) {
            String prefix = "many/%03d/".formatted(folder);
            bulk.putAll(IntStream.range(0, 4000).mapToObj(i -> prefix + i).toList());
        }
        browser.press("g", "k").shows("many/", "+ keys");
        browser.open(page + "/#/keys/many%2F").shows("200 rows", "199/", "Next page");
        assertThat(browser.press("n").shows("50 rows", "249/").text()).doesNotContain("Next page");
        browser.open(page + "/#/keys/many%2F249%2F3999").shows("1 row");
        assertThat(browser.heapBytes()).isLessThan(100 << 20);
    }

    private void usersSeeWhatTheyMayRead(Browser browser) throws IOException {
        Stream.of(
                        "user add reader:open",
                        "role add apps",
                        "role grant-permission apps read app/ --prefix",
                        "user grant-role reader apps")
                .forEach(command -> etcdctl.run(command.split(" ", -1)).ok());
        if (viewer == Viewer.ANYONE) {
            cluster.enableAuthentication();
        }
        browser.shows("Log in").audit("login");
        assertThat(browser.text()).doesNotContain("Healthy", "m1", "many");

        browser.evaluate("document.querySelector('[name=user]').focus()");
        browser.type("reader").press("Tab").type("wrong").press("Enter").shows("authentication failed");
        browser.evaluate("document.querySelector('[name=password]').select()");
        browser.type("open").press("Enter").shows("reader", "Your roles do not let you read these keys");
        browser.open(page + "/#/keys/app%2Fweb%2F?key=app%2Fweb%2Fowner").shows("team blue");
        browser.open(page + "/#/keys/app%2F?key=many%2F000%2F1").shows("permission denied");
        browser.press("g", "w").shows("Only root may see this");
    }
}
