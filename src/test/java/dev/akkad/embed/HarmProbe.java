package dev.akkad.embed;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.Socket;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Run in a JVM of its own, with the artifact in a class loader that is then dropped, as tools do that reload tests.
 * Prints whatever the clusters have changed or left behind.
 */
public final class HarmProbe {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private HarmProbe() {}

    /** @param arguments the artifact, and a data directory */
    public static void main(String[] arguments) throws Exception {
        Set<Thread> threads = Thread.getAllStackTraces().keySet();
        Set<String> settings = settings();

        WeakReference<ClassLoader> loader = use(Path.of(arguments[0]), Path.of(arguments[1]));

        settings().stream()
                .filter(each -> !settings.contains(each))
                .forEach(each -> System.out.println("set: " + each));
        for (String mapped : Files.readAllLines(Path.of("/proc/self/maps"))) {
            if (mapped.matches(".*(netty|leveldb|lz4).*\\.so.*")) {
                System.out.println("native code: " + mapped);
            }
        }
        long begin = System.nanoTime();
        while ((loader.get() != null || !left(threads).isEmpty()) && System.nanoTime() - begin < LIMIT.toNanos()) {
            System.gc();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
        }
        left(threads).forEach(name -> System.out.println("thread: " + name));
        System.out.println(loader.get() == null ? "unloaded" : "still loaded");
    }

    private static WeakReference<ClassLoader> use(Path artifact, Path data) throws Exception {
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {artifact.toUri().toURL()}, ClassLoader.getPlatformClassLoader())) {
            for (boolean isOnDisk : List.of(false, true)) {
                Object builder = loader.loadClass("dev.akkad.embed.AkkadCluster")
                        .getMethod("builder")
                        .invoke(null);
                builder.getClass().getMethod("withNodes", int.class).invoke(builder, 3);
                if (isOnDisk) {
                    builder.getClass()
                            .getMethod("withDataDirectory", Path.class)
                            .invoke(builder, data);
                    builder.getClass().getMethod("withSsl", boolean.class).invoke(builder, true);
                }
                try (AutoCloseable cluster =
                        (AutoCloseable) builder.getClass().getMethod("start").invoke(builder)) {
                    if (!isOnDisk) {
                        ask((List<?>)
                                cluster.getClass().getMethod("clientEndpoints").invoke(cluster));
                    }
                    cluster.getClass().getMethod("reset").invoke(cluster);
                }
            }
            return new WeakReference<>(loader);
        }
    }

    private static void ask(List<?> endpoints) throws IOException {
        URI endpoint = (URI) endpoints.get(0);
        for (String request : List.of(
                "POST /v3/kv/put HTTP/1.0\r\nContent-Length: 14\r\n\r\n{\"key\":\"aw==\"}",
                "GET /metrics HTTP/1.0\r\n\r\n")) {
            try (Socket socket = new Socket(endpoint.getHost(), endpoint.getPort())) {
                socket.getOutputStream().write(request.getBytes(UTF_8));
                System.out.println(new String(socket.getInputStream().readAllBytes(), UTF_8)
                        .lines()
                        .findFirst()
                        .orElse(""));
            }
        }
    }

    /** The JDK starts a few threads of its own on first use. */
    private static List<String> left(Set<Thread> before) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread ->
                        !before.contains(thread) && !thread.getClass().getName().startsWith("jdk.internal."))
                .map(Thread::getName)
                .toList();
    }

    private static Set<String> settings() {
        Set<String> settings = new HashSet<>();
        settings.add(ZoneId.systemDefault().getId()); // on first use the JDK sets a property
        System.getProperties().forEach((name, value) -> settings.add(name + "=" + value));
        Stream.of("networkaddress.cache.ttl", "networkaddress.cache.negative.ttl", "jdk.tls.disabledAlgorithms")
                .forEach(name -> settings.add(name + "=" + Security.getProperty(name)));
        settings.add(Arrays.toString(Security.getProviders()));
        return settings;
    }
}
