package dev.akkad.tools.cli.command.lease;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.akkad.tools.parser.Failure;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.HexFormat;

/**
 * Stops the command of a lock if akkadctl is killed, after which nobody renews the lease. It is a shell that reads a
 * pipe from akkadctl, and that becomes {@link #main} if the pipe closes before it has been dismissed.
 */
public final class Watchdog implements AutoCloseable {
    /** It outlives the signals that a terminal sends to the whole job, as akkadctl does. */
    private static final String SCRIPT =
            "trap '' HUP INT QUIT TERM; read -r pid || pid=0; [ -z \"$pid\" ] || read -r _ || exec \"$@\" \"$pid\"";

    private final Process shell;

    /** @param variable see {@link Offspring} */
    Watchdog(byte[] variable) throws Failure {
        try {
            shell = new ProcessBuilder(
                            "/bin/sh",
                            "-c",
                            SCRIPT,
                            "akkadctl-lock-watchdog",
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-Xmx32m",
                            "-XX:+UseSerialGC",
                            "-cp",
                            System.getProperty("java.class.path"),
                            Watchdog.class.getName(),
                            HexFormat.of().formatHex(variable))
                    .redirectOutput(Redirect.DISCARD)
                    .redirectError(Redirect.DISCARD)
                    .start();
        } catch (IOException e) {
            throw Failure.error("a command under a lock needs /bin/sh to watch over it: " + e.getMessage());
        }
    }

    void watch(Process command) {
        tell(Long.toString(command.pid()));
    }

    void dismiss() {
        tell("");
    }

    @Override
    public void close() {
        dismiss();
    }

    private void tell(String line) {
        try {
            shell.getOutputStream().write((line + "\n").getBytes(US_ASCII));
            shell.getOutputStream().flush();
        } catch (IOException e) {
            // Somebody has killed it, and akkadctl itself still guards the command.
        }
    }

    /** Takes the variable in hexadecimal, and the command's process id, which is 0 if it was not told. */
    public static void main(String[] arguments) {
        long end = System.nanoTime() + HeldLease.GRACE_NANOS;
        new Offspring(
                        ProcessHandle.of(Long.parseLong(arguments[1])).filter(command -> command.pid() != 0),
                        HexFormat.of().parseHex(arguments[0]))
                .stop(() -> end - System.nanoTime());
    }
}
