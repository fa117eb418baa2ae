package dev.akkad.sim.engine.worlds;

import dev.akkad.sim.engine.rewrite.WorldLoader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the source line behind a call, as {@code File.java:12}; empty if there is none. */
final class Sites {
    private static final Pattern CLIENT_LIBRARIES = Pattern.compile(
            "(io\\.(etcd\\.jetcd|grpc|vertx)|dev\\.failsafe|com\\.google\\.common|dev\\.akkad\\.embed\\.sim)\\.");

    private final WorldLoader classes;
    private final Map<Thread, String> carried = new HashMap<>();
    private final Map<List<?>, String> lastByCall = new HashMap<>();

    Sites(WorldLoader classes) {
        this.classes = classes;
    }

    /** The innermost line of the user's own code, or else of a library that uses the client. */
    String of(StackTraceElement[] stack) {
        return Stream.of(stack)
                .filter(classes::isUsers)
                .findFirst()
                .or(() -> Stream.of(stack)
                        .filter(WorldLoader::isOfWorld)
                        .filter(frame ->
                                !CLIENT_LIBRARIES.matcher(frame.getClassName()).lookingAt())
                        .findFirst())
                .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
                .orElse("");
    }

    String current() {
        String submitter = carried.remove(Thread.currentThread());
        return submitter != null ? submitter : of(new Throwable().getStackTrace());
    }

    /** The task's first call gets the line of the current thread. */
    Runnable carry(Runnable task) {
        String site = current();
        return () -> {
            carried.put(Thread.currentThread(), site);
            try {
                task.run();
            } finally {
                carried.remove(Thread.currentThread());
            }
        };
    }

    /** A client retries and resumes on its own threads. Such a call gets the line of the last one with its identity. */
    String orLast(String site, List<?> identity) {
        if (!site.isEmpty()) {
            lastByCall.put(identity, site);
        }
        return lastByCall.getOrDefault(identity, "");
    }
}
