package dev.akkad.cli;

import dev.akkad.cli.utl.Job;
import dev.akkad.cli.utl.UtlTree;
import dev.akkad.input.ProcessName;
import dev.akkad.input.Typed;
import dev.akkad.server.log.LogProvider;
import dev.akkad.tls.HandshakeLimits;
import dev.akkad.toolkit.session.Io;
import java.util.List;

/** {@code akkadutl}: a replacement for {@code etcdutl}, for akkad's data directories and etcd's snapshot files. */
public final class Akkadutl {
    private Akkadutl() {}

    public static void main(String[] arguments) throws InterruptedException {
        ProcessName.adopt();
        LogProvider.install();
        HandshakeLimits.applyToProcess();
        int exitCode = run("akkadutl", Typed.arguments(arguments), Runner.standardIo());
        System.exit(exitCode);
    }

    /** Runs a command to its end; returns the exit code. */
    public static int run(String program, List<String> arguments, Io io) throws InterruptedException {
        return Runner.run(
                UtlTree.of(program), UtlTree.GLOBALS, arguments, io, (action, line) -> action.run(new Job(io, line)));
    }
}
