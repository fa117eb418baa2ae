package dev.akkad.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.Pki;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Which certificates and tokens are accepted: each case on akkad, and on etcd 3.7 if that is the judge. */
@Timeout(value = 240, unit = TimeUnit.SECONDS)
@SharesTheMachine
@AsProcesses // the JDK has its options for server names and renegotiation only per process
@Group.Api
final class GuardsIT {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir
    Path directory;

    private final int port = Ports.free(1).get(0);
    private final String url = "https://127.0.0.1:" + port;
    private Pki authority;
    private Pki.Pair root;

    static Stream<Program> programs() {
        return Stream.of(Program.AKKAD, Program.ETCD)
                .filter(program -> program.version().startsWith("3.7"));
    }

    /** With authentication on; the certificate is one that the JDK alone would not accept. */
    private ClusterMember start(Program program, String flag) {
        authority = new Pki(directory, "authority");
        root = authority.issue("root");
        Pki.Pair server = authority.issueAs(
                "server",
                "/",
                "sha256",
                "subjectAltName=IP:127.0.0.1,DNS:etcd_1",
                "keyUsage=keyEncipherment,dataEncipherment");
        String[] flags = {
            "--listen-client-urls=" + url,
            "--advertise-client-urls=" + url,
            "--cert-file=" + server.certificate(),
            "--key-file=" + server.key(),
            "--trusted-ca-file=" + authority.certificate(),
            flag
        };
        ClusterMember member = TestCluster.single(program, flags);
        ctl(new Etcdctl(url).akkadctl(), server, "user add root:secret").ok();
        ctl(new Etcdctl(url), server, "auth enable").ok();
        return member;
    }

    private Shell.Result ctl(Etcdctl tool, Pki.Pair as, String line) {
        return tool.run(
                LIMIT,
                "--cacert=%s --cert=%s --key=%s %s"
                        .formatted(authority.certificate(), as.certificate(), as.key(), line)
                        .split(" ", -1));
    }

    /** Returns headers and body; uses a host name with an underscore. */
    private String curl(String path, String... more) {
        String common =
                "%s -si --noproxy * --cacert %s --cert %s --key %s --resolve etcd_1:%d:127.0.0.1 https://etcd_1:%<d%s"
                        .formatted(Judges.curl(), authority.certificate(), root.certificate(), root.key(), port, path);
        return Shell.run(
                        LIMIT,
                        Map.of(),
                        Stream.concat(Stream.of(common.split(" ", -1)), Stream.of(more))
                                .toList())
                .stdout();
    }

    @ParameterizedTest
    @MethodSource("programs")
    void authenticationByCertificate(Program program) throws IOException {
        ClusterMember member = start(program, "--client-cert-auth");
        try (member) {
            Pki.Pair stranger = authority.issue("no-user");
            Etcdctl etcdctl = new Etcdctl(url);
            String lease = ctl(etcdctl, stranger, "lease grant 60").ok().split(" ", -1)[1];
            for (String line : List.of(
                    "endpoint status",
                    "member list",
                    "alarm list",
                    "lease list",
                    "lease timetolive " + lease,
                    "lease keep-alive --once " + lease)) {
                ctl(etcdctl, stranger, line).ok();
            }
            ctl(etcdctl, authority.issueAs("nameless", "/O=x", "sha256", "basicConstraints=CA:FALSE"), "member list")
                    .ok();
            ctl(etcdctl, root, "put k v --lease=" + lease).ok();
            for (String line :
                    List.of("get k", "lease list", "lease revoke " + lease, "lease timetolive --keys " + lease)) {
                assertThat(ctl(etcdctl, stranger, line).stderr()).as(line).contains("permission denied");
            }

            String empty = "@" + Files.write(directory.resolve("message"), new byte[5]);
            UnaryOperator<String> users = header -> curl(
                    "/etcdserverpb.Auth/UserList",
                    "--http2",
                    "-Hcontent-type: application/grpc",
                    header,
                    "--data-binary",
                    empty,
                    "-o/dev/null",
                    "-D-");
            assertThat(users.apply("-Hother: */*")).contains("grpc-status: 0");
            assertThat(users.apply("-Hgrpcgateway-accept: */*")).contains("etcdserver: user name is empty");

            List<String> renegotiating = List.of(
                    "sh",
                    "-c",
                    "(echo R; sleep 2) | $0 s_client -tls1_2 -connect 127.0.0.1:$1 -cert $2 -key $3",
                    Judges.openssl().toString(),
                    "" + port,
                    root.certificate().toString(),
                    root.key().toString());
            assertThat(Shell.run(LIMIT, Map.of(), renegotiating).stderr())
                    .containsPattern("(?s)RENEGOTIATING.*:error:");
        }
    }

    @ParameterizedTest
    @MethodSource("programs")
    void authenticationByToken(Program program) {
        Path key = directory.resolve("jwt.key");
        Pki.openssl("ecparam", "-name", "prime256v1", "-genkey", "-noout", "-out", key.toString());
        ClusterMember member = start(program, "--auth-token=jwt,sign-method=ES256,priv-key=" + key);
        try (member) {
            String login = curl("/v3/auth/authenticate", "-d{\"name\":\"root\",\"password\":\"secret\"}");
            assertThat(login).contains("\"token\"");
            String token = "-HAuthorization: " + login.replaceAll("(?s).*\"token\":\"([^\"]*)\".*", "$1");
            assertThat(curl("/v3/auth/user/changepw", token, "-d{\"name\":\"root\",\"password\":\"new\"}"))
                    .contains("\"header\"");

            assertThat(curl("/v3/kv/range", token, "-d{\"key\":\"aw==\"}")).contains("revision of auth store is old");
            for (String path : List.of(
                    "auth/user/list", "maintenance/status", "cluster/member/list", "lease/grant", "lease/leases")) {
                assertThat(curl("/v3/" + path, token, "-d{}"))
                        .as(path)
                        .contains(program == Program.ETCD ? "\"header\"" : "revision of auth store is old");
            }
        }
    }
}
