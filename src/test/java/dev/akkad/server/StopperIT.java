package dev.akkad.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Shell;
import dev.akkad.server.config.LogSettings;
import dev.akkad.server.flags.ExitCode;
import dev.akkad.server.log.LogProvider;
import dev.akkad.server.log.Logging;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An uncaught exception halts the process, whatever happens to its log line; a signal, whatever its members do. */
@Timeout(120)
@SharesTheMachine
@Group.Lifecycle
final class StopperIT {
    private static final String STUCK = "stuck";

    @ParameterizedTest
    @CsvSource({"stderr, works", "stderr, throws", "/dev/full, works", "/dev/null, works"})
    void theFailureIsNamedOnStandardError(String output, String logging) {
        Shell.Result result = run(output, logging);

        assertThat(result.exit()).isEqualTo(ExitCode.INTERNAL);
        assertThat(result.stderr())
                .containsOnlyOnce("unexpected failure, exiting")
                .contains(Failure.class.getName());
    }

    @Test
    void aBlockedLogDoesNotPreventTheHalt() {
        assertThat(run("stderr", "blocks").exit()).isEqualTo(ExitCode.INTERNAL);
    }

    @Test
    void aMemberThatNeverStopsDoesNotPreventTheHalt() {
        assertThat(run("stderr", STUCK).exit()).isEqualTo(ExitCode.STOPPED);
        assertThat(List.of(Stopper.GRACE_MILLIS, Stopper.HALT_MILLIS))
                .as("a stop that waits for nothing takes at most two seconds")
                .allMatch(millis -> millis <= 2_000);
        assertThat(Stopper.HALT_MILLIS + Stopper.JOURNAL_MILLIS)
                .as("systemd's unit and Docker kill it after ten seconds")
                .isLessThan(10_000);
    }

    private static Shell.Result run(String output, String logging) {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return Shell.run(
                Duration.ofSeconds(30),
                Map.of("CLASSPATH", System.getProperty("java.class.path")),
                List.of(java, StopperIT.class.getName(), output, logging));
    }

    public static void main(String[] arguments) throws IOException {
        LogProvider.install();
        Stopper stopper = Stopper.install();
        Logging.apply(new LogSettings("fatal", List.of(arguments[0]), false, null));
        if (arguments[1].equals(STUCK)) {
            stopper.beforehand(new Semaphore(0)::acquireUninterruptibly);
            new ProcessBuilder("sh", "-c", "kill $PPID").start();
            new Semaphore(0).acquireUninterruptibly();
        }
        throw new Failure(arguments[1]);
    }

    /** Disturbs the logger that asks for its message. */
    private static final class Failure extends RuntimeException {
        Failure(String logging) {
            super(logging);
        }

        @Override
        public String getMessage() {
            String logging = super.getMessage();
            if (logging.equals("throws")) {
                throw new StackOverflowError();
            }
            if (logging.equals("blocks")) {
                new Semaphore(0).acquireUninterruptibly();
            }
            return logging;
        }
    }
}
