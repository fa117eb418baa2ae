package dev.akkad.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Judges;
import dev.akkad.it.cluster.Leftovers;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.SystemCalls;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A JVM under strace that runs one command at a time. The tracer turns {@code close} into a no-op, so a descriptor
 * names one file for good, and a deleted file can still be read.
 */
final class TracedProcess implements AutoCloseable {
    private static final String DONE = "done";
    private static final String CALLS = "/^(open|mkdir|unlink|rename|link|symlink)(at2?)?$,/^rmdir$,close,lseek,"
            + "write,writev,pwrite64,sendfile,copy_file_range,ftruncate,mmap,msync,fsync,fdatasync";

    /** What the traced JVM does with a command. */
    @FunctionalInterface
    interface Commands {
        void run(List<String> words) throws IOException;
    }

    private final Path trace;
    private final Process process;
    private final Path descriptors;

    /** @param main a class whose {@code main} calls {@link #serve} */
    TracedProcess(Class<?> main, Path trace) throws IOException {
        this.trace = trace;
        List<String> command = new ArrayList<>(List.of(Judges.strace().toString(), "--output=" + trace));
        command.addAll(List.of("-A -E LD_LIBRARY_PATH -f --seccomp-bpf -q -y -x -ttt -T -s 9000000".split(" ", -1)));
        command.addAll(List.of("--trace=" + CALLS, "--inject=close:retval=0"));
        command.addAll(Fixtures.java("-XX:-UsePerfData", "-XX:+UseSerialGC", main.getName()));
        process = new ProcessBuilder(command).redirectErrorStream(true).start();
        Leftovers.watch(process);
        awaitDone();
        descriptors = Path.of(
                "/proc", "" + process.children().findFirst().orElseThrow().pid(), "fd");
    }

    /** The traced side. */
    static void serve(Commands commands) throws IOException {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        System.out.println(DONE);
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            commands.run(List.of(line.split("\t", -1)));
            System.out.println(DONE);
        }
    }

    List<SystemCalls.Call> run(List<String> words) throws IOException {
        Files.write(trace, new byte[0]);
        process.getOutputStream().write((String.join("\t", words) + "\n").getBytes(UTF_8));
        process.getOutputStream().flush();
        awaitDone();
        return SystemCalls.read(trace);
    }

    private void awaitDone() throws IOException {
        List<String> said = new ArrayList<>();
        BufferedReader output = process.inputReader(UTF_8);
        for (String line = output.readLine(); !DONE.equals(line); line = output.readLine()) {
            assertThat(line).as(() -> String.join("\n", said)).isNotNull();
            said.add(line);
        }
    }

    /** The file that was opened as {@code descriptor}, with what it holds now. */
    Path file(long descriptor) {
        return descriptors.resolve(Long.toString(descriptor));
    }

    @Override
    public void close() {
        Shell.destroy(process);
    }
}
