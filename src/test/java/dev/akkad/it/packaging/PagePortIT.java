package dev.akkad.it.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.Pki;
import dev.akkad.Ports;
import dev.akkad.RawHttp;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.HttpPage;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whom the page's port answers, and what a viewer may cost. */
@SharesTheMachine
final class PagePortIT {
    private static final List<String> DATA_ROUTES =
            List.of("follow", "folders", "value", "download", "history", "size", "largest", "watches", "leases");

    private final int port = Ports.free(1).get(0);

    private ClusterMember start(String... flags) {
        List<String> all = new ArrayList<>(List.of(flags));
        all.add("--listen-page-url=http://127.0.0.1:" + port);
        ClusterMember member = TestCluster.single(Program.AKKAD, all.toArray(String[]::new));
        Eventually.holds("the page listens", () -> catchThrowable(() -> status("/", "Host: localhost")) == null);
        return member;
    }

    private RawHttp get(String path, String... headers) {
        return new RawHttp(port).send("GET " + path + " HTTP/1.1\r\n" + String.join("\r\n", headers) + "\r\n\r\n");
    }

    private int status(String path, String... headers) {
        try (RawHttp http = get(path, headers)) {
            return http.head().status();
        }
    }

    private int post(String path, String body, String... headers) {
        List<String> all = new ArrayList<>(List.of(headers));
        all.add("Content-Type: application/json");
        try (RawHttp http = new RawHttp(port)) {
            return http.post(path, body, all.toArray(String[]::new)).head().status();
        }
    }

    @Test
    void refusesOtherSitesAndHoldsNothingThatWrites() {
        // Without syncs, so that a slow disk adds no finding to the line that is measured.
        try (ClusterMember member = start("--host-whitelist=listed.test,127.0.0.1", "--unsafe-no-fsync")) {
            assertThat(List.of("localhost:9000", "127.0.0.1", "[::1]:80", "LISTED.test"))
                    .allMatch(host -> status("/api/folders", "Host: " + host) == 200);
            assertThat(List.of("other.test", "localhost.other.test", "127.0.0.1.other.test"))
                    .allMatch(host -> status("/", "Host: " + host) == 403);
            assertThat(status("/api/folders", "Host: localhost", "Sec-Fetch-Site: cross-site"))
                    .isEqualTo(403);
            assertThat(status("/api/folders", "Host: listed.test", "Origin: http://other.test"))
                    .isEqualTo(403);
            assertThat(List.of("/lab.js", "/playground.js", "/api/lab", "/Assets.class", "/../server/help.txt"))
                    .allMatch(path -> status(path, "Host: localhost") == 404);
            assertThat(post("/api/lab/kill", "{}")).isEqualTo(404);
            assertThat(status("/api/actors", "Host: localhost")).isEqualTo(200);
            assertThat(List.of("folders?prefix=*", "value?key=YQ&rev=-1", "value", "leases?skip=x"))
                    .allMatch(path -> status("/api/" + path, "Host: localhost") == 400);
            try (RawHttp http = get("/", "Host: localhost", "Origin: http://other.test")) {
                Map<String, String> headers = http.head().headers();
                assertThat(headers).doesNotContainKey("Access-Control-Allow-Origin");
                assertThat(headers.get("Content-Security-Policy")).contains("default-src 'none'", "trusted-types");
            }
            assertThat(HttpPage.get(member.clientUrl() + "/").status()).isEqualTo(404);

            viewersAreFewAndCheap(member);
        }
    }

    private void viewersAreFewAndCheap(ClusterMember member) {
        String reads = "etcd_mvcc_range_total";
        double readsBefore = member.metric(reads);
        List<RawHttp> viewers = IntStream.range(0, 20)
                .mapToObj(i -> get("/api/now", "Host: localhost"))
                .toList();
        try {
            viewers.forEach(viewer -> assertThat(viewer.head().status()).isEqualTo(200));
            assertThat(status("/api/now", "Host: localhost")).isEqualTo(503);
            assertThat(viewers.get(0).line().orElseThrow()).contains("\"first\":true");
            assertThat(viewers.get(0).line().orElseThrow()).hasSizeLessThan(1200); // a fifth of 6 KiB
            assertThat(member.metric(reads)).isEqualTo(readsBefore);
        } finally {
            viewers.forEach(RawHttp::close);
        }
        Eventually.holds("there is room again", () -> status("/api/now", "Host: localhost") == 200);
    }

    @Test
    @Group.Browser
    void withAuthenticationOnlyRootMayUseTheLab() {
        try (ClusterMember member = start(
                "--lab", "--listen-lab-url=http://127.0.0.1:" + Ports.free(1).get(0))) {
            Etcdctl etcdctl = new Etcdctl(member.endpoint());
            Stream.of("user add root:secret", "user grant-role root root", "user add guest:secret", "auth enable")
                    .forEach(command -> etcdctl.run(command.split(" ", -1)).ok());
            String guest = login("guest");

            assertThat(List.of("now", "follow", "folders", "value", "download", "history", "size", "largest", "lab"))
                    .allMatch(route -> status("/api/" + route + "?key=YQ", "Host: localhost") == 401);
            assertThat(List.of("folders", "value", "download", "history", "size", "largest", "watches", "leases"))
                    .allMatch(route -> status("/api/" + route + "?key=YQ", "Host: localhost", guest) == 403);
            assertThat(post("/api/lab/heal", "{}")).isEqualTo(401);
            assertThat(post("/api/lab/heal", "{}", guest)).isEqualTo(403);
            assertThat(post("/api/lab/heal", "{}", login("root"))).isEqualTo(200);

            etcdctl.run("--user=root:secret", "user", "delete", "guest").ok();
            assertThat(status("/api/now", "Host: localhost", guest)).isEqualTo(401);
        }
    }

