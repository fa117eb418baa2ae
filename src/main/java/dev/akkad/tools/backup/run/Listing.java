package dev.akkad.tools.backup.run;

import dev.akkad.tools.backup.Catalog;
import dev.akkad.tools.backup.Repository;
import dev.akkad.tools.client.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/** The last catalog. Listing takes a request for each thousand objects, so it is reused until something is due. */
final class Listing {
    private static final Duration AGE_MAX = Duration.ofMinutes(5);

    private final Repository repository;
    private final BackupMetrics metrics;
    private Catalog catalog = new Catalog(Map.of());
    private Deadline expiry = Deadline.after(Duration.ZERO);

    Listing(Repository repository, BackupMetrics metrics) {
        this.repository = repository;
        this.metrics = metrics;
    }

    synchronized Catalog recent() throws IOException {
        return expiry.isOver() ? refresh() : catalog;
    }

    synchronized Catalog refresh() throws IOException {
        catalog = repository.catalog();
        expiry = Deadline.after(AGE_MAX);
        metrics.listed(catalog);
        return catalog;
    }
}
