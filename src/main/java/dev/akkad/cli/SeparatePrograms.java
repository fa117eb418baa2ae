package dev.akkad.cli;

import java.net.MalformedURLException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;

/**
 * Loads the simulator and the benchmarks from their jars beside akkad.jar, which are on no class path. The launcher
 * could not add them: a mistyped command or {@code local --help} needs them too, and starts as a member does.
 */
public final class SeparatePrograms {
    private static final String SIM_JAR = "akkad-sim.jar";
    private static final String BENCH_JAR = "akkad-bench.jar";
    private static final ClassLoader LOADER = new URLClassLoader(
            "programs", new URL[] {beside(SIM_JAR), beside(BENCH_JAR)}, SeparatePrograms.class.getClassLoader());

    private SeparatePrograms() {}

    public static Subprogram sim() {
        return load("dev.akkad.cli.sim.SimProgram", SIM_JAR);
    }

    public static Subprogram bench() {
        return load("dev.akkad.cli.bench.BenchProgram", BENCH_JAR);
    }

    private static Subprogram load(String className, String jar) {
        try {
            return (Subprogram) LOADER.loadClass(className).getField("PROGRAM").get(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot load " + beside(jar) + "; install akkad again", e);
        }
    }

    private static URL beside(String jar) {
        URL akkad = SeparatePrograms.class.getProtectionDomain().getCodeSource().getLocation();
        try {
            return Path.of(akkad.toURI()).resolveSibling(jar).toUri().toURL();
        } catch (MalformedURLException | URISyntaxException e) {
            throw new IllegalStateException("cannot find " + jar + " beside " + akkad, e);
        }
    }
}
