package dev.akkad.tools.cli.command.lease;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * A command and all processes that it has started. One whose parent has exited is no longer a descendant, but Linux
 * still shows the variable that it has inherited. A process group would find it too, but would take the command away
 * from the terminal and its Ctrl-C. Not thread-safe.
 */
final class Offspring {
    private static final long POLL_NANOS = Duration.ofMillis(20).toNanos();

    /** Parents come first, so that a shell does not answer the end of one step with the next. */
    private final Set<ProcessHandle> known = new LinkedHashSet<>();

    private final String mark;

    /** @param variable the bytes of {@code NAME=value}, which only this command was given */
    Offspring(Optional<ProcessHandle> command, byte[] variable) {
        command.ifPresent(known::add);
        this.mark = "\0" + new String(variable, ISO_8859_1) + "\0";
    }

    /**
     * Sends SIGTERM to all, and SIGKILL to those that outlast the grace. It ignores interrupts.
     *
     * @param graceNanos what is left of the grace, which may grow or shrink
     */
    void stop(LongSupplier graceNanos) {
        running().forEach(ProcessHandle::destroy);
        while (graceNanos.getAsLong() > 0
                && (known.stream().anyMatch(Offspring::runs) || !running().isEmpty())) {
            boolean unused = Thread.interrupted();
            LockSupport.parkNanos(Math.min(POLL_NANOS, graceNanos.getAsLong()));
        }
        // Any of them may start another between the search and the signal.
        Set<ProcessHandle> killed = new LinkedHashSet<>();
        for (List<ProcessHandle> left = running(); killed.addAll(left); left = running()) {
            left.forEach(ProcessHandle::destroyForcibly);
        }
    }

    private List<ProcessHandle> running() {
        List<ProcessHandle> all = ProcessHandle.allProcesses().toList();
        for (int before = -1; before < known.size(); ) {
            before = known.size();
            for (ProcessHandle process : all) {
                if (process.parent().filter(known::contains).isPresent() || isMarked(process)) {
                    known.add(process);
                }
            }
        }
        return known.stream().filter(Offspring::runs).toList();
    }

    private boolean isMarked(ProcessHandle process) {
        return ("\0" + read(process, "environ")).contains(mark);
    }

    /** The JDK takes a zombie for alive, and in a container nobody may ever reap it. */
    private static boolean runs(ProcessHandle process) {
        return process.isAlive() && !read(process, "status").contains("\nState:\tZ");
    }

    /** Empty if the process has ended or is another user's, and on a system without {@code /proc}. */
    private static String read(ProcessHandle process, String file) {
        try (InputStream in = new FileInputStream("/proc/" + process.pid() + "/" + file)) {
            return new String(in.readAllBytes(), ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }
}
