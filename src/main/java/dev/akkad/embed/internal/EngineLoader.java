package dev.akkad.embed.internal;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import org.jspecify.annotations.Nullable;

/**
 * Loads the engine and its libraries apart from the test's. The two share the JDK and the API, and nothing else.
 *
 * <p>One loader serves all clusters, because loading is most of the first start's time. It goes when the API's own
 * loader goes.
 */
public final class EngineLoader extends URLClassLoader {
    private static final String API = "dev.akkad.embed.";
    private static final String ENGINE = "dev.akkad.engine.EmbeddedEngine";

    private static final String WORLDS = "dev.akkad.engine.worlds.EmbeddedWorlds";

    private static @Nullable EngineLoader loader;
    private static @Nullable Engine engine;
    private static @Nullable WorldEngine worlds;

    static {
        registerAsParallelCapable();
    }

    private EngineLoader(URL[] jars) {
        super("akkad-engine", jars, ClassLoader.getPlatformClassLoader());
    }

    /** @throws IOException when the engine's jars cannot be unpacked */
    public static synchronized Engine engine() throws IOException {
        if (engine == null) {
            engine = instantiate(ENGINE, Engine.class);
        }
        return engine;
    }

    /** @throws IOException when the engine's jars cannot be unpacked */
    public static synchronized WorldEngine worlds() throws IOException {
        if (worlds == null) {
            worlds = instantiate(WORLDS, WorldEngine.class);
        }
        return worlds;
    }

    private static <T> T instantiate(String name, Class<T> type) throws IOException {
        if (loader == null) {
            loader = new EngineLoader(EngineJars.unpack());
        }
        try {
            return loader.loadClass(name).asSubclass(type).getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IOException("the engine's jars are damaged: " + e, e);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        return name.startsWith(API) ? Engine.class.getClassLoader().loadClass(name) : super.loadClass(name, resolve);
    }
}
