package dev.akkad.it.cluster;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A member as a process of its own. */
record ProcessRun(Process process) implements MemberRun {
    static ProcessRun start(List<String> command, Map<String, String> environment, Path log) {
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().putAll(environment);
        try {
            Process process = builder.start();
            Leftovers.watch(process);
            return new ProcessRun(process);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public boolean isAlive() {
        return process.isAlive();
    }

    @Override
    public void terminate() {
        Shell.signal("TERM", process.pid());
    }

    @Override
    public void kill() {
        Shell.destroy(process);
    }

    @Override
    public boolean ends(Duration limit) {
        return Shell.ends(process, limit);
    }

    @Override
    public int exitCode() {
        return process.exitValue();
    }
}
