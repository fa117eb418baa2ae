package dev.akkad.sim.engine.threads;

import java.io.IOException;
import java.net.URL;
import java.util.Enumeration;
import org.jspecify.annotations.Nullable;

/**
 * A world's class loader without its parent, for ServiceLoader. That would otherwise take providers from the parent's
 * modules, not the world's copies. The world's loader itself needs its parent, or Mockito cannot define mocks in it.
 */
public final class ServiceClassLoader extends ClassLoader {
    private final ClassLoader world;

    private ServiceClassLoader(ClassLoader world) {
        super(getPlatformClassLoader());
        this.world = world;
    }

    public static @Nullable ClassLoader of(@Nullable ClassLoader loader) {
        Life life = Life.currentOrNull();
        if (life == null) {
            return loader;
        }
        ClassLoader world = life.scheduler().classes();
        return world.equals(loader) || loader instanceof Statics.Loader ? new ServiceClassLoader(world) : loader;
    }

    public static @Nullable ClassLoader ofContext() {
        return of(Thread.currentThread().getContextClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        return world.loadClass(name);
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        return world.getResources(name);
    }
}
