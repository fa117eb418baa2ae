package dev.akkad.embed.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;

/**
 * Unpacks the jars in {@code META-INF/akkad} into the user's cache, once for each version. A file is named by its hash
 * and appears by a rename, so any number of JVMs may do this at once.
 */
final class EngineJars {
    private static final String PACKED = "/META-INF/akkad/";

    /** The version, then a line for each jar in the order of the class path: hash, length, name. */
    private static final String INDEX = "index.txt";

    private EngineJars() {}

    static URL[] unpack() throws IOException {
        List<String> index;
        try (InputStream in = open(INDEX)) {
            index = new String(in.readAllBytes(), UTF_8).lines().toList();
        }
        List<String> jars = index.subList(1, index.size());
        try {
            return unpack(jars, cache().resolve("embed-" + index.get(0)), false);
        } catch (IOException unwritable) { // containers often have no home directory
            Path own = Files.createTempDirectory("akkad-embed-");
            own.toFile().deleteOnExit();
            return unpack(jars, own, true);
        }
    }

    private static URL[] unpack(List<String> jars, Path directory, boolean isTemporary) throws IOException {
        Files.createDirectories(directory);
        List<URL> urls = new ArrayList<>();
        for (String line : jars) {
            String[] fields = line.split(" ", 3);
            Path jar = directory.resolve(fields[0] + "-" + fields[2]);
            long length = Long.parseLong(fields[1]);
            if (!isThere(jar, length)) {
                copy(fields[2], jar, length);
            }
            if (isTemporary) {
                jar.toFile().deleteOnExit();
            }
            urls.add(jar.toUri().toURL());
        }
        return urls.toArray(URL[]::new);
    }

    private static boolean isThere(Path jar, long length) throws IOException {
        return Files.isReadable(jar) && Files.size(jar) == length;
    }

    private static void copy(String name, Path target, long length) throws IOException {
        Path part = Files.createTempFile(target.getParent(), name, ".part");
        try (InputStream in = open(name)) {
            Files.copy(in, part, StandardCopyOption.REPLACE_EXISTING);
            Files.move(part, target, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            if (!isThere(target, length)) { // Windows cannot replace the copy that another JVM has made and opened
                throw e;
            }
        } finally {
            Files.deleteIfExists(part);
        }
    }

    private static InputStream open(String name) throws IOException {
        InputStream in = EngineJars.class.getResourceAsStream(PACKED + name);
        if (in == null) {
            throw new IOException(PACKED + name + " is not on the class path: depend on akkad-embed");
        }
        return in;
    }

    private static Path cache() throws IOException {
        String own = System.getenv().getOrDefault("AKKAD_CACHE_DIR", "");
        String shared = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
        if (!own.isEmpty()) {
            return Path.of(own);
        }
        Path caches =
                shared.isEmpty() ? Path.of(System.getProperty("user.home", "")).resolve(".cache") : Path.of(shared);
        if (!caches.isAbsolute()) { // Java reports "?" for a user without an account
            throw new IOException("no home directory");
        }
        return caches.resolve("akkad");
    }
}
