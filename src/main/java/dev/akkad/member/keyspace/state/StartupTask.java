package dev.akkad.member.keyspace.state;

/** Work that a process does at most once, before its first machine serves, however often KeyspaceActor restarts. */
public final class StartupTask {
    private volatile boolean isPending = true;

    public boolean isPending() {
        return isPending;
    }

    /** The task has run, or the settings do not ask for it. */
    public void finish() {
        isPending = false;
    }

    /** The task is no longer needed, whether or not it has begun. */
    public void skip() {
        isPending = false;
    }
}
