package dev.akkad.ctl.command;

/** Turns Ctrl-C and SIGTERM into an interrupt of the thread that made this. The process lives until that is done. */
final class Interrupts implements AutoCloseable {
    private final Thread owner = Thread.currentThread();
    private final Thread hook = new Thread(this::signalled, "signal");
    private boolean isDeaf;

    Interrupts() {
        Runtime.getRuntime().addShutdownHook(hook);
    }

    private void signalled() {
        synchronized (this) {
            if (!isDeaf) {
                owner.interrupt();
            }
        }
        try {
            owner.join(); // it halts the process, with an exit code of its own
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** What follows runs to its end, whatever signal comes. @return whether one has come and was not noticed yet */
    synchronized boolean ignoreFromNow() {
        isDeaf = true;
        return Thread.interrupted();
    }

    @Override
    public void close() {
        try {
            boolean unused = Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // It runs already.
        }
    }
}
