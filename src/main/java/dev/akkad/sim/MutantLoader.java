package dev.akkad.sim;

import dev.akkad.raft.Raft;
import dev.akkad.sim.report.Trace;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Loads akkad's classes a second time, those of {@code mutants.jar} first. Libraries are shared with the rest of the
 * process, and so are the types through which a run is started.
 */
final class MutantLoader extends URLClassLoader {
    private static final String JAR = "mutants.jar";
    private static final Set<String> SHARED =
            Set.of(Trace.class.getName(), MutantRunner.class.getName(), MutantRunner.Result.class.getName());

    private static @Nullable MutantRunner runner;

    static {
        registerAsParallelCapable();
    }

    private MutantLoader(URL mutated, URL simulator, URL member) {
        super("mutants", new URL[] {mutated, simulator, member}, MutantLoader.class.getClassLoader());
    }

    /** The simulation of the mutated classes, which are loaded once per process. */
    static synchronized MutantRunner runner() {
        if (runner == null) {
            runner = load();
        }
        return runner;
    }

    /** The jar lies beside akkad.jar, or beside the build's directory of classes. */
    private static MutantRunner load() {
        URL member = locationOf(Raft.class);
        try {
            Path mutated = Path.of(member.toURI()).resolveSibling(JAR);
            if (!Files.isRegularFile(mutated)) {
                throw new FileNotFoundException(mutated + " is missing");
            }
            return new MutantLoader(mutated.toUri().toURL(), locationOf(MutantLoader.class), member)
                    .loadClass(MutatedSimulation.class.getName())
                    .asSubclass(MutantRunner.class)
                    .getConstructor()
                    .newInstance();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (URISyntaxException | ReflectiveOperationException e) {
            throw new IllegalStateException("cannot load " + JAR + ": " + e, e);
        }
    }

    private static URL locationOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("dev.akkad.") || SHARED.contains(name)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }
    }
}
