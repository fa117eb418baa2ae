package dev.akkad.bench.compare.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Ends a comparison's processes and removes its directories when the JVM exits. The main thread runs on beside the
 * shutdown hook, so it can start and create nothing once the hook has begun.
 */
public final class Cleanup {
    private static final int DELETE_TRIES_MAX = 10;
    private static final Set<Process> RUNNING = ConcurrentHashMap.newKeySet();
    private static final Set<Path> DIRECTORIES = new HashSet<>();
    private static boolean exiting;

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(Cleanup::atExit));
    }

    private Cleanup() {}

    public static synchronized Process start(ProcessBuilder builder) throws IOException, InterruptedException {
        checkNotExiting();
        Process process = builder.start();
        RUNNING.add(process);
        var unused = process.onExit().thenAccept(RUNNING::remove);
        return process;
    }

    /** Has the directory removed at the exit, with everything in it. */
    public static synchronized Path deleteAtExit(Path directory) {
        DIRECTORIES.add(directory);
        return directory;
    }

    public static synchronized Path createDirectories(Path directory) throws IOException, InterruptedException {
        checkNotExiting();
        return Files.createDirectories(directory);
    }

    /** Waits for the hook, if it runs: what it has killed is no failure of a server. */
    public static synchronized void checkNotExiting() throws InterruptedException {
        if (exiting) {
            throw new InterruptedException("interrupted");
        }
    }

    private static synchronized void atExit() {
        exiting = true;
        RUNNING.forEach(process -> process.destroyForcibly().onExit().join());
        for (Path directory : DIRECTORIES) {
            try {
                delete(directory);
            } catch (IOException e) {
                System.err.println("akkad bench: " + directory + " may be left behind: " + e);
            }
        }
    }

    /** The main thread and the hook may be deleting the same files. */
    public static void delete(Path directory) throws IOException {
        for (int tries = 0; Files.exists(directory); tries++) {
            try (Stream<Path> all = Files.walk(directory)) {
                for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                    Files.deleteIfExists(path);
                }
            } catch (UncheckedIOException | NoSuchFileException | DirectoryNotEmptyException e) {
                if (tries == DELETE_TRIES_MAX) {
                    throw new IOException("cannot remove " + directory, e);
                }
            }
        }
    }
}
