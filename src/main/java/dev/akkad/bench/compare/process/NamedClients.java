package dev.akkad.bench.compare.process;

import dev.akkad.base.tls.ClientTls;
import dev.akkad.base.tls.TlsException;
import dev.akkad.bench.BenchException;
import dev.akkad.tools.file.PrivateFile;
import dev.akkad.tools.pki.Authority;
import dev.akkad.tools.pki.KeyedCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Mutual TLS under one authority, for the members and for clients that they tell apart by name. */
public final class NamedClients {
    private static final Duration LIFETIME = Duration.ofDays(365);
    private static final String MEMBER = "member";

    private final Path directory;

    public NamedClients(Path directory, List<String> names) throws IOException, InterruptedException {
        this.directory = Cleanup.createDirectories(directory);
        Authority authority = Authority.create("benchmark");
        Files.writeString(authority(), authority.own().certificatePem());
        save(MEMBER, authority.issue(MEMBER, Authority.Use.BOTH, List.of(Cluster.HOST), LIFETIME));
        for (String name : names) {
            save(name, authority.issue(name, Authority.Use.CLIENT, List.of(), LIFETIME));
        }
    }

    private void save(String name, KeyedCertificate issued) throws IOException {
        Files.writeString(certificate(name), issued.certificatePem());
        PrivateFile.create(key(name)).close();
        Files.writeString(key(name), issued.keyPem());
    }

    public Certificate members() throws IOException {
        List<String> flags = Stream.of("--", "--peer-")
                .flatMap(port -> Stream.of(
                        port + "cert-file=" + certificate(MEMBER),
                        port + "key-file=" + key(MEMBER),
                        port + "trusted-ca-file=" + authority(),
                        port + "client-cert-auth=true"))
                .toList();
        try {
            return new Certificate(flags, ClientTls.context(authority(), certificate(MEMBER), key(MEMBER), false));
        } catch (TlsException e) {
            throw new BenchException("cannot use the certificate: " + e.getMessage(), e);
        }
    }

    /** The flags of one client, by name. akkadctl and the Go load take the same. */
    public Map<String, Path> flags(String name) {
        return Map.of("cacert", authority(), "cert", certificate(name), "key", key(name));
    }

    private Path authority() {
        return directory.resolve("ca.pem");
    }

    private Path certificate(String name) {
        return directory.resolve(name + ".pem");
    }

    private Path key(String name) {
        return directory.resolve(name + ".key");
    }
}
