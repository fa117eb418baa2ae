package dev.akkad.ctl.bench.compare;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The storage rows that measure what a feature of akkad costs. Each also checks the feature's result, because the
 * speed of a wrong copy means nothing. A row that fails is reported, and the next one runs.
 */
final class FeatureRows {
    /** The logs and the history that the loads of a fixed duration write, and a backup of them. */
    private static final long LOAD_BYTES = 4 * StorageOptions.GIB;

    private final FeatureOptions options;
    private final Path goProgram;
    private final Path directory;
    private final StorageOutput output;
    private final SideBySide table;

    private interface Trial {
        void on(RowRun rowRun) throws IOException, InterruptedException;
    }

    private FeatureRows(FeatureOptions options, Path goProgram, Path directory, StorageOutput output) {
        this.options = options;
        this.goProgram = goProgram;
        this.directory = directory;
        this.output = output;
        this.table = new SideBySide(output);
    }

    /** About the most disk space that a row takes. */
    static long bytesNeeded(FeatureOptions options) {
        return LOAD_BYTES + (options.storage().wants(StorageRow.RESTORE) ? RestoreRow.bytesNeeded(options) : 0);
    }

    static void run(FeatureOptions options, Path goProgram, Path directory, StorageOutput output)
            throws IOException, InterruptedException {
        output.beginTable("akkad", "etcd");
        FeatureRows rows = new FeatureRows(options, goProgram, directory, output);
        for (StorageRow row : StorageRow.values()) {
            if (options.storage().wants(row)) {
                for (Trial trial : rows.trials(row)) {
                    rows.attempt(row, trial);
                }
                rows.table.print();
            }
        }
    }

    private List<Trial> trials(StorageRow row) {
        List<Trial> trials = new ArrayList<>();
        List<Product> servers = options.servers();
        switch (row) {
            case BACKUP -> servers.forEach(server -> trials.add(rowRun -> BackupRow.measure(rowRun, server)));
            case RESTORE -> servers.forEach(server -> trials.add(rowRun -> RestoreRow.measure(rowRun, server)));
            case FOLLOW -> options.sizes(3).forEach(size -> trials.add(rowRun -> FollowRows.intoAkkad(rowRun, size)));
            case FOLLOW_INTO_ETCD ->
                options.sizes(3).forEach(size -> trials.add(rowRun -> FollowRows.intoEtcd(rowRun, size)));
            case FOLLOW_DELETE -> {
                for (int size : options.sizes(1)) {
                    servers.forEach(target -> trials.add(rowRun -> FollowRows.delete(rowRun, target, size)));
                }
            }
            case AUDIT -> trials.add(AuditRow::measure);
            case FLOOD -> servers.forEach(server -> trials.add(rowRun -> FloodRow.measure(rowRun, server)));
            default -> {}
        }
        return trials;
    }

    private void attempt(StorageRow row, Trial trial) throws IOException, InterruptedException {
        RowRun rowRun = new RowRun(row, options, goProgram, directory.resolve(row.word()), output, table);
        try {
            trial.on(rowRun);
        } catch (IOException | UncheckedIOException e) {
            Cleanup.checkNotExiting();
            rowRun.report(e);
        } finally {
            rowRun.clear();
        }
    }
}
