package dev.akkad.tools.cli.command.monitor;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.base.DaemonThreads;
import dev.akkad.tools.session.Io;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Detects {@code q} on a terminal without Enter. Uses stty, because the JDK cannot set terminal modes. */
final class QuitKey implements AutoCloseable {
    private final CountDownLatch pressed = new CountDownLatch(1);
    private final String mode;

    QuitKey(Io io) {
        this.mode = io.isTerminal() ? stty("-g") : "";
        if (!mode.isEmpty()) {
            Runtime.getRuntime().addShutdownHook(new Thread(this::close));
            stty("-icanon", "-echo");
            DaemonThreads.start("keys", () -> read(io.in()));
        }
    }

    private void read(InputStream keys) {
        try {
            for (int key = keys.read(); key >= 0; key = keys.read()) {
                if (key == 'q') {
                    pressed.countDown();
                    return;
                }
            }
        } catch (IOException e) {
            // The terminal is gone; SIGHUP will follow.
        }
    }

    /** @return whether it was pressed within that time */
    boolean await(long millis) throws InterruptedException {
        return pressed.await(millis, TimeUnit.MILLISECONDS);
    }

    /** Runs stty and returns its output, which is empty without a terminal or without stty. */
    private static String stty(String... arguments) {
        ProcessBuilder stty = new ProcessBuilder(
                Stream.concat(Stream.of("stty"), Stream.of(arguments)).toList());
        try (InputStream output =
                stty.redirectInput(ProcessBuilder.Redirect.INHERIT).start().getInputStream()) {
            return new String(output.readAllBytes(), UTF_8).strip();
        } catch (IOException e) {
            return "";
        }
    }

    @Override
    public void close() {
        if (!mode.isEmpty()) {
            stty(mode);
        }
    }
}
