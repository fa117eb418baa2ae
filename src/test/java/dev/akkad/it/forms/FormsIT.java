package dev.akkad.it.forms;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.Manual;
import dev.akkad.Ports;
import dev.akkad.RawHttp;
import dev.akkad.SharesTheMachine;
import dev.akkad.api.RawHttp2;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.tools.pki.Authority;
import dev.akkad.tools.pki.KeyedCertificate;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What etcd accepts, akkad accepts, unless the manual says why not. One process of each server takes all forms of a
 * kind. akkad is a process too, because the JDK has some limits of TLS only for the whole process.
 */
@Group.Network
@AsProcesses
@SharesTheMachine
final class FormsIT {
    private static final List<String> VERSIONS = List.of("-tls1_3", "-tls1_2");

    private final List<String> surprises = new ArrayList<>();

    @TempDir
    private Path directory;

    private interface Trial<T> {
        boolean isAccepted(T input) throws IOException;
    }

    @Test
    void theManualGivesEachReason() throws IOException, GeneralSecurityException {
        ChainForms chains = new ChainForms();
        List<String> reasons = Stream.of(
                        KeyForms.all(directory),
                        chains.all(),
                        chains.withoutTicket(),
                        HelloForms.all(),
                        HeadForms.ofHttp1(),
                        HeadForms.ofGrpc())
                .flatMap(List::stream)
                .map(form -> form.accepted().reason())
                .filter(reason -> !reason.isEmpty())
                .toList();

        assertThat(Manual.read(Path.of("docs/reference/compatibility.md"))
                        .lines()
                        .dropWhile(line -> !line.startsWith("| refused form |"))
                        .skip(2)
                        .takeWhile(line -> line.startsWith("|"))
                        .map(line -> line.split("\\|", -1)[2].strip()))
                .hasSameElementsAs(reasons);
    }

    @Test
    void keysHellosAndHeads() throws IOException, GeneralSecurityException {
        List<Form<KeyForms.Texts>> keys = KeyForms.all(directory);
        for (Program program : Program.values()) {
            List<Integer> ports = Ports.free(2);
            int secure = ports.get(0);
            int plain = ports.get(1);
            String urls = "https://127.0.0.1:" + secure + ",http://127.0.0.1:" + plain;
            try (ClusterMember member = start(program, urls, "--host-whitelist=" + HeadForms.HOST)) {
                check(program, HelloForms.all(), options -> isServed(connect(secure, options)));
                check(program, HeadForms.ofHttp1(), request -> isServed(plain, request));
                check(program, HeadForms.ofGrpc(), headers -> isAnswered(plain, headers));
                for (String version : VERSIONS) {
                    check(program, keys, texts -> isPresented(secure, version, texts));
                }
                assertThat(member.isAlive()).isTrue();
            }
        }
        assertThat(surprises).isEmpty();
    }

    @Test
    void clientCertificates() throws IOException, GeneralSecurityException {
        ChainForms chains = new ChainForms();
        String trusted = "--trusted-ca-file=" + write("ca.pem", chains.bundle());
        for (Program program : Program.values()) {
            int port = Ports.free(1).get(0);
            try (ClusterMember member = start(program, "https://127.0.0.1:" + port, "--client-cert-auth", trusted)) {
                check(program, chains.all(), chain -> isServed(connect(port, presenting(chain, "-tls1_3"))));
                check(
                        program,
                        chains.withoutTicket(),
                        chain -> isServed(connect(port, presenting(chain, "-tls1_2", "-no_ticket"))));
                bothToolsTakeLongCertificates(port, chains.deep());
                assertThat(member.isAlive()).isTrue();
            }
        }
        assertThat(surprises).isEmpty();
    }

    @Test
    void bothReadTheListOfAkkadutl() throws IOException, GeneralSecurityException {
        Authority authority = Authority.create("clients");
        KeyedCertificate kept = authority.issue("kept", Authority.Use.CLIENT, List.of(), Duration.ofDays(1));
        KeyedCertificate lost = authority.issue("lost", Authority.Use.CLIENT, List.of(), Duration.ofDays(1));
        byte[] list = authority.revocationList(Map.of(lost.certificate().getSerialNumber(), Instant.now()));
        String revoked = "--client-crl-file=" + Files.write(directory.resolve("akkadutl.crl"), list);
        String trusted = "--trusted-ca-file=" + write("ca.pem", authority.own().certificatePem());
        for (Program program : Program.values()) {
            int port = Ports.free(1).get(0);
            try (ClusterMember member = start(program, "https://127.0.0.1:" + port, trusted, revoked)) {
                for (KeyedCertificate client : List.of(kept, lost)) {
                    Path file = write("client.pem", client.certificatePem() + client.keyPem());
                    assertThat(isServed(connect(port, List.of("-cert=" + file))))
                            .as("%s", member.log())
                            .isEqualTo(client.equals(kept));
                }
            }
        }
    }

