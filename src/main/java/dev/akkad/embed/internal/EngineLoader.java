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

    private static @Nullable Engine engine;

    static {
        registerAsParallelCapable();
    }

    private EngineLoader(URL[] jars) {
        super("akkad-engine", jars, ClassLoader.getPlatformClassLoader());
    }

    /** @throws IOException when the engine's jars cannot be unpacked */
    public static synchronized Engine engine() throws IOException {
        if (engine == null) {
            try {
                engine = new EngineLoader(EngineJars.unpack())
                        .loadClass(ENGINE)
                        .asSubclass(Engine.class)
                        .getConstructor()
                        .newInstance();
            } catch (ReflectiveOperationException e) {
                throw new IOException("the engine's jars are damaged: " + e, e);
            }
        }
        return engine;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        return name.startsWith(API) ? Engine.class.getClassLoader().loadClass(name) : super.loadClass(name, resolve);
    }
}
