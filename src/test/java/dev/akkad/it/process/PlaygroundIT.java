package dev.akkad.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.HttpPage;
import dev.akkad.it.cluster.Shell;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code akkad local --lab}: its processes, and who may use its playground. */
@Group.Lifecycle
@SharesTheMachine
final class PlaygroundIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String N1 = "{\"member\":\"n1\"}";

    private final HttpClient http = HttpClient.newHttpClient();

    @TempDir
    Path directory;

    private LocalProcess start(int members) {
        return LocalProcess.start(
                directory, Ports.freePairs(members), "--lab", "--members=" + members, "--bcrypt-cost=4");
    }

    private HttpResponse<String> post(String url, String body, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url))
                .version(HttpClient.Version.HTTP_1_1)
                .timeout(LIMIT)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body));
        for (int i = 0; i < headers.length; i += 2) {
            request.setHeader(headers[i], headers[i + 1]);
        }
        return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
    }

    private static void awaitOutput(LocalProcess local, String line) {
        Eventually.holds(line, () -> local.stdout().contains(line));
    }

    @ParameterizedTest
    @ValueSource(strings = {"TERM", "KILL"})
    void aCrashEndsOneMemberAndTheParentsEndEndsAll(String signal) {
        try (LocalProcess local = start(3)) {
            local.awaitReady(3);
            post(local.url("lab of n1") + "/lab/crash", "{}");
            awaitOutput(local, "member n1 has crashed");
            new Etcdctl(local.endpoint(1))
                    .run("--command-timeout=30s", "put", "k", "v")
                    .ok();

            assertThat(post(local.url("playground") + "/api/restart", N1).statusCode())
                    .isEqualTo(200);
            Eventually.holds("n1 is ready again", () -> local.stdout().split("member n1 ready", -1).length == 3);
            assertThat(new Etcdctl(local.endpoint(0)).run("get", "k").lines()).containsExactly("k", "v");
            assertThat(HttpPage.get(local.url("lab of n1") + "/lab").status()).isEqualTo(200);

            List<ProcessHandle> children = local.handle().children().toList();
            assertThat(children).hasSize(3);
            Shell.signal(signal, local.handle().pid());
            assertThat(local.awaitExit(LIMIT)).isEqualTo(signal.equals("TERM") ? 0 : 137);
            // An orphan stays a zombie where nobody reaps it.
            Eventually.holds(
                    "the members have ended",
                    () -> children.stream()
                            .allMatch(child -> child.info().command().isEmpty()));
        }
    }

    @Test
    void theParentWaitsForAMemberThatIsSlowToStop() {
        try (LocalProcess local = start(2)) {
            local.awaitReady(2);
            ProcessHandle frozen = local.handle().children().findFirst().orElseThrow();
            Shell.signal("STOP", frozen.pid());
            Shell.signal("TERM", local.handle().pid());

            assertThat(local.awaitExit(LIMIT))
                    .as("the code of the killed member")
                    .isEqualTo(137);
        }
    }

    @Test
    void aMemberThatCannotStartEndsTheCommand() throws IOException {
        Files.writeString(Files.createDirectories(directory.resolve("data")).resolve("n2"), "no directory");
        try (LocalProcess local = start(2)) {
            assertThat(local.awaitExit(LIMIT)).isEqualTo(1);
            assertThat(local.stderr()).contains("cannot start");
        }
    }

    @Test
    void aSingleMemberStaysInTheProcessAndIsGuardedAsItsConsoleIs() throws IOException {
        try (LocalProcess local = start(1)) {
            local.awaitReady(1);
            String api = local.url("playground") + "/api/";
            String put = "{\"member\":\"n1\",\"key\":\"k\",\"value\":\"v\"}";
            assertThat(local.handle().children()).isEmpty();
            assertThat(post(api + "crash", N1).body()).contains("own process");
            assertThat(post(api + "put", put, "Sec-Fetch-Site", "cross-site").statusCode())
                    .isEqualTo(403);
            assertThat(post(api + "put", put, "Sec-Fetch-Site", "same-site").statusCode())
                    .isEqualTo(403);
            assertThat(post(api + "put", put, "Content-Type", "text/plain").statusCode())
                    .isEqualTo(400);
            assertThat(post(api + "put", "{").statusCode()).isEqualTo(400);
            assertThat(post(api + "put", put).body()).contains("\"revision\":2");

            Etcdctl etcdctl = new Etcdctl(local.endpoint(0));
            Stream.of("user add root:secret", "user add guest:secret", "auth enable")
                    .forEach(line -> etcdctl.run(line.split(" ", -1)).ok());
            String kill = "{\"member\":\"n1\",\"actor\":\"lease-manager\"}";
            String login = "{\"name\":\"%s\",\"password\":\"secret\"}";
            assertThat(post(api + "kill", kill).statusCode()).isEqualTo(401);
            assertThat(HttpPage.get(api + "scene").status()).isEqualTo(401);
            assertThat(HttpPage.get(local.url("page") + "/api/actors").status()).isEqualTo(401);
            assertThat(post(api + "login", login.formatted("guest")).statusCode())
                    .isEqualTo(403);
            String token = new ObjectMapper()
                    .readTree(post(api + "login", login.formatted("root")).body())
                    .path("token")
                    .asText();
            assertThat(post(api + "kill", kill, "Authorization", token).statusCode())
                    .isEqualTo(200);
            assertThat(post(api + "put", put, "Authorization", token).statusCode())
                    .isEqualTo(200);
            assertThat(Shell.run(
                                    LIMIT,
                                    Map.of(),
                                    List.of(
                                            Judges.curl().toString(),
                                            "--silent",
                                            "--noproxy",
                                            "*",
                                            "--header",
                                            "Host: rebound.example",
                                            local.url("lab of n1") + "/lab/scene"))
                            .ok())
                    .isEqualTo("use localhost or an address");
        }
    }
}
