package dev.akkad.tools.backup.run;

import dev.akkad.base.DaemonThreads;
import dev.akkad.tools.backup.Repository;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.daemon.Task;
import dev.akkad.tools.daemon.Workspace;
import dev.akkad.tools.parser.Failure;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** What the parts of a running backup share, and their threads. The first thread that fails ends the run. */
final class Run implements AutoCloseable {
    /** With {@code --once}, for each task; more than a cluster has members. */
    private static final int ATTEMPTS = 8;

    private static final Duration PAUSE_MAX_ONCE = Duration.ofSeconds(1);

    @FunctionalInterface
    interface Work {
        void run() throws Failure, InterruptedException;
    }

    final Settings settings;
    final Repository repository;
    final Workspace workspace;
    final BackupMetrics metrics = new BackupMetrics();
    final Listing listing;
    final Clocks clocks;
    final Tenure tenure = new Tenure(this);
    final Heartbeats heartbeats = new Heartbeats(this);
    final AtomicBoolean needsSnapshot = new AtomicBoolean();

    /** It outlasts a connection, because the watch may fail over during a download. */
    final AtomicBoolean isDownloading = new AtomicBoolean();

    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
    private final BlockingQueue<Optional<Failure>> outcomes = new LinkedBlockingQueue<>();

    Run(Settings settings, Repository repository, Workspace workspace) {
        this.settings = settings;
        this.repository = repository;
        this.workspace = workspace;
        this.listing = new Listing(repository, metrics);
        this.clocks = new Clocks(workspace);
    }

    /** After damage. */
    void requestSnapshot() {
        needsSnapshot.set(true);
    }

    /** A forgotten flag must not put secrets into the storage. @param stored the id of the newest recipients */
    void requireNoDowngrade(long stored) throws Failure {
        if (repository.recipients().isEmpty() && stored != 0) {
            throw Failure.error("the backup in " + repository.storage() + " is encrypted")
                    .withHint("akkadctl: pass --encrypt-to; a backup without encryption needs another target");
        }
    }

    /** For a target that holds no backup. A process that has written to it goes on, even if it has been emptied. */
    void requireChoiceOfEncryption() throws Failure {
        boolean hasChosen = settings.unencrypted() || !repository.recipients().isEmpty();
        if (repository.storage().isBucket() && !hasChosen && !tenure.wasGranted()) {
            throw Failure.arguments("a new backup in " + repository.storage()
                            + " needs a recipient, or whoever reads the bucket gets every secret")
                    .withHint("akkadctl: pass --encrypt-to \"$(akkadutl backup keygen backup.key)\" and keep that file,"
                            + " or choose --unencrypted");
        }
    }

    Task task(String name, Duration pauseMax) {
        Task task = settings.once()
                ? new Task(name, PAUSE_MAX_ONCE, ATTEMPTS, workspace)
                : new Task(name, pauseMax, Long.MAX_VALUE, workspace);
        metrics.add(task);
        return task;
    }

    Thread start(String name, Work work) {
        Thread thread = DaemonThreads.unstarted(name, () -> perform(work));
        thread.setUncaughtExceptionHandler(
                (failed, e) -> outcomes.add(Optional.of(Failure.error(name + " failed: " + e))));
        threads.add(thread);
        thread.start();
        return thread;
    }

    private void perform(Work work) {
        try {
            work.run();
        } catch (Failure e) {
            outcomes.add(Optional.of(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            threads.remove(Thread.currentThread());
        }
    }

    /** Starts the work, and waits until it is done or any thread fails; returns false at the deadline. */
    boolean await(String name, Work work, Deadline deadline) throws Failure, InterruptedException {
        start(name, () -> {
            work.run();
            outcomes.add(Optional.empty());
        });
        Optional<Failure> outcome = outcomes.poll(deadline.atMost(Long.MAX_VALUE), TimeUnit.MILLISECONDS);
        if (outcome != null && outcome.isPresent()) {
            throw outcome.get();
        }
        return outcome != null;
    }

    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
    }
}
