package dev.akkad.tools.session;

import dev.akkad.base.input.GoText;
import dev.akkad.base.input.Typed;
import dev.akkad.tools.parser.Failure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs child processes. They share our output but get no input, which may belong to an enclosing shell loop. */
public final class ChildProcesses {
    private ChildProcesses() {}

    /** Runs a command and returns its exit code. */
    public static int run(Io io, List<String> command, Map<String, String> variables)
            throws Failure, InterruptedException {
        return await(io, start(io, command, variables));
    }

    @SuppressWarnings("ReferenceEquality")
    public static Process start(Io io, List<String> command, Map<String, String> variables) throws Failure {
        io.out().flush();
        boolean isSpelled = Typed.isSpelled(String.join("", command) + String.join("", variables.values()));
        ProcessBuilder builder = new ProcessBuilder(isSpelled ? command : throughShell(command, variables));
        builder.environment().putAll(isSpelled ? variables : Map.of());
        String locale = System.getProperty("akkad.locale"); // the user's LC_ALL, which the launcher has replaced
        if (locale != null) {
            builder.environment().compute("LC_ALL", (name, ours) -> locale.isEmpty() ? null : locale);
        }
        if (io.out() == System.out || io.isTerminal()) {
            builder.inheritIO();
        } else {
            builder.redirectErrorStream(true);
        }
        try {
            return builder.redirectInput(ProcessBuilder.Redirect.DISCARD.file()).start();
        } catch (IOException e) {
            throw Failure.error("exec: " + GoText.quote(command.get(0)) + ": " + e.getMessage());
        }
    }

    /** The JDK cannot pass arbitrary bytes as arguments or variables, so the shell's printf produces them. */
    private static List<String> throughShell(List<String> command, Map<String, String> variables) {
        List<String> line = new ArrayList<>(List.of(
                "/bin/sh",
                "-c",
                "for word do shift; word=$(printf \"${word}x\"); set -- \"$@\" \"${word%x}\"; done; exec env \"$@\"",
                "sh"));
        variables.forEach((name, value) -> line.add(octal(name + "=" + value)));
        command.forEach(word -> line.add(octal(word)));
        return line;
    }

    private static String octal(String text) {
        StringBuilder escaped = new StringBuilder();
        for (byte each : Typed.bytes(text)) {
            escaped.append('\\').append(Integer.toOctalString(each & 0xff));
        }
        return escaped.toString();
    }

    /** @return its exit code */
    public static int await(Io io, Process process) throws InterruptedException {
        try {
            process.getInputStream().transferTo(io.out());
        } catch (IOException e) {
            io.err().println("akkadctl: the command's output is lost: " + e.getMessage());
        }
        io.out().flush();
        return process.waitFor();
    }
}
