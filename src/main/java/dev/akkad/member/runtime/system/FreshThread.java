package dev.akkad.member.runtime.system;

import dev.akkad.base.DaemonThreads;
import java.util.concurrent.Executor;

/** Runs each task on a new thread; for rare work that blocks until an actor system has ended. */
public final class FreshThread implements Executor {
    private final String name;

    public FreshThread(String name) {
        this.name = name;
    }

    @Override
    public void execute(Runnable work) {
        DaemonThreads.start(name, work);
    }
}
