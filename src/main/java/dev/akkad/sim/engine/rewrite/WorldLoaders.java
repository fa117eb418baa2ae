package dev.akkad.sim.engine.rewrite;

import org.jspecify.annotations.Nullable;

/** Makes the loaders of one sweep's worlds, and keeps the client libraries in between. */
public final class WorldLoaders {
    private final ClassFiles files;
    private @Nullable LibraryLoader kept;
    private boolean isKeeping = true;

    public WorldLoaders(ClassFiles files) {
        this.files = files;
    }

    public synchronized WorldLoader next() {
        LibraryLoader libraries = kept == null ? new LibraryLoader(files) : kept;
        kept = null;
        WorldLoader classes = new WorldLoader(files, libraries);
        libraries.beginWorld(classes);
        return classes;
    }

    /** Leaves this world's libraries to the next. None of its code may run again. */
    public synchronized void release(WorldLoader classes) {
        if (classes.libraries().endWorld() && isKeeping) {
            kept = classes.libraries();
        }
    }

    /** The next world loads all classes anew. */
    public synchronized void discardKept() {
        kept = null;
    }

    /** From now on, each world loads all classes anew. */
    public synchronized void stopKeeping() {
        isKeeping = false;
        discardKept();
    }
}
