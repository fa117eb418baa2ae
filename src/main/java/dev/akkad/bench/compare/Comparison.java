package dev.akkad.bench.compare;

import static dev.akkad.bench.compare.Row.Group.CLIENTS;
import static dev.akkad.bench.compare.Row.Group.FEATURES;
import static dev.akkad.bench.compare.Row.Group.LARGE;
import static dev.akkad.bench.compare.Row.Group.NUMBERED;
import static dev.akkad.bench.compare.Row.Group.OVERVIEW;
import static dev.akkad.bench.compare.Row.Group.STORAGE;

import dev.akkad.bench.compare.load.GoLoad;
import dev.akkad.bench.compare.probe.Disk;
import dev.akkad.bench.compare.process.Cleanup;
import dev.akkad.bench.compare.report.Output;
import dev.akkad.bench.compare.rows.LargeRows;
import dev.akkad.bench.compare.rows.RestoreRow;
import dev.akkad.bench.compare.rows.StorageRows;
import dev.akkad.bench.compare.trial.Locations;
import dev.akkad.bench.compare.trial.Options;
import dev.akkad.bench.compare.trial.Trial;
import dev.akkad.tools.parser.Invocation;
import dev.akkad.tools.parser.Values;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.LongStream;

/** One run of {@code bench compare}: checks what the rows need, runs them, and prints their table and chart. */
final class Comparison {
    /** A measurement could not be made, or a call has failed. */
    private static final int FAILED = 1;

    private final Rows rows;
    private final Options options;
    private final Output output;
    private final Locations locations;

    Comparison(Invocation call) {
        Values flags = call.flags();
        boolean goDefaults = flags.text("load").equals("go") && !flags.isGiven("rows");
        this.rows = Rows.parse(goDefaults ? GoLoad.DEFAULT_ROWS : flags.text("rows"));
        this.options = new Options(rows.names(), flags);
        this.output = new Output(call.out(), call.err(), options.path("chart"));
        this.locations = new Locations(flags, output::progress);
    }

    /** Returns the exit code. */
    int run() throws IOException, InterruptedException {
        new FlagRules(rows, options).check();
        requireServers();
        Path directory = locations.createDirectory();
        try {
            Disk.requireFree(directory, bytesNeeded());
            if (options.goLoad() || rows.has(CLIENTS, STORAGE, LARGE, FEATURES)) {
                locations.goProgram();
            }
            measure(new Trial(options, locations, output, directory));
            return output.hasFailed() ? FAILED : 0;
        } finally {
            Cleanup.delete(directory);
        }
    }

    private void measure(Trial whole) throws IOException, InterruptedException {
        for (Trial.Body body : rows.list().stream().map(Row::body).distinct().toList()) {
            Rows together = rows.filter(row -> row.body().equals(body));
            try {
                whole.nested(together.toString(), body);
            } finally {
                output.flush();
            }
            if (together.has(STORAGE)) {
                output.table().end();
            }
        }
    }

    /** A missing program must be known before the first row is measured. */
    private void requireServers() throws IOException {
        if (rows.has(NUMBERED, OVERVIEW, CLIENTS, STORAGE) || rows.take("servers")) {
            locations.servers();
        }
        if (rows.has(LARGE, FEATURES)) {
            locations.akkad();
            locations.baseline();
        }
        if (rows.hasAny("follow", "follow-into-etcd", "follow-delete")) {
            locations.etcd();
        }
        if (rows.hasAny("kubernetes", "kubernetes-old", "distance")) {
            locations.kubernetes();
        }
    }

    /** About the most disk space that a row takes. */
    private long bytesNeeded() {
        return LongStream.of(
                        rows.has(STORAGE) ? StorageRows.bytesNeeded(options) : 0,
                        rows.has(LARGE) ? LargeRows.bytesNeeded(options) : 0,
                        rows.has(FEATURES) ? Disk.LOAD_BYTES : 0,
                        rows.hasAny("restore") ? RestoreRow.bytesNeeded(options) : 0)
                .reduce(0, Math::max);
    }
}
