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
import org.jspecify.annotations.Nullable;

/**
 * Loads {@code server.tracing} and its libraries, which are in the directory {@code tracing} beside akkad.jar. On the
 * class path they would slow every start, and the launcher cannot tell whether a settings file enables tracing.
 */
final class TracingLoader extends URLClassLoader {
    private static final List<String> OWN =
            List.of("dev.akkad.server.tracing.", "io.opentelemetry.", "okhttp3.", "okio.", "kotlin.");

    private static @Nullable TracingLoader instance;

    static {
        registerAsParallelCapable();
    }

    private TracingLoader(List<URL> jars) {
        super("tracing", jars.toArray(URL[]::new), TracingLoader.class.getClassLoader());
    }

    /** One for all members of the process. */
    static synchronized ClassLoader instance() throws IOException, URISyntaxException {
        if (instance == null) {
            URL akkad =
                    TracingLoader.class.getProtectionDomain().getCodeSource().getLocation();
            List<URL> jars = new ArrayList<>();
            try (DirectoryStream<Path> libraries =
                    Files.newDirectoryStream(Path.of(akkad.toURI()).resolveSibling("tracing"), "*.jar")) {
                for (Path library : libraries) {
                    jars.add(library.toUri().toURL());
                }
            }
            jars.add(akkad);
            instance = new TracingLoader(jars);
        }
        return instance;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (OWN.stream().noneMatch(name::startsWith)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }
    }
}
