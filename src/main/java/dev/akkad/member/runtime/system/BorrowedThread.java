package dev.akkad.member.runtime.system;

import akka.actor.setup.Setup;
import akka.dispatch.DispatcherPrerequisites;
import akka.dispatch.ExecutorServiceConfigurator;
import akka.dispatch.ExecutorServiceFactory;
import com.typesafe.config.Config;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/** Runs a dispatcher on a thread that outlives the actor system. Akka instantiates it by class name. */
public final class BorrowedThread extends ExecutorServiceConfigurator {
    /** Names the thread in the actor system's setup. */
    public static final class Lender extends Setup {
        private final Executor thread;

        public Lender(Executor thread) {
            this.thread = thread;
        }
    }

    private final Executor thread;

    public BorrowedThread(Config config, DispatcherPrerequisites prerequisites) {
        super(config, prerequisites);
        this.thread = prerequisites.settings().setup().get(Lender.class).orElseThrow().thread;
    }

    @Override
    public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory threads) {
        Thread.UncaughtExceptionHandler fatal = threads.newThread(() -> {}).getUncaughtExceptionHandler();
        return new ExecutorServiceFactory() {
            @Override
            public ExecutorService createExecutorService() {
                return new Loan(thread, fatal);
            }
        };
    }

    /** Shutting it down leaves the thread alone. */
    private static final class Loan extends AbstractExecutorService {
        private final Executor thread;
        private final Thread.UncaughtExceptionHandler fatal;
        private volatile boolean isOver;

        Loan(Executor thread, Thread.UncaughtExceptionHandler fatal) {
            this.thread = thread;
            this.fatal = fatal;
        }

        @Override
        public void execute(Runnable task) {
            thread.execute(() -> {
                try {
                    task.run();
                } catch (Throwable failure) { // Akka catches everything that is not fatal
                    fatal.uncaughtException(Thread.currentThread(), failure);
                } finally {
                    boolean unused = Thread.interrupted();
                }
            });
        }

        @Override
        public void shutdown() {
            isOver = true;
        }

        @Override
        public List<Runnable> shutdownNow() {
            shutdown();
            return List.of();
        }

        @Override
        public boolean isShutdown() {
            return isOver;
        }

        @Override
        public boolean isTerminated() {
            return isOver;
        }

        @Override
        public boolean awaitTermination(long time, TimeUnit unit) {
            return isOver;
        }
    }
}
