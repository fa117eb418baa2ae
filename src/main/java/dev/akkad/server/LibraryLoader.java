package dev.akkad.server;

import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Loads an optional package and its libraries, which are in a directory beside akkad.jar. On the class path they would
 * slow every start, and the launcher cannot tell whether a settings file asks for them.
 */
final class LibraryLoader extends URLClassLoader {
    private static final Map<String, LibraryLoader> BY_DIRECTORY = new TreeMap<>();

    private final List<String> ownPackages;

    static {
        registerAsParallelCapable();
    }

    private LibraryLoader(String directory, List<URL> jars, List<String> ownPackages) {
        super(directory, jars.toArray(URL[]::new), LibraryLoader.class.getClassLoader());
        this.ownPackages = ownPackages;
    }

    static ClassLoader tracing() throws IOException, URISyntaxException {
        return of("tracing", List.of("dev.akkad.server.tracing.", "io.opentelemetry.", "okhttp3.", "okio.", "kotlin."));
    }

    static ClassLoader storage() throws IOException, URISyntaxException {
        return of("s3", List.of("dev.akkad.tools.backup.storage.", "dev.akkad.tools.backup.Pulse", "software.amazon."));
    }

    /** One for all members of the process. */
    private static synchronized ClassLoader of(String directory, List<String> ownPackages)
            throws IOException, URISyntaxException {
        LibraryLoader instance = BY_DIRECTORY.get(directory);
        if (instance == null) {
            URL akkad =
                    LibraryLoader.class.getProtectionDomain().getCodeSource().getLocation();
            List<URL> jars = new ArrayList<>();
            try (DirectoryStream<Path> libraries =
                    Files.newDirectoryStream(Path.of(akkad.toURI()).resolveSibling(directory), "*.jar")) {
                for (Path library : libraries) {
                    jars.add(library.toUri().toURL());
                }
            }
            jars.add(akkad);
            instance = new LibraryLoader(directory, jars, ownPackages);
            BY_DIRECTORY.put(directory, instance);
        }
        return instance;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (ownPackages.stream().noneMatch(name::startsWith)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }
    }
}
