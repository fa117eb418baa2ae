package dev.akkad.tools.cli;

import dev.akkad.base.input.ProcessName;
import dev.akkad.base.input.Typed;
import dev.akkad.base.tls.HandshakeLimits;
import dev.akkad.server.log.LogProvider;
import dev.akkad.tools.cli.utl.Job;
import dev.akkad.tools.cli.utl.UtlTree;
import dev.akkad.tools.session.Io;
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
