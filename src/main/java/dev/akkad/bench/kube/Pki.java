package dev.akkad.bench.kube;

import dev.akkad.base.tls.ClientTls;
import dev.akkad.base.tls.TlsException;
import dev.akkad.bench.BenchException;
import dev.akkad.tools.kubernetes.ApiClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** kubeadm's certificates (RSA 2048) for a control plane and its store, and an administrator's token. */
public final class Pki {
    /**
     * Without a version kubeadm asks the internet, without a socket it probes container runtimes, and for a loopback
     * address it needs a default route. The address here, reserved for documentation, only appears in certificates.
     */
    private static final String CONFIGURATION = """
            apiVersion: kubeadm.k8s.io/v1beta4
            kind: InitConfiguration
            localAPIEndpoint: {advertiseAddress: 192.0.2.1}
            nodeRegistration: {name: localhost, criSocket: 'unix:///dev/null'}
            ---
            apiVersion: kubeadm.k8s.io/v1beta4
            kind: ClusterConfiguration
            kubernetesVersion: %s
            certificatesDir: '%s'
            apiServer: {certSANs: [127.0.0.1]}
            """;

    /** Above the API server's own limit for a request. */
    private static final Duration SILENCE_MAX = Duration.ofMinutes(2);

    private final Path directory;
    private final String token = UUID.randomUUID().toString();

    private Pki(Path directory) {
        this.directory = directory;
    }

    /** @param directory a new one, whose parent exists */
    public static Pki make(Programs programs, Path directory) throws IOException, InterruptedException {
        Pki pki = new Pki(Files.createDirectory(
                directory.toAbsolutePath(),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"))));
        String version = programs.kubeadm("version", "--output=short");
        Path configuration = Files.writeString(
                pki.file("kubeadm.yaml"),
                CONFIGURATION.formatted(version, pki.directory.toString().replace("'", "''")));
        programs.kubeadm("init", "phase", "certs", "all", "--config=" + configuration);
        Files.writeString(pki.tokenFile(), pki.token);
        Files.writeString(pki.file("tokens.csv"), pki.token + ",admin,admin,system:masters\n");
        return pki;
    }

    /** The flags for mutual TLS that kubeadm gives a member. */
    public List<String> memberFlags() {
        return List.of(
                "--cert-file=" + file("etcd/server.crt"),
                "--key-file=" + file("etcd/server.key"),
                "--trusted-ca-file=" + file("etcd/ca.crt"),
                "--client-cert-auth=true",
                "--peer-cert-file=" + file("etcd/peer.crt"),
                "--peer-key-file=" + file("etcd/peer.key"),
                "--peer-trusted-ca-file=" + file("etcd/ca.crt"),
                "--peer-client-cert-auth=true");
    }

    List<String> apiServerFlags() {
        return List.of(
                "--etcd-cafile=" + file("etcd/ca.crt"),
                "--etcd-certfile=" + file("apiserver-etcd-client.crt"),
                "--etcd-keyfile=" + file("apiserver-etcd-client.key"),
                "--tls-cert-file=" + file("apiserver.crt"),
                "--tls-private-key-file=" + file("apiserver.key"),
                "--client-ca-file=" + authority(),
                "--token-auth-file=" + file("tokens.csv"),
                "--service-account-key-file=" + file("sa.pub"),
                "--service-account-signing-key-file=" + file("sa.key"));
    }

    /** Writes the administrator's kubeconfig. Its paths are relative to itself. */
    public Path kubeconfig(String server) throws IOException {
        return Files.writeString(Files.createTempFile(directory, "admin", ".conf"), """
                apiVersion: v1
                kind: Config
                clusters: [{name: local, cluster: {server: '%s', certificate-authority: ca.crt}}]
                users: [{name: admin, user: {tokenFile: token}}]
                contexts: [{name: local, context: {cluster: local, user: admin}}]
                current-context: local
                """.formatted(server));
    }

    /** For a client of the members. */
    public SSLContext storeClient() throws BenchException {
        return context(file("etcd/ca.crt"), file("etcd/healthcheck-client.crt"), file("etcd/healthcheck-client.key"));
    }

    ApiClient apiClient(String server) throws BenchException {
        SSLSocketFactory sockets = context(authority(), null, null).getSocketFactory();
        return new ApiClient(server, () -> sockets, () -> token, SILENCE_MAX);
    }

    /** Of the API server's certificate. */
    public Path authority() {
        return file("ca.crt");
    }

    public Path tokenFile() {
        return file("token");
    }

    private Path file(String name) {
        return directory.resolve(name);
    }

    private static SSLContext context(Path authority, @Nullable Path certificate, @Nullable Path key)
            throws BenchException {
        try {
            return ClientTls.context(authority, certificate, key, false);
        } catch (TlsException e) {
            throw new BenchException("cannot use kubeadm's certificates: " + e.getMessage(), e);
        }
    }
}
