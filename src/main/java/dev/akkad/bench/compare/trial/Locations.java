package dev.akkad.bench.compare.trial;

import dev.akkad.bench.BenchException;
import dev.akkad.bench.compare.load.GoProgram;
import dev.akkad.bench.compare.process.Cleanup;
import dev.akkad.bench.compare.process.Product;
import dev.akkad.bench.kube.Programs;
import dev.akkad.tools.parser.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Finds programs and the working directory: by a flag, by a variable, or in the checkout. */
public final class Locations {
    /** The launcher passes the checkout's path. */
    private final Path home = Path.of(System.getProperty("akkad.home", ""));

    private final Values flags;
    private final Consumer<String> progress;
    private @Nullable Path goProgram;

    public Locations(Values flags, Consumer<String> progress) {
        this.flags = flags;
        this.progress = progress;
    }

    public List<Product> servers() throws BenchException {
        List<Product> servers = new ArrayList<>();
        for (String name : flags.text("servers").split(",", -1)) {
            servers.add(
                    switch (name) {
                        case "etcd" -> etcd();
                        case "akkad" -> akkad();
                        default ->
                            throw new IllegalArgumentException("--servers: " + name + " (expected: etcd or akkad)");
                    });
        }
        return servers;
    }

    public Product akkad() throws BenchException {
        return product("akkad", find("akkad", null, "bin/akkad"));
    }

    public Product etcd() throws BenchException {
        return product("etcd", find("etcd", System.getenv("AKKAD_ETCD"), ".cache/tools/bin/etcd"));
    }

    /** Another build of akkad, if one was given. */
    public @Nullable Product baseline() throws BenchException {
        return flags.isGiven("baseline") ? product("akkad", flags.path("baseline")) : null;
    }

    public Programs kubernetes() throws IOException {
        return Programs.in(
                find("kubernetes", System.getenv("AKKAD_KUBERNETES"), ".cache/tools/kubernetes"), Cleanup::start);
    }

    /** The first call may build it. */
    public Path goProgram() throws IOException, InterruptedException {
        if (goProgram == null) {
            goProgram = GoProgram.find(home, System.getenv(), progress);
        }
        return goProgram;
    }

    /** Creates this process's directory, which is removed at the exit. */
    public Path createDirectory() throws IOException, InterruptedException {
        Path base = Files.createDirectories(find("dir", null, "target/bench")).toAbsolutePath();
        return Cleanup.createDirectories(Cleanup.deleteAtExit(
                base.resolve("run-" + ProcessHandle.current().pid())));
    }

    private Path find(String flag, @Nullable String variable, String usual) {
        if (flags.isGiven(flag)) {
            return flags.path(flag);
        }
        return variable == null || variable.isEmpty() ? home.resolve(usual) : Path.of(variable);
    }

    private static Product product(String name, Path program) throws BenchException {
        if (!Files.isExecutable(program)) {
            throw new BenchException("no program at " + program + " (etcd is fetched by bin/check --tools)");
        }
        return new Product(name, program.toAbsolutePath());
    }
}
