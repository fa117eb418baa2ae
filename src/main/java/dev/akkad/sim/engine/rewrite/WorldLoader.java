package dev.akkad.sim.engine.rewrite;

/** Reloads the test's classes for one world. Its parent has the client libraries; see {@link Lifetime}. */
public final class WorldLoader extends ClassLoader {
    static final String NAME = "world";

    private final ClassFiles files;
    private final LibraryLoader libraries;

    WorldLoader(ClassFiles files, LibraryLoader libraries) {
        super(NAME, libraries);
        this.files = files;
        this.libraries = libraries;
    }

    LibraryLoader libraries() {
        return libraries;
    }

    /** Whether an earlier world has used its client libraries. */
    public boolean hasKeptLibraries() {
        return libraries.world() > 1;
    }

    /** Whether a frame is of the program or one of its libraries. */
    public static boolean isOfWorld(StackTraceElement frame) {
        return NAME.equals(frame.getClassLoaderName());
    }

    /** Whether a frame is of the user's own code: from a directory, not from a jar. */
    public boolean isUsers(StackTraceElement frame) {
        String name = frame.getClassName();
        return isOfWorld(frame) && !name.startsWith(Lifetime.GRPC_ADAPTERS) && files.isInDirectory(name);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        return files.lifetime(name) == Lifetime.RELOADED ? define(name) : libraries.loadClass(name);
    }

    private synchronized Class<?> define(String name) {
        Class<?> loaded = findLoadedClass(name);
        if (loaded != null) {
            return loaded;
        }
        byte[] bytes = files.rewritten(name);
        return defineClass(name, bytes, 0, bytes.length);
    }
}
