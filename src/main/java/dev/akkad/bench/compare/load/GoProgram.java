package dev.akkad.bench.compare.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.bench.BenchException;
import dev.akkad.bench.compare.process.Cleanup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;

/** Finds the program of {@link GoLoad}: the one that the environment names, or else a build of the checkout's. */
public final class GoProgram {
    private static final String VARIABLE = "AKKAD_GO_LOAD";
    private static final String MODULE = "src/test/go";

    private GoProgram() {}

    /** @param home the checkout or the installation */
    public static Path find(Path home, Map<String, String> environment, Consumer<String> progress)
            throws IOException, InterruptedException {
        String given = environment.getOrDefault(VARIABLE, "");
        if (!given.isEmpty()) {
            return executable(Path.of(given));
        }
        if (!Files.isDirectory(home.resolve(MODULE).resolve("load"))) {
            throw new BenchException("--load go needs a checkout of akkad, which has " + MODULE + "/load, or "
                    + VARIABLE + " set to a build of that program");
        }
        Path program = home.resolve("target/go-load").toAbsolutePath();
        Path go = go(environment);
        if (!Files.exists(program)) {
            progress.accept("building " + program + ", once");
        }
        // Every time, so that the program is never older than its sources; Go skips what is up to date.
        build(go, home.resolve(MODULE), program);
        return program;
    }

    private static Path executable(Path given) throws BenchException {
        if (!isProgram(given)) {
            throw new BenchException(VARIABLE + ": no program at " + given);
        }
        return given.toAbsolutePath();
    }

    private static Path go(Map<String, String> environment) throws BenchException {
        for (String directory : environment.getOrDefault("PATH", "").split(":", -1)) {
            Path go = Path.of(directory, "go");
            if (isProgram(go)) {
                return go.toAbsolutePath();
            }
        }
        throw new BenchException("--load go needs Go 1.27 or newer on the PATH, or " + VARIABLE + " set to a build of "
                + MODULE + "/load");
    }

    private static boolean isProgram(Path path) {
        return Files.isRegularFile(path) && Files.isExecutable(path);
    }

    /** With the settings that etcd itself is built with, so that both share Go's build cache. */
    private static void build(Path go, Path module, Path program) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(
                        go.toString(), "build", "-trimpath", "-buildvcs=false", "-o", program.toString(), "./load")
                .directory(module.toFile())
                .redirectErrorStream(true);
        builder.environment().putAll(Map.of("CGO_ENABLED", "0", "GOTOOLCHAIN", "local", "GOWORK", "off"));
        Process process = Cleanup.start(builder);
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.waitFor() != 0) {
            throw new BenchException("cannot build " + MODULE + "/load: " + output.strip());
        }
    }
}
