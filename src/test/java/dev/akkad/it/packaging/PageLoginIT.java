package dev.akkad.it.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Ports;
import dev.akkad.RawHttp;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.HttpPage;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.TestCluster;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A restricted user's session, in a browser. */
@SharesTheMachine
@Group.Browser
final class PageLoginIT {
    private final int port = Ports.free(1).get(0);
    private final String page = "http://127.0.0.1:" + port;
    private final ClusterMember member =
            TestCluster.single(Program.AKKAD, "--listen-page-url=" + page, "--bcrypt-cost=4");
    private Browser browser;

    @BeforeEach
    void logIn() throws IOException {
        browser = new Browser();
        Etcdctl etcdctl = new Etcdctl(member.endpoint());
        Stream.of("app/web", "flags/beta", "flags/beta-hidden", "hidden/a", "shard/b", "shard/hidden")
                .forEach(key -> etcdctl.run("put", key, "value of " + key).ok());
        Stream.of(
                        "user add root:secret",
                        "user grant-role root root",
                        "user add alice:open",
                        "role add apps",
                        "role grant-permission apps readwrite app/ --prefix",
                        "role grant-permission apps read flags/beta",
                        "role grant-permission apps read shard/a shard/c",
                        "role grant-permission apps write hidden/ --prefix",
                        "user grant-role alice apps",
                        "auth enable")
                .forEach(command -> etcdctl.run(command.split(" ", -1)).ok());
        Eventually.holds("the page listens", () -> catchThrowable(() -> HttpPage.get(page)) == null);
        browser.open(page + "/#/keys").shows("Log in").evaluate("document.querySelector('[name=user]').focus()");
        browser.type("alice").press("Tab").type("open").press("Enter").shows("alice");
    }

    @AfterEach
    void stop() {
        try (member) {
            browser.close();
        }
    }

    private String token() {
        return browser.evaluate("sessionStorage.getItem('token') ?? ''").asText();
    }

    private int status(String route, String token) {
        try (RawHttp http = new RawHttp(port)) {
            return http.send("GET /api/" + route + " HTTP/1.1\r\nHost: localhost\r\nAuthorization: " + token
                            + "\r\n\r\n")
                    .head()
                    .status();
        }
    }

    @Test
    void aLoginSurvivesAReloadAndALogOutEndsItOnTheServer() {
        browser.evaluate("document.body.replaceChildren(); location.reload()");
        browser.shows("alice", "Log out");
        String token = token();
        assertThat(status("folders", token)).isEqualTo(200);

        assertThat(browser.click("Log out").shows("Log in").text()).doesNotContain("alice", "app/");
        assertThat(token()).isEmpty();
        assertThat(status("folders", token)).isEqualTo(401);
    }

    @Test
    void aRestrictedUserSeesHerOwnRangesAndNothingElse() throws IOException {
        browser.shows("app/…", "flags/beta", "shard/a to before shard/c", "flags/\n1 key", "shard/\n1 key");
        assertThat(browser.audit("keys-own-ranges").text()).doesNotContain("hidden");
        assertThat(status("largest", token())).isEqualTo(403);

        browser.press("/").type("flags/beta").press("Enter", "Escape").shows("1 row");
        assertThat(browser.press("j", "Enter").shows("value of flags/beta").text())
                .doesNotContain("hidden");
        browser.open(page + "/#/keys/hidden%2F?key=flags/beta-hidden")
                .shows("Your roles do not let you read these keys", "permission denied");
    }
}
