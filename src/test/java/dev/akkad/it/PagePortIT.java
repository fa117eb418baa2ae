package dev.akkad.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.akkad.Eventually;
import dev.akkad.Ports;
import dev.akkad.RawHttp;
import dev.akkad.SharesTheMachine;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Whom the page's port answers, and what a viewer may cost. */
@SharesTheMachine
final class PagePortIT {
    private final int port = Ports.free(1).get(0);

    private SingleMember start(String... flags) {
        List<String> all = new ArrayList<>(List.of(flags));
        all.add("--listen-page-url=http://127.0.0.1:" + port);
        SingleMember member = SingleMember.akkadHere(all.toArray(String[]::new));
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
        try (SingleMember member = start("--host-whitelist=listed.test,127.0.0.1")) {
            assertThat(List.of("localhost:9000", "127.0.0.1", "[::1]:80", "LISTED.test"))
                    .allMatch(host -> status("/api/folders", "Host: " + host) == 200);
            assertThat(List.of("other.test", "localhost.other.test", "127.0.0.1.other.test"))
                    .allMatch(host -> status("/", "Host: " + host) == 403);
            assertThat(status("/api/folders", "Host: localhost", "Sec-Fetch-Site: cross-site"))
                    .isEqualTo(403);
            assertThat(List.of("/lab.js", "/api/lab", "/Assets.class", "/../server/help.txt"))
                    .allMatch(path -> status(path, "Host: localhost") == 404);
            assertThat(post("/api/lab/kill", "{}")).isEqualTo(404);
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

    private void viewersAreFewAndCheap(SingleMember member) {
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
    void withAuthenticationOnlyRootMayUseTheLab() {
        try (SingleMember member = start(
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

    private String login(String user) {
        try (RawHttp http = new RawHttp(port)) {
            String body = "{\"name\":\"" + user + "\",\"password\":\"secret\"}";
            String answer = http.body(http.post("/api/login", body, "Content-Type: application/json")
                    .head());
            return "Authorization: " + answer.split("\"", -1)[3];
        }
    }

    @Test
    void aPortThatIsTakenIsOnlyAWarning() throws IOException {
        try (ServerSocket taken = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
                SingleMember member =
                        SingleMember.akkadProcess("--listen-page-url=http://127.0.0.1:" + taken.getLocalPort())) {
            new Etcdctl(member.endpoint()).run("put", "k", "v").ok();

            Eventually.holds("it warns", () -> member.log().contains("cannot serve the page"));
        }
    }
}
