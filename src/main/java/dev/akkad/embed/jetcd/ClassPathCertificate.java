package dev.akkad.embed.jetcd;

import dev.akkad.embed.AkkadException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Gives a member the certificate and key that jetcd would mount into its container. */
final class ClassPathCertificate {
    private static final String MOUNTED_CERTIFICATE = "/etc/ssl/etcd/server.pem";
    private static final String MOUNTED_KEY = "/etc/ssl/etcd/server-key.pem";

    private ClassPathCertificate() {}

    static List<String> addTo(List<String> flags, String member) {
        String certificate = file("ssl/cert/" + member + ".pem").toString();
        String key = file("ssl/cert/" + member + "-key.pem").toString();
        return Stream.concat(
                        Stream.of("--cert-file=" + MOUNTED_CERTIFICATE, "--key-file=" + MOUNTED_KEY), flags.stream())
                .map(flag -> flag.replace(MOUNTED_CERTIFICATE, certificate).replace(MOUNTED_KEY, key))
                .toList();
    }

    private static Path file(String resource) {
        ClassLoader loader =
                Objects.requireNonNullElse(Thread.currentThread().getContextClassLoader(), Etcd.class.getClassLoader());
        URL found = loader.getResource(resource);
        if (found == null) {
            throw new AkkadException("withSsl(true) needs " + resource + " on the class path", null);
        }
        try {
            return found.getProtocol().equals("file") ? Path.of(found.toURI()) : unpack(found);
        } catch (IOException | URISyntaxException e) {
            throw new AkkadException("cannot read " + found + ": " + e, e);
        }
    }

    private static Path unpack(URL resource) throws IOException {
        Path copy = Files.createTempFile("akkad-tls-", ".pem");
        copy.toFile().deleteOnExit();
        try (InputStream in = resource.openStream()) {
            return Files.write(copy, in.readAllBytes());
        }
    }
}
