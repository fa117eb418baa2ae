package dev.akkad.embed.internal;

import java.io.IOException;
import java.lang.module.ResolvedModule;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Loads the engine and its libraries apart from the test's. The two share the JDK and the API, and nothing else.
 *
 * <p>One loader serves all clusters, because loading is most of the first start's time. It goes when the API's own
 * loader goes.
 */
public final class EngineLoader extends URLClassLoader {
    private static final String API = "dev.akkad.embed.";
    private static final String ENGINE = "dev.akkad.sim.engine.EmbeddedEngine";

    private static final String WORLDS = "dev.akkad.sim.engine.worlds.EmbeddedWorlds";

    /** The platform's loader also finds the packages of the application's modules, such as its own Vert.x. */
    private static final Set<String> ON_MODULE_PATH = ModuleLayer.boot().configuration().modules().stream()
            .filter(module -> !isOfJdk(module))
            .flatMap(module -> module.reference().descriptor().packages().stream())
            .collect(Collectors.toUnmodifiableSet());

    private static @Nullable EngineLoader loader;
    private static @Nullable Engine engine;
    private static @Nullable WorldEngine worlds;

    static {
        registerAsParallelCapable();
    }

    private EngineLoader(URL[] jars) {
        super("akkad-engine", jars, ClassLoader.getPlatformClassLoader());
    }

    /** @throws IOException when the engine's jars cannot be unpacked or run */
    public static synchronized Engine engine() throws IOException {
        if (engine == null) {
            engine = instantiate(ENGINE, Engine.class);
        }
        return engine;
    }

    /** @throws IOException when the engine's jars cannot be unpacked or run */
    public static synchronized WorldEngine worlds() throws IOException {
        if (worlds == null) {
            worlds = instantiate(WORLDS, WorldEngine.class);
        }
        return worlds;
    }

    private static <T> T instantiate(String name, Class<T> type) throws IOException {
        if (loader == null) {
            requireUnsafe();
            loader = new EngineLoader(EngineJars.unpack());
        }
        try {
            return loader.loadClass(name).asSubclass(type).getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IOException("the engine's jars are damaged: " + e, e);
        }
    }

    /** Akka needs it. {@code java -m} does not resolve it by default, and an automatic module cannot require it. */
    private static void requireUnsafe() throws IOException {
        if (ModuleLayer.boot().findModule("jdk.unsupported").isEmpty()) {
            throw new IOException("sun.misc.Unsafe is missing: add \"requires jdk.unsupported;\" to module-info.java,"
                    + " or run java with --add-modules=jdk.unsupported");
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (name.startsWith(API)) {
            return Engine.class.getClassLoader().loadClass(name);
        }
        if (name.startsWith("jdk.jfr.")) {
            // Netty would add a listener to the flight recorder, which would keep this loader alive. The property that
            // turns that off would also apply to the test's own Netty.
            throw new ClassNotFoundException(name);
        }
        if (!ON_MODULE_PATH.contains(name.substring(0, Math.max(0, name.lastIndexOf('.'))))) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }
    }

    private static boolean isOfJdk(ResolvedModule module) {
        return module.name().startsWith("java.") || module.name().startsWith("jdk.");
    }
}
