package dev.akkad.sim.engine.rewrite;

import dev.akkad.sim.engine.threads.Border;
import java.util.List;
import java.util.regex.Pattern;

/** How long the worlds use a class. */
enum Lifetime {
    /** The test's own class, unchanged, with one set of static fields for all worlds. */
    SHARED,
    /** A rewritten copy that serves one world after another, and whose static fields start afresh in each. */
    RESET,
    /** A rewritten copy for each world. */
    RELOADED;

    static final String REPLACEMENTS = Border.class.getPackageName() + ".";
    static final String GRPC_ADAPTERS = "dev.akkad.embed.sim.Simulated";

    /** jetcd and what it calls. They keep no changing state in enums or interfaces, which cannot be reset. */
    static final List<String> CLIENT_LIBRARIES = List.of(
            GRPC_ADAPTERS,
            "io.etcd.jetcd.",
            "io.grpc.",
            "io.perfmark.",
            "io.vertx.grpc.",
            "dev.failsafe.",
            "com.google.common.");

    /**
     * Some must be the same as the test's: the API and JUnit. Assertions, logs and protobuf decide nothing by time.
     * Netty and Vert.x cannot run in a world, though jetcd needs their types.
     */
    private static final List<String> SHARED_LIBRARIES = List.of(
            REPLACEMENTS,
            "dev.akkad.embed.",
            "org.junit.",
            "org.opentest4j.",
            "org.assertj.",
            "org.hamcrest.",
            "org.mockito.",
            "net.bytebuddy.",
            "org.jacoco.",
            "org.slf4j.",
            "ch.qos.logback.",
            "org.apache.logging.",
            "com.google.protobuf.",
            "io.netty.",
            "io.vertx.core.");

    /** The largest classes that a world would load. protoc has generated them, so their static fields are constants. */
    private static final String JETCD_MESSAGES = "io.etcd.jetcd.api.";

    /** Parts of shared libraries that name types of libraries that are not shared. */
    private static final Pattern GLUE = Pattern.compile(".*\\.(kotlin|guava)\\..*|org\\.junit\\..*Kt(\\$.*)?");

    /** @param resetLibraries those of {@link #CLIENT_LIBRARIES} that may be reset */
    static Lifetime of(String name, List<String> resetLibraries) {
        if (isShared(name)) {
            return SHARED;
        }
        return resetLibraries.stream().anyMatch(name::startsWith) ? RESET : RELOADED;
    }

    private static boolean isShared(String name) {
        if (name.startsWith(JETCD_MESSAGES)) {
            return !name.contains("Grpc");
        }
        return SHARED_LIBRARIES.stream().anyMatch(name::startsWith)
                && !name.startsWith(GRPC_ADAPTERS)
                && !GLUE.matcher(name).matches();
    }
}
