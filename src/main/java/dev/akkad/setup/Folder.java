package dev.akkad.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.cli.parser.PrivateFile;
import dev.akkad.pki.KeyedCertificate;
import dev.akkad.store.directory.Ownership;
import dev.akkad.store.level.Directories;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Files that appear together or not at all, and that only their owner can read. */
final class Folder {
    private final Map<String, byte[]> files = new LinkedHashMap<>();

    Folder with(String name, String text) {
        files.put(name, text.getBytes(UTF_8));
        return this;
    }

    Folder with(String name, Path original) throws IOException {
        files.put(name, Files.readAllBytes(original));
        return this;
    }

    Folder with(String certificate, String key, KeyedCertificate pair) throws IOException {
        return with(certificate, pair.certificatePem()).with(key, pair.keyPem());
    }

    Folder with(String name, Folder inner) {
        inner.files.forEach((file, bytes) -> files.put(name + "/" + file, bytes));
        return this;
    }

    /** @param place new, or an empty directory */
    void create(Path place) throws IOException {
        if (Files.exists(place)
                && !(Files.isDirectory(place) && Directories.list(place).isEmpty())) {
            throw new IOException(place + " exists already, and nothing is overwritten");
        }
        Directories.createPrivate(place);
        List<Path> written = new ArrayList<>();
        try {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                Path path = place.resolve(file.getKey());
                Directories.createPrivate(Objects.requireNonNull(path.getParent()));
                PrivateFile.create(path).close(); // fails if another process was first
                written.add(place.resolve(Path.of(file.getKey()).getName(0)));
                replace(path, file.getValue());
            }
        } catch (IOException e) {
            for (Path path : written) {
                Directories.delete(path);
            }
            throw e;
        }
    }

    /** Atomically, so that a running member never reads half of it. */
    static void replace(Path file, byte[] bytes) throws IOException {
        try (PrivateFile out = new PrivateFile(file)) {
            out.write(ByteBuffer.wrap(bytes));
            out.publish();
        }
        Ownership.follow(file.resolveSibling("."), file);
    }

    static String quoted(String text) {
        return "'" + text.replace("'", "''") + "'";
    }
}
