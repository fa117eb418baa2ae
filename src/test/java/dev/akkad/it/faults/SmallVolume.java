package dev.akkad.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.it.cluster.Leftovers;
import dev.akkad.it.cluster.Shell;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A real volume of a few hundred MiB, which a test may fill to the last byte: a tmpfs in a mount namespace of its own,
 * held by a process that ends with the test. Nothing of it is seen outside, so nothing is left behind.
 *
 * <p>Users other than root need a user namespace as well, if the machine supports them.
 */
public final class SmallVolume implements AutoCloseable {
    /** A data directory that holds only dot files still counts as new. */
    private static final String FILLER = ".filler";

    private static final int CHUNK_BYTES = 1024 * 1024;
    /** Longer than a member waits between two looks for garbage, at which it may copy a table. */
    private static final Duration REST = Duration.ofSeconds(6);

    private final Process holder;
    private final Path mountPoint;
    private final boolean isRoot;

    private SmallVolume(Process holder, Path mountPoint, boolean isRoot) {
        this.holder = holder;
        this.mountPoint = mountPoint;
        this.isRoot = isRoot;
    }

    /** Mounts it over {@code directory}, which is made. @throws IOException where the machine does not allow it */
    public static SmallVolume mount(Path directory, int mebibytes) throws IOException {
        Files.createDirectories(directory);
        boolean isRoot = "root".equals(System.getProperty("user.name"));
        List<String> command = new ArrayList<>(List.of("unshare", "--mount"));
        if (!isRoot) {
            command.addAll(List.of("--user", "--map-root-user"));
        }
        command.addAll(List.of(
                "sh",
                "-c",
                // exec, so that the process we kill is the one that holds the namespace.
                "mount -t tmpfs -o size=" + mebibytes + "m akkad-small \"$0\" && echo mounted && exec sleep 3600",
                directory.toString()));
        Process holder = new ProcessBuilder(command).redirectErrorStream(true).start();
        Leftovers.watch(holder);
        BufferedReader output = holder.inputReader(StandardCharsets.UTF_8);
        String line = output.readLine();
        if (!"mounted".equals(line)) {
            Shell.destroy(holder);
            throw new IOException("no small volume: " + line);
        }
        return new SmallVolume(holder, directory, isRoot);
    }

    /** The command through which a process sees the volume. */
    List<String> entering() {
        List<String> command = new ArrayList<>(List.of("nsenter", "--target", Long.toString(holder.pid()), "--mount"));
        if (!isRoot) {
            command.addAll(List.of("--user", "--preserve-credentials"));
        }
        // Otherwise nsenter would start in the namespace's root directory.
        command.addAll(List.of("--wd=" + Path.of("").toAbsolutePath(), "--"));
        return command;
    }

    /** The directory as this process can reach it. */
    public Path inside() {
        return Path.of("/proc/" + holder.pid() + "/root" + mountPoint);
    }

    public long usableBytes() {
        try {
            FileStore store = Files.getFileStore(inside());
            return store.getUsableSpace();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The names in its root directory. */
    List<String> names() {
        try (Stream<Path> entries = Files.list(inside())) {
            return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until nothing is written any more. */
    void awaitRest(Duration limit) {
        long[] usable = {-1};
        long[] sinceNanos = {0};
        Eventually.holds("nothing is written to the volume", limit, () -> {
            long now = usableBytes();
            if (now != usable[0]) {
                usable[0] = now;
                sinceNanos[0] = System.nanoTime();
            }
            return System.nanoTime() - sinceNanos[0] > REST.toNanos();
        });
    }

    /** Takes space until no more than {@code bytes} are usable. */
    public void leave(long bytes) {
        byte[] chunk = new byte[CHUNK_BYTES];
        try (OutputStream out =
                Files.newOutputStream(inside().resolve(FILLER), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            for (long usable = usableBytes(); usable > bytes; usable = usableBytes()) {
                out.write(chunk, 0, (int) Math.min(chunk.length, usable - bytes));
            }
        } catch (IOException e) {
            // Another process took the remaining space meanwhile.
            assertThat(usableBytes()).as("%s", e).isLessThan(CHUNK_BYTES);
        }
    }

    /** Another program takes the last inode, or gives them back. */
    void leaveInodes(boolean any) {
        String count = any ? "100000" : "$(df --output=iused \"$0\" | tail -n 1)";
        List<String> command = new ArrayList<>(entering());
        command.addAll(
                List.of("sh", "-c", "mount -o remount,nr_inodes=$((" + count + ")) \"$0\"", mountPoint.toString()));
        Shell.run(Duration.ofMinutes(1), Map.of(), command).ok();
    }

    /** Gives back what {@link #leave} took. */
    public void free() {
        try {
            Files.delete(inside().resolve(FILLER));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        Shell.destroy(holder);
    }
}
