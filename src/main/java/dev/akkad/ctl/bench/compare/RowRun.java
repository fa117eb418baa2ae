package dev.akkad.ctl.bench.compare;

import dev.akkad.ctl.bench.BenchException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Where one trial of {@link FeatureRows} runs: its directory, and the clusters and tools that end with it. */
final class RowRun {
    /** The longest wait for anything: a restore, a replay, or the hash of a large store. */
    static final long SECONDS_MAX = 1_800;
    /** Beyond every size of these rows, which do not measure what happens at the quota. */
    private static final long QUOTA_BYTES = 64 * StorageOptions.GIB;

    private final StorageRow row;
    private final FeatureOptions options;
    private final Path goProgram;
    private final Path directory;
    private final StorageOutput output;
    private final SideBySide table;
    private final List<Cluster> clusters = new ArrayList<>();
    private final List<Tool> tools = new ArrayList<>();

    RowRun(
            StorageRow row,
            FeatureOptions options,
            Path goProgram,
            Path directory,
            StorageOutput output,
            SideBySide table)
            throws IOException, InterruptedException {
        this.row = row;
        this.options = options;
        this.goProgram = goProgram;
        this.directory = Cleanup.createDirectories(directory);
        this.output = output;
        this.table = table;
    }

    FeatureOptions options() {
        return options;
    }

    Path file(String name) {
        return directory.resolve(name);
    }

    Cluster start(Product product, int members) throws IOException, InterruptedException {
        return start(product, members, null, null);
    }

    Cluster start(Product product, int members, @Nullable Certificate certificate, Cluster.@Nullable Seed seed)
            throws IOException, InterruptedException {
        Path own = file(product.name() + clusters.size());
        Cluster cluster = Cluster.start(product.withQuota(QUOTA_BYTES), members, own, certificate, seed);
        clusters.add(cluster);
        return cluster;
    }

    StorageLoad load(Cluster cluster, int valueLength) {
        return new StorageLoad(goProgram, cluster, options.storage().space(), valueLength, output);
    }

    Tool akkadctl(String... arguments) throws IOException, InterruptedException {
        return tool(program("akkadctl"), "", List.of(arguments));
    }

    /** The path of {@code akkadctl} or {@code akkadutl}. */
    Path program(String name) throws IOException {
        return Tool.beside(options.akkad(), name);
    }

    /** Starts a program. */
    Tool tool(Path program, String javaOptions, List<String> arguments) throws IOException, InterruptedException {
        Tool tool = Tool.start(program, javaOptions, arguments, file("tool" + tools.size()));
        tools.add(tool);
        return tool;
    }

    /** Requires a restored snapshot to have the hash that its cluster had. */
    void checkRestored(Path snapshot, String expectedHash) throws IOException, InterruptedException {
        String found = tool(program("akkadutl"), "", List.of("hashkv", snapshot.toString()))
                .finish();
        if (found.lines().noneMatch(expectedHash::equals)) {
            throw new BenchException("the restored hash is " + found + ", but the cluster's is " + expectedHash);
        }
    }

    /** Adds one round's figures to the column of a server. */
    void add(Product server, int members, String what, List<Figure> figures) {
        table.add(row, members, what, server, figures);
    }

    void report(Exception failure) throws IOException {
        String servers = clusters.stream()
                .map(cluster -> ", " + cluster.product().name())
                .distinct()
                .collect(Collectors.joining());
        output.fail(row.word() + servers + ": " + failure.getMessage());
        for (Cluster cluster : clusters) {
            cluster.ended().forEach(output::progress);
        }
    }

    /** Ends all processes, and removes all files. */
    void clear() throws IOException, InterruptedException {
        tools.forEach(Tool::kill);
        for (Cluster cluster : clusters) {
            cluster.discard();
        }
        Cleanup.delete(directory);
    }
}
