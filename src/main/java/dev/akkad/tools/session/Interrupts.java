package dev.akkad.tools.session;

/** Turns SIGINT and SIGTERM into an interrupt of the creating thread, and delays exit until that thread ends. */
public final class Interrupts implements AutoCloseable {
    private final Thread owner = Thread.currentThread();
    private final Thread hook = new Thread(this::signalled, "signal");
    private boolean ignoresSignals;

    public Interrupts() {
        Runtime.getRuntime().addShutdownHook(hook);
    }

    private void signalled() {
        synchronized (this) {
            if (!ignoresSignals) {
                owner.interrupt();
            }
        }
        try {
            owner.join(); // the owner halts the JVM with its own exit code
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Ignores signals from now on; returns whether one has already arrived unnoticed. */
    public synchronized boolean ignoreFromNow() {
        ignoresSignals = true;
        return Thread.interrupted();
    }

    @Override
    public void close() {
        try {
            boolean unused = Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The JVM is shutting down and the hook is already running.
        }
    }
}