    /** etcdctl gets BoringSSL from akkad, and akkadctl has the JDK's limits on its own side too. */
    private void bothToolsTakeLongCertificates(int port, List<Issued> chain)
            throws IOException, GeneralSecurityException {
        Issued own = Issued.named("member").names(60).bySelf();
        write("member.pem", own.pem());
        write("member.key", own.keyPem());
        String certificate = "--cert=" + write("client.pem", Issued.pem(chain));
        String key = "--key=" + write("client.key", chain.get(0).keyPem());
        for (Path tool : List.of(Judges.etcdctl(), Program.CHECKOUT.resolve("bin/akkadctl"))) {
            Etcdctl client = new Etcdctl(tool, "https://127.0.0.1:" + port);
            assertThat(client.run(certificate, key, "--insecure-skip-tls-verify", "put", "k", "v")
                            .ok())
                    .isEqualTo("OK");
        }
    }

    private ClusterMember start(Program program, String urls, String... more)
            throws IOException, GeneralSecurityException {
        Issued own = Issued.named("member").bySelf();
        List<String> flags = new ArrayList<>(List.of(
                "--listen-client-urls=" + urls,
                "--advertise-client-urls=" + urls,
                "--cert-file=" + write("member.pem", own.pem()),
                "--key-file=" + write("member.key", own.keyPem())));
        flags.addAll(List.of(more));
        return TestCluster.single(program, flags.toArray(String[]::new));
    }

    /** etcd 3.5 is built with an older Go, whose rules differ, so akkad is then held against the lists alone. */
    private <T> void check(Program program, List<Form<T>> forms, Trial<T> trial) throws IOException {
        boolean isEtcd = program == Program.ETCD;
        for (Form<T> form : isEtcd && Judges.isEtcd35() ? List.<Form<T>>of() : forms) {
            boolean isAccepted = trial.isAccepted(form.input());
            if (isAccepted
                    != (isEtcd ? form.accepted().byEtcd() : form.accepted().byAkkad())) {
                surprises.add("%n%s %s %s".formatted(program, isAccepted ? "accepts" : "refuses", form.name()));
            }
        }
    }

    /** Both servers read the files again for a handshake. */
    private boolean isPresented(int port, String version, KeyForms.Texts texts) throws IOException {
        write("member.pem", texts.certificate());
        write("member.key", texts.key());
        String output = connect(port, List.of(version));
        return isServed(output) && output.contains(texts.served());
    }

    private List<String> presenting(List<Issued> chain, String... more) throws IOException {
        Issued leaf = chain.get(0);
        List<String> options = new ArrayList<>(
                List.of("-cert=" + write("client.pem", leaf.pem()), "-key=" + write("client.key", leaf.keyPem())));
        options.addAll(List.of(more));
        if (chain.size() > 1) {
            options.add("-cert_chain=" + write("chain.pem", Issued.pem(chain.subList(1, chain.size()))));
        }
        return options;
    }

    /** At the lowest security level, openssl leaves every verdict to the server. */
    private static String connect(int port, List<String> options) {
        Stream<String> command = Stream.of(
                Judges.openssl().toString(),
                "s_client",
                "-connect=127.0.0.1:" + port,
                "-ign_eof",
                "-no-CAfile",
                "-no-CApath",
                "-no-CAstore",
                "-cipher=ALL:@SECLEVEL=0");
        Shell.Result result = Shell.run(
                Duration.ofMinutes(1),
                Map.of(),
                Stream.concat(command, options.stream()).toList(),
                "GET /version HTTP/1.0\r\n\r\n");
        assertThat(result.stdout()).as(result.stderr()).contains("CONNECTED");
        return result.stdout();
    }

    private static boolean isServed(String output) {
        return output.contains("\"etcdserver\"");
    }

    /** As a second request, because etcd's plain port first looks for the protocol within 4 KiB. */
    private static boolean isServed(int port, String request) {
        try (RawHttp client = new RawHttp(port)) {
            client.send("GET /version HTTP/1.1\r\nHost: " + HeadForms.HOST + "\r\n\r\n");
            assertThat(isServed(client.body(client.head()))).isTrue();
            int status = client.send(request).head().status();
            return (status == 100 ? client.head().status() : status) == 200;
        } catch (UncheckedIOException e) {
            return refusal(e);
        }
    }

    private static boolean isAnswered(int port, List<String> headers) {
        try (RawHttp2 client = new RawHttp2(port)) {
            client.open(1, headers);
            client.send(RawHttp2.DATA, 1, 1, new byte[5]); // an empty message ends the stream
            for (RawHttp2.Frame frame = client.next(); frame != null; frame = client.next()) {
                boolean isEnd = frame.type() == RawHttp2.RESET
                        || frame.type() == RawHttp2.GO_AWAY
                        || (frame.stream() == 1 && (frame.flags() & 1) == 1);
                if (isEnd || frame.type() == RawHttp2.DATA) {
                    return !isEnd;
                }
            }
            return false;
        } catch (UncheckedIOException e) {
            return refusal(e);
        }
    }

    /** A server may close the connection before it has read all, but it may not stay silent. */
    private static boolean refusal(UncheckedIOException failure) {
        if (failure.getCause() instanceof SocketTimeoutException) {
            throw failure;
        }
        return false;
    }

    /** As a new file, so that a member notices the change. */
    private Path write(String name, String text) throws IOException {
        Path staged = Files.writeString(directory.resolve("staged"), text, ISO_8859_1);
        return Files.move(staged, directory.resolve(name), StandardCopyOption.REPLACE_EXISTING);
    }
}
