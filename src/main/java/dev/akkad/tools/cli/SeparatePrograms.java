package dev.akkad.tools.cli;

import dev.akkad.tools.parser.Failure;
import java.io.PrintWriter;
import java.net.MalformedURLException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Loads the simulator and the benchmarks from their jars beside akkad.jar, which are on no class path. The launcher
 * could not add them: a mistyped command or {@code local --help} needs them too, and starts as a member does.
 */
public final class SeparatePrograms {
    /** @param className has the {@link Subprogram} in its field {@code PROGRAM} */
    public record Program(String className, String jar) {
        Optional<Subprogram> load() {
            try {
                return Optional.of((Subprogram)
                        LOADER.loadClass(className).getField("PROGRAM").get(null));
            } catch (ReflectiveOperationException e) {
                return Optional.empty();
            }
        }

        /** Runs to the end; returns the exit code. */
        public int run(List<String> arguments, PrintWriter out, PrintWriter err) {
            return load().map(program -> program.run(arguments, out, err))
                    .orElseGet(() -> Subprogram.printError(
                            err, "cannot load " + beside(jar), "Install akkad again.", Failure.ERROR));
        }
    }

    public static final Program SIM = new Program("dev.akkad.sim.cli.SimProgram", "akkad-sim.jar");
    public static final Program BENCH = new Program("dev.akkad.bench.cli.BenchProgram", "akkad-bench.jar");

    private static final ClassLoader LOADER = new URLClassLoader(
            "programs", new URL[] {beside(SIM.jar), beside(BENCH.jar)}, SeparatePrograms.class.getClassLoader());

    private SeparatePrograms() {}

    private static URL beside(String jar) {
        URL akkad = SeparatePrograms.class.getProtectionDomain().getCodeSource().getLocation();
        try {
            return Path.of(akkad.toURI()).resolveSibling(jar).toUri().toURL();
        } catch (MalformedURLException | URISyntaxException e) {
            throw new IllegalStateException("cannot find " + jar + " beside " + akkad, e);
        }
    }
}
