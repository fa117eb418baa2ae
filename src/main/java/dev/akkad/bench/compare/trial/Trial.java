package dev.akkad.bench.compare.trial;

import dev.akkad.bench.compare.load.GoClients;
import dev.akkad.bench.compare.load.GoLoad;
import dev.akkad.bench.compare.load.LoadGenerator;
import dev.akkad.bench.compare.probe.Disk;
import dev.akkad.bench.compare.process.Certificate;
import dev.akkad.bench.compare.process.Cleanup;
import dev.akkad.bench.compare.process.Cluster;
import dev.akkad.bench.compare.process.Product;
import dev.akkad.bench.compare.process.Tool;
import dev.akkad.bench.compare.report.Figure;
import dev.akkad.bench.compare.report.Output;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A part of a comparison, with the directory, clusters and tools that end with it. Trials nest: the comparison has one
 * for each row, and a row has one for each server or round. A trial that fails is reported, and the next one runs.
 */
public final class Trial {
    /** Beyond every size of the rows, which do not measure what happens at the quota. */
    private static final long QUOTA_BYTES = 64 * Disk.GIB;

    private final Options options;
    private final Locations locations;
    private final Output output;
    private final Path directory;
    private final List<Cluster> clusters = new ArrayList<>();
    private final List<Tool> tools = new ArrayList<>();

    public interface Body {
        void run(Trial trial) throws IOException, InterruptedException;
    }

    public interface ServerBody {
        void run(Trial trial, Product server) throws IOException, InterruptedException;
    }

    public interface Step {
        void run() throws IOException, InterruptedException;
    }

    public interface Starter {
        Cluster start(Product server, Path directory) throws IOException, InterruptedException;
    }

    public Trial(Options options, Locations locations, Output output, Path directory) {
        this.options = options;
        this.locations = locations;
        this.output = output;
        this.directory = directory;
    }

    public Options options() {
        return options;
    }

    public Locations locations() {
        return locations;
    }

    public Output output() {
        return output;
    }

    public Path file(String name) {
        return directory.resolve(name);
    }

    /** Runs a trial within this one. The title names it if it fails. */
    public void nested(String title, Body body) throws IOException, InterruptedException {
        Trial inner = new Trial(options, locations, output, Cleanup.createDirectories(file("trial")));
        try {
            inner.attempt(title, () -> body.run(inner));
        } finally {
            inner.clear();
        }
    }

    /** Runs a nested trial for each of {@code --servers}. */
    public void forEachServer(String title, ServerBody body) throws IOException, InterruptedException {
        for (Product server : locations.servers()) {
            nested(title + ", " + server.name(), inner -> body.run(inner, server));
        }
    }

    /** Runs a step, and reports its failure, so that the next step can run on the same clusters. */
    public void attempt(String title, Step step) throws IOException, InterruptedException {
        try {
            step.run();
        } catch (IOException | UncheckedIOException e) {
            Cleanup.checkNotExiting();
            output.fail(title + ": " + e.getMessage());
            for (Cluster cluster : clusters) {
                cluster.ended().forEach(output::progress);
            }
        }
    }

    public Cluster start(Product server, Starter starter) throws IOException, InterruptedException {
        Cluster cluster = starter.start(server, file(server.name() + clusters.size()));
        clusters.add(cluster);
        return cluster;
    }

    public Cluster start(Product server, int members) throws IOException, InterruptedException {
        return start(server, (product, own) -> Cluster.start(product, members, own));
    }

    public Cluster startWithLargeQuota(Product server, int members) throws IOException, InterruptedException {
        return startWithLargeQuota(server, members, null, null);
    }

    public Cluster startWithLargeQuota(
            Product server, int members, @Nullable Certificate certificate, Cluster.@Nullable Seed seed)
            throws IOException, InterruptedException {
        return start(
                server.withQuota(QUOTA_BYTES),
                (product, own) -> Cluster.start(product, members, own, certificate, seed));
    }

    /** The client that {@code --load} names. */
    public LoadGenerator generator() throws IOException, InterruptedException {
        int valueLength = options.count("value-size");
        return options.goLoad()
                ? new GoLoad(locations.goProgram(), options.space(), valueLength, options.number("compact-seconds"))
                : LoadGenerator.builtIn(options.space(), valueLength);
    }

    public GoClients load(Cluster cluster, int valueLength) throws IOException, InterruptedException {
        return new GoClients(locations.goProgram(), cluster, options.space(), valueLength, output);
    }

    public Tool akkadctl(String... arguments) throws IOException, InterruptedException {
        return tool(program("akkadctl"), "", List.of(arguments));
    }

    /** The path of {@code akkadctl} or {@code akkadutl}. */
    public Path program(String name) throws IOException {
        return Tool.beside(locations.akkad(), name);
    }

    /** Starts a program. */
    public Tool tool(Path program, String javaOptions, List<String> arguments)
            throws IOException, InterruptedException {
        Tool tool = Tool.start(program, javaOptions, arguments, file("tool" + tools.size()));
        tools.add(tool);
        return tool;
    }

    /** Adds one round's figures to the column of a server. */
    public void add(String row, Product server, int members, String what, List<Figure> figures) {
        output.add("`" + row + "`, " + Cluster.title(members) + ", " + what, "", server.name(), figures);
    }

    private void clear() throws IOException, InterruptedException {
        tools.forEach(Tool::kill);
        for (Cluster cluster : clusters) {
            cluster.discard();
        }
        Cleanup.delete(directory);
    }
}
