package dev.akkad.it.heap;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;

/** A cgroup below that of the tests, in which the kernel kills a process that takes too much memory. */
final class MemoryLimit implements AutoCloseable {
    private final Path group;

    /** Aborts the test where this user cannot make one. */
    MemoryLimit(long bytes) throws IOException {
        List<String> groups = Files.readAllLines(Path.of("/proc/self/cgroup"));
        Optional<String> version1 =
                groups.stream().filter(line -> line.contains(":memory:")).findAny();
        String own = version1.orElse(groups.get(groups.size() - 1)).split(":", 3)[2];
        Path parent = Path.of(version1.isPresent() ? "/sys/fs/cgroup/memory" : "/sys/fs/cgroup", own);
        Assumptions.assumeTrue(
                Files.isWritable(parent)
                        && (version1.isPresent()
                                || Files.readString(parent.resolve("cgroup.subtree_control"))
                                        .contains("memory")),
                "this user cannot make a cgroup with a memory limit");
        this.group = Files.createTempDirectory(parent, "akkad-");
        Files.writeString(
                group.resolve(version1.isPresent() ? "memory.limit_in_bytes" : "memory.max"), Long.toString(bytes));
    }

    /** Runs the command that follows it under the limit. */
    List<String> entering() {
        return List.of("sh", "-c", "echo $$ >\"$0\"/cgroup.procs && exec \"$@\"", group.toString());
    }

    @Override
    public void close() throws IOException {
        Files.delete(group);
    }
}
