package dev.akkad.engine.rewrite;

import dev.akkad.engine.threads.Border;
import dev.akkad.engine.threads.Statics;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Loads the client libraries for one world after another, because reloading them would take a third of a world's time.
 * Their static fields still start afresh in each; see {@link StaticsRewriter}.
 *
 * <p>The JVM resolves each name only once for a loader. So this one retires if a library comes to know a class that is
 * reloaded, and the next world gets a new one.
 */
final class LibraryLoader extends ClassLoader implements Statics.Loader {
    private final ClassFiles files;
    private @Nullable ClassLoader reloaded;
    private long world;
    private boolean isRetired;

    LibraryLoader(ClassFiles files) {
        super(WorldLoader.NAME, files.loader());
        this.files = files;
    }

    /** @param classes loads the new world's other classes */
    void beginWorld(ClassLoader classes) {
        reloaded = classes;
        world++;
    }

    /** Returns whether it can serve another world. */
    boolean endWorld() {
        reloaded = null;
        return !isRetired;
    }

    @Override
    public long world() {
        return world;
    }

    @Override
    public void retire() {
        isRetired = true;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (name.startsWith(Lifetime.REPLACEMENTS)) {
            return Border.class.getClassLoader().loadClass(name);
        }
        return switch (files.lifetime(name)) {
            case SHARED -> getParent().loadClass(name);
            case RESET -> define(name);
            case RELOADED -> {
                retire();
                yield Objects.requireNonNull(reloaded, "no world runs").loadClass(name);
            }
        };
    }

    private synchronized Class<?> define(String name) {
        Class<?> loaded = findLoadedClass(name);
        if (loaded != null) {
            return loaded;
        }
        if (files.exposesReloaded(name)) {
            retire();
        }
        byte[] bytes = files.rewritten(name);
        return defineClass(name, bytes, 0, bytes.length);
    }
}
