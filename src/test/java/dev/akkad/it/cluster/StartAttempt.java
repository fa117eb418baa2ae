package dev.akkad.it.cluster;

import dev.akkad.Eventually;
import dev.akkad.member.PortDecorator;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Starts a lone member whose settings may be invalid, tries a put, and kills the member.
 *
 * @param directory for logs, and the working directory of a process
 * @param clientPort on loopback, without TLS
 */
public record StartAttempt(Path directory, int clientPort, List<String> flags, Map<String, String> environment) {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    public enum Outcome {
        SERVED,
        /** It ran, but the put failed. */
        NO_PUT,
        /** Exit code 1 or 2, with a reason. */
        REFUSED,
        /** A stack trace, another exit code, or an exit without a reason. */
        CRASHED
    }

    public record Result(Outcome outcome, String log) {
        public String lastLine() {
            return log.lines().reduce("", (earlier, later) -> later);
        }
    }

    public Result inThisJvm() throws IOException {
        return observe(JvmRun.start("attempt", flags, environment, PortDecorator.NONE, log()));
    }

    public Result asProcess(Program program) throws IOException {
        List<String> command = new ArrayList<>(List.of("env", "-C", directory.toString()));
        environment.forEach((name, value) -> command.add(name + "=" + value));
        command.add(program.executable().toAbsolutePath().toString());
        command.addAll(flags);
        // etcd's usual variables would conflict with the flags under test.
        return observe(ProcessRun.start(command, program == Program.AKKAD ? program.environment() : Map.of(), log()));
    }

    private Path log() {
        return directory.resolve("output");
    }

    private Path putLog() {
        return directory.resolve("put");
    }

    private Result observe(MemberRun member) throws IOException {
        boolean hasServed;
        boolean wasAlive;
        try {
            Eventually.holds("an open port or an exit: " + this, LIMIT, () -> !member.isAlive() || isListening());
            hasServed = member.isAlive() && put(member);
            wasAlive = member.isAlive();
        } finally {
            member.kill();
        }
        try {
            if (!member.ends(LIMIT)) {
                throw new AssertionError("the member did not end: " + this);
            }
        } catch (IllegalStateException thrownByTheMember) {
            StringWriter trace = new StringWriter();
            thrownByTheMember.printStackTrace(new PrintWriter(trace));
            return new Result(Outcome.CRASHED, trace.toString());
        }
        String log = Files.readString(log());
        if (log.matches("(?s).*\\(\\w+\\.(java|scala):\\d+\\).*")) {
            return new Result(Outcome.CRASHED, log);
        }
        if (wasAlive) {
            return hasServed
                    ? new Result(Outcome.SERVED, log)
                    : new Result(Outcome.NO_PUT, log + "etcdctl put: " + Files.readString(putLog()));
        }
        boolean isClear = !log.isBlank() && !log.contains("Exception");
        return new Result(
                isClear && List.of(1, 2).contains(member.exitCode()) ? Outcome.REFUSED : Outcome.CRASHED, log);
    }

    private boolean isListening() {
        try {
            new Socket(InetAddress.getLoopbackAddress(), clientPort).close();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private boolean put(MemberRun member) {
        ProcessRun put = ProcessRun.start(
                new Etcdctl("http://127.0.0.1:" + clientPort).command("put", "k", "v"), Map.of(), putLog());
        try {
            Eventually.holds("the end of the put", LIMIT, () -> !put.isAlive() || !member.isAlive());
            return !put.isAlive() && put.exitCode() == 0;
        } finally {
            put.kill();
        }
    }
}
