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
import dev.akkad.it.cluster.HttpPage;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.TestCluster;
import java.io.IOException;
import java.io.InputStream;
import java.util.Base64;
import java.util.List;
import java.util.Properties;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Folders, values and their changes, in a browser. */
@SharesTheMachine
@Group.Browser
@ParameterizedClass
@EnumSource(Viewer.class)
final class PageValuesIT {
    private final String page = "http://127.0.0.1:" + Ports.free(1).get(0);
    private final ClusterMember member;
    private final Viewer viewer;
    private final Bulk bulk;
    private Browser browser;

    PageValuesIT(Viewer viewer) {
        this.viewer = viewer;
        this.member = viewer.start(TestCluster.create(Program.AKKAD, 1, "--listen-page-url=" + page))
                .member(0);
        this.bulk = viewer.connect(member.endpoint());
    }

    @BeforeEach
    void start() throws IOException {
        browser = new Browser(viewer);
        Eventually.holds("the page listens", () -> catchThrowable(() -> HttpPage.get(page)) == null);
        browser.open(page + "/#/").shows("Metrics");
    }

    @AfterEach
    void stop() {
        try (member;
                bulk) {
            browser.close();
        }
    }

    private long put(String key, String value) {
        bulk.put(key, ByteString.copyFromUtf8(value));
        return bulk.await();
    }

    private Browser open(String key) {
        return browser.open(page + "/#/keys?key=" + key);
    }

    private Browser change(String key, String before, String after) {
        long revision = put(key, before);
        put(key, after);
        return open(key).shows("since revision " + revision);
    }

    @Test
    void theDiffMissesNoChange() throws IOException {
        String json = "{\"primary\":{\"readOnly\":%s},\"replica\":{\"readOnly\":%s},\"ports\":[1,2,3,4]}";
        change("swap", json.formatted(false, true), json.formatted(true, false))
                .shows("+2 −2 lines")
                .audit("diff");
        assertThat(browser.texts(".diff code"))
                .map(line -> line.replaceAll("[ \"]", ""))
                .containsSequence("primary:{", "-readOnly:false", "+readOnly:true", "},")
                .containsSequence("replica:{", "-readOnly:true", "+readOnly:false", "},")
                .doesNotContain("4");

        change("space", "{\"a\":1}", "{\"a\": 1}").shows("+1 −1 lines");
        change("format", "plain", "{}").shows("- plain", "+ {}");
        change("same", "v", "v").shows("The bytes are the same");
        change("cut", "v\n".repeat(140_000) + 1, "v\n".repeat(140_000) + 2).shows("first 256.0 KiB are compared");
    }

    @Test
    void theDiffOfUnrelatedValuesIsBounded() {
        change("huge", "a\n".repeat(100_000), "b\n".repeat(100_000)).shows("a block of 100,000 lines");
        assertThat(browser.texts(".diff code")).hasSize(1000);
    }

    @Test
    void kubernetesObjectsHaveTheirKindAndMetadataByName() throws IOException {
        Properties stored = new Properties();
        try (InputStream in = getClass().getResourceAsStream("kubernetes.properties")) {
            stored.load(in);
        }
        stored.stringPropertyNames()
                .forEach(key ->
                        bulk.put(key, ByteString.copyFrom(Base64.getDecoder().decode(stored.getProperty(key)))));
        put("damaged", "k8s\0\nno object");

        open("/registry/pods/shop/web-x7k2p")
                .shows("kind: Pod", "namespace: shop", "labels:\n    app: web", "creationTimestamp: 2026-12-28T")
                .shows("ReplicaSet web-5d9c", "tier=frontend", "- example.com/drain", "image: shop/web:1.4")
                .audit("kubernetes");
        browser.click("Protobuf").shows("field 2: Pod");
        open("/registry/example.com/databases/shop/orders").shows("Database orders", "app=orders", "\"replicas\": 2");
        open("/registry/secrets/shop/db")
                .shows("Encrypted", "aescbc v1", "key1")
                .audit("kubernetes-encrypted");
        open("damaged").shows("k8s␀\nno object");
    }

    @Test
    void foldersHaveSizesAndDeletedKeysTheirLastValue() throws IOException {
        put("app/big", "v".repeat(2048));
        put("app/gone", "last words");
        long compacted = put("note", "v");
        bulk.delete("app/gone", "");
        bulk.compact(compacted);

        browser.open(page + "/#/keys").shows("app/\n1 key\n2.0 KiB", "note\n5 bytes");
        browser.click("Show deleted").shows("1 deleted").press("j", "Enter").shows("gone deleted");
        browser.press("j", "j", "Enter")
                .shows("Deleted at revision " + (compacted + 1), "last words")
                .audit("deleted");
        put("app/gone", "back");
        browser.press("r").shows("- last words", "+ back");
    }

    @Test
    void findStaysInsideTheFolder() {
        long first = put("app/web-1", "v");
        List.of("app/web-2", "app/db", "web-outside").forEach(key -> put(key, "v"));

        browser.open(page + "/#/keys/app%2F").shows("3 rows");
        browser.press("/").type("web").press("Enter", "Escape").shows("2 rows", "web-1", "web-2");
        browser.open(page + "/#/keys/app%2F").shows("3 rows");
        browser.press("/", "Tab").type("" + first).press("Enter").shows("1 row at revision " + first, "web-1");
    }

    @Test
    void onANarrowScreenTheValueReplacesTheList() {
        IntStream.range(0, 100).forEach(i -> put("key-" + i, "line\n".repeat(50)));

        browser.show("light", 390);
        browser.open(page + "/#/keys").shows("100 rows");
        browser.evaluate("document.querySelector('[href$=key-99]').focus()");
        assertThat(browser.press("Enter").shows("line").text()).doesNotContain("100 rows");
        assertThat(browser.evaluate("document.querySelector('#value').getBoundingClientRect().top")
                        .asInt())
                .isBetween(0, 700);
        browser.evaluate("document.querySelector('.back').click()");
        browser.shows("100 rows");
    }
}
