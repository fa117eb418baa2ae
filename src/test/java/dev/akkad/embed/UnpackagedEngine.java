package dev.akkad.embed;

import dev.akkad.Tier;
import dev.akkad.embed.internal.EngineLoader;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Loads the engine from the build's classes in the default tier, which does not pack {@code akkad-embed}. Every other
 * run uses the jars inside the artifact.
 */
final class UnpackagedEngine implements BeforeAllCallback {
    @Override
    public void beforeAll(ExtensionContext context) throws IOException, ReflectiveOperationException {
        Field loader = EngineLoader.class.getDeclaredField("loader");
        loader.setAccessible(true);
        if (Tier.current() == Tier.CHECK && loader.get(null) == null) {
            Constructor<EngineLoader> constructor = EngineLoader.class.getDeclaredConstructor(URL[].class);
            constructor.setAccessible(true);
            loader.set(null, constructor.newInstance((Object) classPath()));
        }
    }

    private static URL[] classPath() throws IOException {
        List<URL> urls = new ArrayList<>();
        urls.add(Path.of("src/build/embed/engine").toUri().toURL());
        urls.add(Path.of("target/classes").toUri().toURL());
        try (Stream<Path> libraries = Files.list(Path.of("target/lib"))) {
            // As in the artifact: Logback would compete with the engine's own logging.
            for (Path library : libraries
                    .filter(jar -> !jar.getFileName().toString().startsWith("logback"))
                    .sorted()
                    .toList()) {
                urls.add(library.toUri().toURL());
            }
        }
        return urls.toArray(URL[]::new);
    }
}
