package dev.akkad.tools.kubernetes;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.lineage.Position;
import dev.akkad.tools.backup.Catalog;
import dev.akkad.tools.backup.Name;
import dev.akkad.tools.backup.Origin;
import dev.akkad.tools.backup.Points;
import dev.akkad.tools.backup.Repository;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** What a founder restores. Unless an operator chooses, that is only the recent state of the lost cluster. */
record BackupChoice(long generation, long revision, long bump) {
    /** @throws IOException with the reason if there is nothing, or no clear choice */
    static BackupChoice of(Repository repository, Bootstrap bootstrap, ClusterState state) throws IOException {
        Catalog catalog = repository.restorableCatalog();
        long generation =
                bootstrap.isAutomatic() ? generationOf(state.history(), repository, catalog) : bootstrap.generation();
        Points points = new Points(repository, catalog, generation);
        Points.Point point = bootstrap.revision() == 0 ? points.newest() : points.at(bootstrap.revision());
        if (point.revision() == Long.MAX_VALUE) {
            throw new IOException("the backup's last object is damaged; akkadutl backup verify tells what is left");
        }
        if (bootstrap.isAutomatic() && state.hasServedUnseen()) {
            throw new IOException(
                    "the controller could not read the cluster, so it cannot tell if the backup is current");
        }
        if (bootstrap.isAutomatic() && point.revision() < state.settledRevision()) {
            throw new IOException("the backup ends with revision %d, and the cluster had reached %d"
                    .formatted(point.revision(), state.latestRevision()));
        }
        if (bootstrap.isAutomatic()) {
            requireNoRival(Origin.of(repository.header(point.snapshot())).at(point.revision()), points.ends(), state);
        }
        long highest = Math.max(new Points(repository, catalog, 0).highest(), state.latestRevision());
        return new BackupChoice(
                point.snapshot().generation(), point.revision(), highest - point.revision() + Lineage.REVISION_GAP);
    }

    private static void requireNoRival(Position chosen, List<Points.End> ends, ClusterState state) throws IOException {
        Optional<Points.End> rival = new BackupView(ends, "").rivalOf(chosen, state);
        if (rival.isPresent()) {
            throw new IOException("the backup's generation %d has other data: %s"
                    .formatted(rival.get().generation(), BackupView.describe(rival.get())));
        }
    }

    private static long generationOf(long history, Repository repository, Catalog catalog) throws IOException {
        if (history == 0) {
            throw new IOException("the lost cluster's history id is unknown");
        }
        for (Name snapshot : catalog.all(Name.Kind.SNAPSHOT).descendingSet()) {
            if (Origin.of(repository.header(snapshot)).history() == history) {
                return snapshot.generation();
            }
        }
        throw new IOException("%s holds nothing of this cluster's history %x".formatted(repository.storage(), history));
    }

    /** For {@code akkadutl backup restore}. */
    List<String> flags() {
        return List.of("--generation=" + generation, "--rev=" + revision, "--bump-revision=" + bump);
    }
}
