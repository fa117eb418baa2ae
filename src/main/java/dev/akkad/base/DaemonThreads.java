package dev.akkad.base;

import java.util.concurrent.ThreadFactory;

/** Makes threads that do not keep the JVM from exiting. Code that the simulation replays must not use it. */
public final class DaemonThreads {
    private DaemonThreads() {}

    public static Thread unstarted(String name, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        return thread;
    }

    public static Thread start(String name, Runnable work) {
        Thread thread = unstarted(name, work);
        thread.start();
        return thread;
    }

    public static ThreadFactory factory(String name) {
        return work -> unstarted(name, work);
    }
}
