package dev.akkad.server;

import dev.akkad.api.call.CallTracer;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.config.TracingSettings;
import java.io.IOException;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The server's only link to tracing. Without {@code --enable-distributed-tracing} it loads no class of it. */
final class TracingHook {
    private static final Logger LOG = LoggerFactory.getLogger(TracingHook.class);

    /** From the end of the last call. {@link Stopper} allows little more. */
    private static final Duration FLUSH_DEADLINE = Duration.ofMillis(1500);

    private TracingHook() {}

    /** Null if tracing is off or cannot start: the member must serve all the same. */
    static @Nullable CallTracer start(ServerSettings settings) {
        if (settings.tracing() == null) {
            return null;
        }
        try {
            return LibraryLoader.tracing()
                    .loadClass("dev.akkad.server.tracing.OtlpTracer")
                    .asSubclass(CallTracer.class)
                    .getConstructor(TracingSettings.class, String.class)
                    .newInstance(settings.tracing(), settings.name());
        } catch (IOException | URISyntaxException | ReflectiveOperationException | LinkageError e) {
            LOG.warn(
                    "tracing is off, because it cannot start: {}",
                    String.valueOf(e.getCause() == null ? e : e.getCause()));
            return null;
        }
    }

    /** Sends the remaining spans, if there is time left since the last call ended at {@code sinceNanos}. */
    static CompletionStage<Void> stop(@Nullable CallTracer tracer, long sinceNanos) {
        if (tracer == null) {
            return CompletableFuture.completedStage(null);
        }
        return tracer.shutdown()
                .orTimeout(sinceNanos + FLUSH_DEADLINE.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS)
                .exceptionally(late -> {
                    LOG.warn("tracing: stopping before the collector has confirmed the last spans");
                    return null;
                });
    }
}