    /** The flags of a client port that demands certificates, by {@code --trusted-ca-file} alone. */
    private static List<String> certificateFlags(Pki authority, String clientUrl) {
        Pki.Pair server = authority.issue("server");
        return List.of(
                "--listen-client-urls=" + clientUrl,
                "--cert-file=" + server.certificate(),
                "--key-file=" + server.key(),
                "--trusted-ca-file=" + authority.certificate());
    }

    private static Function<String, Shell.Result> etcdctl(Pki authority, Pki.Pair client, String url) {
        String flags = "--cacert=%s --cert=%s --key=%s "
                .formatted(authority.certificate(), client.certificate(), client.key());
        return command -> new Etcdctl(url).run((flags + command).split(" ", -1));
    }

    @Test
    @Group.Browser
    void withoutTheClientPortsCertificateOnlyHealthIsShown(@TempDir Path directory) throws IOException {
        Pki authority = new Pki(directory, "authority");
        List<Integer> ports = Ports.free(3);
        String url = "https://127.0.0.1:" + ports.get(0);
        String metrics = "http://127.0.0.1:" + ports.get(1);
        List<String> flags = new ArrayList<>(certificateFlags(authority, url));
        flags.addAll(List.of(
                "--listen-metrics-urls=" + metrics, "--lab", "--listen-lab-url=http://127.0.0.1:" + ports.get(2)));
        Function<String, Shell.Result> etcdctl = etcdctl(authority, authority.issue("client"), url);
        try (ClusterMember member = start(flags.toArray(String[]::new));
                Browser browser = new Browser()) {
            etcdctl.apply("put a hidden").ok();
            String page = "http://127.0.0.1:" + port;

            assertThat(DATA_ROUTES).allMatch(route -> status("/api/" + route + "?key=YQ", "Host: localhost") == 403);
            assertThat(status("/api/lab", "Host: localhost")).isEqualTo(403);
            assertThat(post("/api/lab/heal", "{}")).isEqualTo(403);
            assertThat(List.of("/debug/vars", "/v3/kv/range", "/api/folders"))
                    .allMatch(path -> HttpPage.get(metrics + path).status() == 404);
            browser.open(page).shows("1 of 1 voting members", "Metrics");
            browser.press("g", "k").shows("the client port demands a certificate", "https --listen-page-url");
            browser.audit("keys-restricted").press("g", "n").shows("Metrics");

            // A password does not replace the certificate, and cannot be tried without it.
            Stream.of("user add root:secret", "user grant-role root root", "auth enable")
                    .forEach(command -> etcdctl.apply(command).ok());
            browser.shows("No access", "the client port demands a certificate");
            assertThat(browser.text()).doesNotContain("Metrics", "Log in");
            assertThat(post("/api/login", "{\"name\":\"root\",\"password\":\"secret\"}"))
                    .isEqualTo(403);
            assertThat(member.server().termination()).isNotDone();
        }
    }

    @Test
    @Group.Browser
    void overTlsItAcceptsTheCertificatesThatTheClientPortAccepts(@TempDir Path directory) {
        Pki authority = new Pki(directory, "authority");
        Pki.Pair client = authority.issue("client");
        Pki.Pair revoked = authority.issue("revoked");
        String url = "https://127.0.0.1:" + Ports.free(1).get(0);
        List<String> flags = new ArrayList<>(certificateFlags(authority, url));
        flags.addAll(List.of(
                "--listen-page-url=https://127.0.0.1:" + port,
                "--client-cert-allowed-cn=client,revoked",
                "--client-crl-file=" + authority.revoke(directory.resolve("crl"), revoked)));
        try (ClusterMember member = TestCluster.single(Program.AKKAD, flags.toArray(String[]::new))) {
            etcdctl(authority, client, url).apply("put a shown").ok();

            Eventually.holds(
                    "the page listens", () -> download(authority, client).exit() == 0);
            assertThat(download(authority, client).ok()).isEqualTo("shown");
            assertThat(Stream.of(
                            null, revoked, authority.issue("unlisted"), new Pki(directory, "other").issue("stranger")))
                    .allSatisfy(
                            pair -> assertThat(download(authority, pair).exit()).isNotZero());
            assertThat(member.server().termination()).isNotDone();
        }
    }

    private Shell.Result download(Pki authority, Pki.@Nullable Pair pair) {
        List<String> command = new ArrayList<>(List.of(
                Judges.curl().toString(),
                "-sS",
                "--noproxy",
                "*",
                "--cacert",
                authority.certificate().toString()));
        if (pair != null) {
            command.addAll(List.of(
                    "--cert", pair.certificate().toString(), "--key", pair.key().toString()));
        }
        command.add("https://127.0.0.1:" + port + "/api/download?key=YQ");
        return Shell.run(Duration.ofSeconds(30), Map.of(), command);
    }

    private String login(String user) {
        try (RawHttp http = new RawHttp(port)) {
            String body = "{\"name\":\"" + user + "\",\"password\":\"secret\"}";
            String answer = http.body(http.post("/api/login", body, "Content-Type: application/json")
                    .head());
            return "Authorization: " + answer.split("\"", -1)[3];
        }
    }

    @Test
    @Group.Browser
    void aPortThatIsTakenIsOnlyAWarning() throws IOException {
        try (ServerSocket taken = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
                ClusterMember member = TestCluster.single(
                        Program.AKKAD, "--listen-page-url=http://127.0.0.1:" + taken.getLocalPort())) {
            new Etcdctl(member.endpoint()).run("put", "k", "v").ok();

            Eventually.holds("it warns", () -> member.log().contains("cannot serve the page"));
        }
    }
}
