package dev.akkad.tools.backup.storage;

import dev.akkad.base.DaemonThreads;
import dev.akkad.base.input.FileText;
import dev.akkad.member.consensus.witness.WitnessStore;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs a witness's requests on daemon threads, which end when they are idle. Storage that hangs blocks only them. */
final class ThreadedWitness implements WitnessStore {
    static final int WAITING_MAX = 64;

    private final WitnessObjects objects;
    private final Duration deadline;
    private final ThreadPoolExecutor threads;

    ThreadedWitness(WitnessObjects objects, int threadsMax, Duration deadline) {
        this.objects = objects;
        this.deadline = deadline;
        this.threads = new ThreadPoolExecutor(
                threadsMax,
                threadsMax,
                1,
                TimeUnit.MINUTES,
                new ArrayBlockingQueue<>(WAITING_MAX),
                ThreadedWitness::newThread);
        threads.allowCoreThreadTimeOut(true);
    }

    private static Thread newThread(Runnable work) {
        Thread thread = DaemonThreads.unstarted("akkad-witness", work);
        thread.setContextClassLoader(ThreadedWitness.class.getClassLoader()); // the SDK looks for its parts there
        return thread;
    }

    @Override
    public CompletableFuture<Void> createFolder(String folder) {
        return submit(() -> {
                    objects.createFolder(folder);
                    return folder;
                })
                .thenAccept(created -> {});
    }

    @Override
    public CompletableFuture<Boolean> create(String name, String content) {
        return submit(() -> objects.create(name, content));
    }

    @Override
    public CompletableFuture<Optional<String>> read(String name) {
        return submit(() -> objects.read(name));
    }

    @Override
    public CompletableFuture<Set<String>> list() {
        return submit(objects::list);
    }

    private <T> CompletableFuture<T> submit(Callable<T> request) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Runnable task = () -> {
            try {
                result.complete(request.call());
            } catch (Exception | LinkageError e) {
                result.completeExceptionally(e);
            }
        };
        try {
            threads.execute(task);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(new IOException(objects + ": too many requests are waiting"));
        }
        return result.orTimeout(deadline.toMillis(), TimeUnit.MILLISECONDS).exceptionallyCompose(failure -> {
            threads.remove(task); // or it would be sent when the storage returns
            String reason = failure instanceof TimeoutException ? objects + " does not answer" : FileText.of(failure);
            return CompletableFuture.failedFuture(new IOException(reason, failure));
        });
    }
}
