package dev.akkad.bench.compare.process;

import dev.akkad.tls.SelfSigned;
import dev.akkad.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Mutual TLS for clients that a member tells apart by their certificates' names, as {@code --client-limits} does. */
public final class NamedClients {
    private final Path directory;
    private final TlsFiles server;
    private final Map<String, TlsFiles> clients = new LinkedHashMap<>();

    public NamedClients(Path directory, List<String> names) throws IOException {
        SecureRandom random = new SecureRandom();
        this.directory = directory;
        this.server = SelfSigned.files(directory, List.of(Cluster.HOST), Instant.now(), 1, random);
        for (String name : names) {
            clients.put(name, SelfSigned.clientFiles(directory.resolve(name), name, Instant.now(), random));
        }
    }

    /** For the members. There is no authority: they trust each client's own certificate. */
    public Certificate members() throws IOException {
        StringBuilder trusted = new StringBuilder(Files.readString(server.certificate()));
        for (TlsFiles client : clients.values()) {
            trusted.append(Files.readString(client.certificate()));
        }
        return Certificate.of(server, Files.writeString(directory.resolve("trusted.pem"), trusted));
    }

    /** The flags of one client, by name. akkadctl and the Go load take the same. */
    public Map<String, Path> flags(String name) {
        TlsFiles client = Objects.requireNonNull(clients.get(name), name);
        return Map.of("cacert", server.certificate(), "cert", client.certificate(), "key", client.key());
    }
}
