package dev.akkad.it.cluster;

import dev.akkad.Tier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

/**
 * Closes every cluster and member after the test that created it, or after the class if no test was running. Their logs
 * stay only after a failure, and their ends go into the {@link FailureReport}. {@code junit-platform.properties}
 * registers it for all tests.
 */
public final class ClusterExtension
        implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {
    /** The innermost first. A JVM runs one test at a time, but a test may create clusters on any thread. */
    private static final Deque<Scope> SCOPES = new ConcurrentLinkedDeque<>();

    /** A running test or class. */
    private static final class Scope {
        private final ExtensionContext context;
        private final Deque<Runnable> closers = new ConcurrentLinkedDeque<>();
        private final Deque<Path> directories = new ConcurrentLinkedDeque<>();
        private final Queue<ClusterMember> members = new ConcurrentLinkedQueue<>();
        private boolean hasFailed;

        private Scope(ExtensionContext context) {
            this.context = context;
        }

        private boolean asksForProcesses() {
            return context.getElement()
                    .map(element -> element.getAnnotation(AsProcesses.class))
                    .filter(asked -> asked.inCheck() || Tier.current() != Tier.CHECK)
                    .isPresent();
        }

        private void close() {
            try {
                closeAll(closers);
            } catch (RuntimeException | AssertionError e) {
                if (!hasFailed) {
                    FailureReport.add(context, List.copyOf(members));
                }
                hasFailed = true;
                throw e;
            } finally {
                directories.forEach(hasFailed ? this::keep : FileTree::delete);
            }
        }

        private void keep(Path directory) {
            System.err.println("The logs of " + context.getDisplayName() + " stay in " + directory);
        }
    }

    /** The form of a member whose test names none. */
    static Form form() {
        return SCOPES.stream().anyMatch(Scope::asksForProcesses) ? Form.PROCESS : Form.THIS_JVM;
    }

    static Path newDirectory() {
        try {
            Path directory = Files.createTempDirectory("akkad-it-");
            innermost().directories.add(directory);
            return directory;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void register(ClusterMember member) {
        innermost().members.add(member);
        closeAtTheEnd(member::close);
    }

    /** @param closer must be idempotent, because the test may close earlier */
    public static void closeAtTheEnd(Runnable closer) {
        innermost().closers.push(closer);
    }

    /** Appends the test's class to the file that {@code akkad.it.starts} names, for the count of {@code bin/check}. */
    public static void countMemberJvm() {
        String file = System.getProperty("akkad.it.starts", "");
        if (file.isEmpty()) {
            return;
        }
        String line = innermost().context.getRequiredTestClass().getName() + "\n";
        try {
            Files.writeString(Path.of(file), line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Scope innermost() {
        return Objects.requireNonNull(SCOPES.peek(), "clusters exist only while JUnit runs a test or its class");
    }

    private static void closeAll(Deque<Runnable> closers) {
        try {
            for (Runnable closer = closers.poll(); closer != null; closer = closers.poll()) {
                closer.run();
            }
        } finally {
            if (!closers.isEmpty()) {
                closeAll(closers);
            }
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        SCOPES.push(new Scope(context));
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        SCOPES.push(new Scope(context));
    }

    @Override
    public void afterEach(ExtensionContext context) {
        leave(context);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        leave(context);
    }

    private static void leave(ExtensionContext context) {
        try {
            if (context.getExecutionException()
                    .filter(thrown -> !(thrown instanceof TestAbortedException))
                    .isPresent()) {
                SCOPES.forEach(scope -> scope.hasFailed = true);
                FailureReport.add(
                        context,
                        SCOPES.stream().flatMap(scope -> scope.members.stream()).toList());
            }
        } finally {
            SCOPES.pop().close();
        }
    }
}
