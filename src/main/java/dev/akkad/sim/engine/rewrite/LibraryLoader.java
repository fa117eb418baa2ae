package dev.akkad.sim.engine.rewrite;

import dev.akkad.sim.engine.threads.Border;
import dev.akkad.sim.engine.threads.Statics;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Loads the client libraries for one world after another, because reloading them would take a third of a world's time.
 * Their static fields still start afresh in each; see {@link StaticsRewriter}.
 *
 * <p>The JVM resolves each name only once for a loader. So this one retires if a library comes to know a class that is
 * reloaded, and the next world gets a new one. It also retires if a world uses Mockito, which remembers a loader's
 * mocks by name, and expects a class to be initialized before it is mocked.
 */
final class LibraryLoader extends ClassLoader implements Statics.Loader {
    private static final String MOCKITO = "org.mockito.";

    private final ClassFiles files;
    private @Nullable ClassLoader reloaded;
    private long world;
    private boolean hasClasses;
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

    /** Returns whether it is of use to another world. */
    boolean endWorld() {
        reloaded = null;
        return hasClasses && !isRetired;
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
        if (name.startsWith(MOCKITO)) {
            retire();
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
        hasClasses = true;
        byte[] bytes = files.rewritten(name);
        return defineClass(name, bytes, 0, bytes.length);
    }
}
