package dev.akkad.ctl.command;

import dev.akkad.ctl.cli.Failure;
import dev.akkad.ctl.cli.GoText;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Other programs that a command runs. They share our output, and get no input: it may be a loop's around us. */
final class Programs {
    private Programs() {}

    /** Runs to the end. @return its exit code */
    static int run(Io io, List<String> command, Map<String, String> variables) throws Failure, InterruptedException {
        return await(io, start(io, command, variables));
    }

    static Process start(Io io, List<String> command, Map<String, String> variables) throws Failure {
        io.out().flush();
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().putAll(variables);
        if (io.out() == System.out || io.isTerminal()) {
            builder.inheritIO();
        } else {
            builder.redirectErrorStream(true);
        }
        try {
            return builder.redirectInput(ProcessBuilder.Redirect.DISCARD.file()).start();
        } catch (IOException e) {
            throw new Failure(Failure.ERROR, "exec: " + GoText.quote(command.get(0)) + ": " + e.getMessage());
        }
    }

    /** @return its exit code */
    static int await(Io io, Process process) throws InterruptedException {
        try {
            process.getInputStream().transferTo(io.out());
        } catch (IOException e) {
            io.err().println("akkadctl: the command's output is lost: " + e.getMessage());
        }
        io.out().flush();
        return process.waitFor();
    }
}
