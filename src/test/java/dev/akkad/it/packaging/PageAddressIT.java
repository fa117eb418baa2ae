package dev.akkad.it.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.akkad.Eventually;
import dev.akkad.Group;
import dev.akkad.Pki;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.TestCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console as operators reach it: over TLS, with a client certificate, and from another machine. */
@SharesTheMachine
@Group.Browser
final class PageAddressIT {
    private final List<Integer> ports = Ports.free(2);
    private final int port = ports.get(0);
    private final String endpoint = "127.0.0.1:" + ports.get(1);

    @TempDir
    Path directory;

    private ClusterMember start(String... flags) {
        ClusterMember member = TestCluster.single(
                Program.AKKAD,
                Stream.concat(Stream.of(flags), Stream.of("--bcrypt-cost=4")).toArray(String[]::new));
        Eventually.holds(
                "the page listens",
                () -> catchThrowable(() -> new Socket(InetAddress.getLoopbackAddress(), port).close()) == null);
        return member;
    }

    private ClusterMember startWithTls(Pki authority, String... more) {
        Pki.Pair server = authority.issue("server");
        List<String> flags = new ArrayList<>(List.of(more));
        flags.addAll(List.of(
                "--listen-client-urls=https://" + endpoint,
                "--listen-page-url=https://127.0.0.1:" + port,
                "--cert-file=" + server.certificate(),
                "--key-file=" + server.key()));
        return start(flags.toArray(String[]::new));
    }

    /** @param connection the flags that each command needs */
    private static void run(Etcdctl etcdctl, String connection, String... commands) {
        Stream.of(commands)
                .forEach(command ->
                        etcdctl.run((connection + command).split(" ", -1)).ok());
    }

    /** Both kinds of stream, beside single requests. */
    private static void followsAFolder(Browser browser, Runnable putOfAppLater) {
        browser.press("g", "k").shows("app/").press("j", "Enter").shows("config");
        browser.press("j", "Enter").shows("its-value").click("Watch").shows("None yet.");
        putOfAppLater.run();
        browser.shows("app/later", "2 rows");
    }

    @Test
    @SuppressWarnings("try") // the member only has to run
    void overTlsAPasswordLogsIn() throws IOException {
        Pki authority = new Pki(directory, "authority");
        Etcdctl etcdctl = new Etcdctl("https://" + endpoint);
        String trust = "--cacert=" + authority.certificate() + " ";
        try (ClusterMember member = startWithTls(authority);
                Browser browser = new Browser().acceptingAnyCertificate()) {
            run(etcdctl, trust, "put app/config its-value", "user add root:secret", "user grant-role root root");
            run(etcdctl, trust, "auth enable");

            browser.open("https://127.0.0.1:" + port).logIn("root", "secret").shows("Healthy", "Log out");

            assertThat(browser.evaluate("performance.getEntriesByType('navigation')[0].nextHopProtocol")
                            .asText())
                    .isEqualTo("h2");
            followsAFolder(browser, () -> run(etcdctl, trust, "--user=root:secret put app/later v"));
            String name = "n".repeat(8000);
            run(etcdctl, trust, "--user=root:secret put app/" + name + " long-named");
            browser.shows("3 rows").evaluate("document.querySelector('[aria-label=Events] a').click()");
            browser.shows("long-named");
        }
    }

    @Test
    @SuppressWarnings("try") // the member only has to run
    void aCertificateLogsInWithItsUsersRights() throws IOException {
        Pki authority = new Pki(directory, "authority");
        Pki.Pair root = authority.issue("root");
        Etcdctl etcdctl = new Etcdctl("https://" + endpoint);
        String asRoot =
                "--cacert=%s --cert=%s --key=%s ".formatted(authority.certificate(), root.certificate(), root.key());
        try (ClusterMember member =
                        startWithTls(authority, "--client-cert-auth", "--trusted-ca-file=" + authority.certificate());
                CertificateTunnel tunnel = new CertificateTunnel(authority, authority.issue("reader"), port);
                Browser browser = new Browser()) {
            run(
                    etcdctl,
                    asRoot,
                    "put app/config its-value",
                    "put hidden v",
                    "user add root --no-password",
                    "user grant-role root root",
                    "user add reader --no-password",
                    "role add apps",
                    "role grant-permission apps read app/ --prefix",
                    "user grant-role reader apps",
                    "auth enable");

            browser.open(tunnel.url()).shows("Healthy", "reader");

            followsAFolder(browser, () -> run(etcdctl, asRoot, "put app/later v"));
            run(etcdctl, asRoot, "user add guest --no-password", "put app/last v");
            assertThat(browser.shows("app/last").audit("keys-by-certificate").text())
                    .doesNotContain("hidden", "Log in", "Log out");
            browser.press("g", "l").shows("Only root may see this");
        }
    }

    @Test
    @SuppressWarnings("try") // the member only has to run
    void beyondLoopbackItWorksWithoutASecureContext() throws IOException {
        Etcdctl etcdctl = new Etcdctl(endpoint);
        try (ClusterMember member = start(
                        "--listen-client-urls=http://0.0.0.0:" + ports.get(1),
                        "--listen-page-url=http://0.0.0.0:" + port,
                        "--host-whitelist=127.0.0.1,listed." + Browser.ELSEWHERE);
                Browser browser = new Browser()) {
            run(etcdctl, "", "put app/config its-value", "user add root:secret", "user grant-role root root");
            run(etcdctl, "", "auth enable");

            browser.open("http://listed." + Browser.ELSEWHERE + ":" + port).logIn("root", "secret");

            assertThat(browser.shows("Log out").evaluate("isSecureContext").asBoolean())
                    .isFalse();
            followsAFolder(browser, () -> run(etcdctl, "", "--user=root:secret put app/later v"));
            browser.open("http://unlisted." + Browser.ELSEWHERE + ":" + port).shows("This host name is not allowed");
        }
    }

    @Test
    @SuppressWarnings("try") // the member only has to run
    void beyondLoopbackItShowsNoKeysOfAMemberThatServesOnlyLoopback() throws IOException {
        try (ClusterMember member = start(
                        "--listen-page-url=http://0.0.0.0:" + port, "--host-whitelist=listed." + Browser.ELSEWHERE);
                Browser browser = new Browser()) {
            browser.open("http://listed." + Browser.ELSEWHERE + ":" + port).shows("Metrics");

            browser.press("g", "k").shows("This address shows only the cluster's health");
        }
    }
}
