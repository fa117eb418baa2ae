package dev.akkad.it.packaging;

import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.akkad.Eventually;
import dev.akkad.it.cluster.Leftovers;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** This machine's systemd, as the first process of a container that has no route out and leaves nothing behind. */
final class SystemdHost implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String NEEDS = "this test needs root, systemd, cgroup v2, overlayfs and FUSE: ";

    /** The cgroup comes first, because systemd takes the one in which its namespace was made for its own. */
    private static final String BOOT = """
            echo $$ >"$0/cgroup.procs" &&
              exec unshare --cgroup --ipc --mount --net --pid --uts --kill-child bash "$@"
            """;

    private final Path directory;
    private final Path cgroup;
    private @Nullable Process container;

    /** @param directory is the same inside */
    SystemdHost(Path directory) throws IOException {
        this.directory = directory;
        this.cgroup = ownCgroup().resolve("akkad-" + UUID.randomUUID());
        assumeTrue(cgroup.toFile().mkdir(), NEEDS + "cannot create " + cgroup);
    }

    private static Path ownCgroup() throws IOException {
        assumeTrue(Files.exists(Path.of("/proc/self/cgroup")), NEEDS + "there are no cgroups");
        String mountPoint = Files.readAllLines(Path.of("/proc/self/mounts")).stream()
                .map(line -> line.split(" ", -1))
                .filter(fields -> fields[2].equals("cgroup2"))
                .map(fields -> fields[1])
                .findFirst()
                .orElseGet(() -> abort(NEEDS + "cgroup2 is not mounted"));
        return Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
                .filter(line -> line.startsWith("0::"))
                .map(line -> Path.of(mountPoint, line.substring("0::".length())))
                .findFirst()
                .orElseThrow();
    }

    /** Returns a shell of root in the container. */
    BashSession boot() throws IOException {
        Path log = directory.resolve("boot.log");
        Path script = Program.CHECKOUT.resolve("src/test/resources/walks/boot-systemd.sh");
        ProcessBuilder builder = new ProcessBuilder(
                        "sh",
                        "-c",
                        BOOT,
                        cgroup.toString(),
                        script.toString(),
                        directory.toString(),
                        System.getProperty("java.home"))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().put("PATH", "/usr/sbin:/usr/bin:/sbin:/bin");
        Process started = builder.start();
        container = started;
        Leftovers.watch(started);
        Eventually.holds(
                "systemd runs or has ended",
                LIMIT,
                () -> !started.isAlive()
                        || entrance(started).filter(SystemdHost::hasBooted).isPresent());
        assumeTrue(started.isAlive(), NEEDS + Files.readString(log));
        return new BashSession(directory, Map.of(), entrance(started).orElseThrow());
    }

    /** Empty until the container has its own root, so that no command can reach the machine's systemd. */
    private static Optional<List<String>> entrance(Process container) {
        return container
                .children()
                .filter(first -> first.info().command().orElse("").endsWith("/systemd"))
                .findFirst()
                .map(systemd -> List.of(
                        "nsenter",
                        "--target=" + systemd.pid(),
                        "--ipc",
                        "--mount",
                        "--net",
                        "--pid",
                        "--uts",
                        "env",
                        "-i",
                        "PATH=/usr/sbin:/usr/bin:/sbin:/bin",
                        "JAVA_HOME=/run/java",
                        "AKKAD_NO_BUILD=1",
                        "AKKAD_JAVA_OPTS=-Xmx256m -XX:TieredStopAtLevel=1"));
    }

    private static boolean hasBooted(List<String> entrance) {
        List<String> command = Stream.concat(entrance.stream(), Stream.of("systemctl", "is-active", "default.target"))
                .toList();
        return Shell.run(LIMIT, Map.of(), command).exit() == 0;
    }

    /** The mounts end with the processes, but the cgroups would stay. */
    @Override
    public void close() throws IOException {
        if (container != null) {
            Shell.destroy(container);
        }
        Eventually.holds("the container's processes have ended", LIMIT, this::isEmpty);
        try (Stream<Path> files = Files.walk(cgroup)) {
            for (Path group : files.filter(Files::isDirectory)
                    .sorted(Comparator.reverseOrder())
                    .toList()) {
                Files.delete(group);
            }
        }
    }

    private boolean isEmpty() {
        try {
            return Files.readAllLines(cgroup.resolve("cgroup.events")).contains("populated 0");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
