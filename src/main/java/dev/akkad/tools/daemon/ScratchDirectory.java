package dev.akkad.tools.daemon;

import dev.akkad.base.input.FileText;
import dev.akkad.store.level.Directories;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A temporary directory for secrets, which only its owner can enter. Closing deletes it, and so does a signal that ends
 * the program. The signal first interrupts the creating thread, which would otherwise go on making files.
 */
public final class ScratchDirectory implements Closeable {
    /** A thread that takes longer to give up hangs in a call that ignores interrupts, and writes nothing meanwhile. */
    private static final long PATIENCE_SECONDS = 3;

    private final Thread owner = Thread.currentThread();
    private final Thread hook = new Thread(this::signalled, "scratch");
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Consumer<String> log;
    private final Path path;

    /** @param prefix of its name */
    public ScratchDirectory(Workspace workspace, String prefix) throws IOException {
        this.log = workspace::log;
        try {
            this.path = Files.createTempDirectory(workspace.directory(), prefix);
        } catch (IOException e) {
            throw ScratchFile.unwritable(workspace.directory(), e);
        }
        Runtime.getRuntime().addShutdownHook(hook);
    }

    public Path path() {
        return path;
    }

    private void signalled() {
        owner.interrupt();
        try {
            boolean unused = closed.await(PATIENCE_SECONDS, TimeUnit.SECONDS);
            delete();
        } catch (IOException e) {
            log.accept("Error: " + FileText.of(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void delete() throws IOException {
        try {
            Directories.delete(path);
        } catch (IOException e) {
            throw new IOException("delete " + path + " yourself, because it holds secrets: " + FileText.of(e), e);
        }
    }

    @Override
    public void close() throws IOException {
        try {
            delete();
            boolean unused = Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The JVM is shutting down and the hook is already running.
        } finally {
            closed.countDown();
        }
    }
}
