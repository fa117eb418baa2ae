package dev.akkad.tools.cli;

import dev.akkad.base.input.ProcessName;
import dev.akkad.base.input.Typed;
import dev.akkad.base.tls.HandshakeLimits;
import dev.akkad.tools.cli.command.CommandTree;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Parsed;
import dev.akkad.tools.session.GlobalFlags;
import dev.akkad.tools.session.Io;
import dev.akkad.tools.session.Preload;
import dev.akkad.tools.session.Session;
import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.JdkLoggerFactory;
import java.util.List;
import java.util.Map;

/** {@code akkadctl}: a replacement for {@code etcdctl}, with additional commands. */
public final class Akkadctl {
    private Akkadctl() {}

    public static void main(String[] arguments) throws InterruptedException {
        HandshakeLimits.applyToProcess();
        Preload.forCalls();
        ProcessName.adopt();
        if (System.getProperty("slf4j.provider") == null) {
            // Set first: Netty's search for a logging framework would take longer than a client command itself.
            InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
        }
        Io io = Runner.standardIo();
        int exitCode = run("akkadctl", Typed.arguments(arguments), Typed.environment(), io);
        // No orderly shutdown: the kernel closes what is still open, and does it faster.
        // After a signal, exit would also wait for the hook that waits for this thread.
        Runtime.getRuntime().halt(exitCode);
    }

    /** Runs a command to its end; returns the exit code. */
    public static int run(String program, List<String> arguments, Map<String, String> environment, Io io)
            throws InterruptedException {
        return Runner.run(CommandTree.of(program), GlobalFlags.ALL, arguments, io, (action, line) -> {
            requireNames(line);
            try (Session session = new Session(io, environment, line)) {
                action.run(session);
            }
        });
    }

    /** Names and passwords are protobuf strings, which cannot carry bytes that are not UTF-8. */
    private static void requireNames(Parsed<Session> line) throws Failure {
        int names = switch (line.path().get(1).name()) {
            case "user", "member" -> line.words().size();
            case "role" -> Math.min(1, line.words().size());
            default -> 0;
        };
        String password =
                line.values().isGiven("new-user-password") ? line.values().text("new-user-password") : "";
        if (!Typed.isText(String.join(" ", line.words().subList(0, names)) + password)) {
            throw Failure.arguments("names and passwords must be valid UTF-8");
        }
    }
}
