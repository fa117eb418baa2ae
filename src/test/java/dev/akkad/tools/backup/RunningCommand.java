package dev.akkad.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.it.cluster.ClusterExtension;
import dev.akkad.tools.cli.Akkadctl;
import dev.akkad.tools.session.Io;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** akkadctl on a thread of this JVM. It is stopped at the end of the test. */
public final class RunningCommand {
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final FutureTask<Integer> exit;
    private final Thread thread;

    public RunningCommand(String endpoints, Object... arguments) {
        PrintStream stream = new PrintStream(output, true, StandardCharsets.UTF_8);
        this.exit = new FutureTask<>(() -> Akkadctl.run(
                "akkadctl",
                Stream.of(arguments).map(Object::toString).toList(),
                Map.of("ETCDCTL_ENDPOINTS", endpoints),
                new Io(InputStream.nullInputStream(), stream, stream, false)));
        this.thread = new Thread(exit, "akkadctl");
        thread.start();
        ClusterExtension.closeAtTheEnd(this::stop);
    }

    /** Both streams. */
    public String output() {
        return output.toString(StandardCharsets.UTF_8);
    }

    public void awaitOutput(String text) {
        await(text, () -> output().contains(text) || exit.isDone());
        assertThat(output()).contains(text);
    }

    public int awaitExit() {
        await("akkadctl exits", exit::isDone);
        try {
            return exit.get();
        } catch (ExecutionException | InterruptedException e) {
            throw new AssertionError(output(), e);
        }
    }

    /** As a signal does. */
    public int stop() {
        thread.interrupt();
        return awaitExit();
    }

    public void await(String what, BooleanSupplier condition) {
        try {
            Eventually.holds(what, Subject.LIMIT, condition);
        } catch (AssertionError e) {
            throw new AssertionError(what + ", but: " + output(), e);
        }
    }
}
