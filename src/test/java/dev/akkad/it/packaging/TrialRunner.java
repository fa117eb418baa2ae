package dev.akkad.it.packaging;

import dev.akkad.Jdk;
import dev.akkad.it.cluster.Shell;
import dev.akkad.sim.engine.worlds.Trials;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs {@link Trials} in a JVM of their own, which works in {@code directory} and finds further classes there. */
record TrialRunner(Path directory, Duration limit) {
    private static final String TRIALS = "dev.akkad.sim.engine.worlds.";

    /** Returns what they have printed. */
    String runWith(String option, String... steps) {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "--chdir=" + directory,
                Jdk.program("java"),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UnlockExperimentalVMOptions",
                option,
                "-cp",
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                        .map(entry -> Path.of(entry).toAbsolutePath().toString())
                        .collect(Collectors.joining(File.pathSeparator, "", File.pathSeparator + directory)),
                Trials.class.getName()));
        Stream.of(steps).forEach(step -> command.add(step.contains("=") ? step : TRIALS + step));
        return Shell.run(
                        limit,
                        Map.of("AKKAD_CACHE_DIR", directory.resolve("cache").toString()),
                        command)
                .ok();
    }

    String run(String... steps) {
        return runWith("-XX:+UseSerialGC", steps);
    }

    void compile(Path source) {
        Shell.run(
                        limit,
                        Map.of(),
                        List.of(
                                Jdk.program("javac"),
                                "-cp",
                                System.getProperty("java.class.path"),
                                "-d",
                                directory.toString(),
                                source.toAbsolutePath().toString()))
                .ok();
    }

    /** Runs a method under the annotation that a report or a picture names, as the test {@code again}. */
    String runAs(String annotation, String trials, String method) throws IOException {
        compile(Files.writeString(directory.resolve("Again.java"), """
                package dev.akkad.sim.engine.worlds;

                import dev.akkad.embed.sim.*;

                class Again {
                    %s
                    void again(World world) {
                        new %s().%s(world);
                    }
                }
                """.formatted(annotation, trials, method)));
        return run("Again");
    }
}
