package dev.akkad.it.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.bench.compare.load.GoProgram;
import dev.akkad.it.cluster.Program;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Everything at once, as a site runs it. {@code docs/internals/testing.md} explains the properties. */
@Timeout(value = 2, unit = TimeUnit.DAYS)
final class LongRunIT {
    private static final long SEED = Long.getLong("akkad.site.seed", 1);
    private static final Duration LENGTH = Duration.ofMinutes(Long.getLong("akkad.site.minutes", 0));

    /** In a shorter run, {@link Levels} would take the console's charts, which fill for 15 minutes, for a leak. */
    private static final Duration LENGTH_MIN = Duration.ofMinutes(45);

    private static final Path PACKAGE =
            Program.CHECKOUT.resolve(System.getProperty("akkad.site.package", "target/akkad.deb"));
    private static final String INCIDENTS = System.getProperty("akkad.site.incidents", ".*");

    /** Each alone, so that a majority must serve during the partition, and the volume predates a recovery. */
    private static final List<Incident> LAST = List.of(Incident.PARTITION, Incident.OLD_VOLUME, Incident.REHEARSAL);

    /** Another incident would excuse their failures, so they come once more, alone. */
    private static final List<Incident> AGAIN = List.of(Incident.BURST, Incident.LARGE_VALUES);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    @Group.Site
    void threeMembersKeepTheGuaranteesThroughEveryIncident() throws Exception {
        run(false);
    }

    @Test
    @Group.SitePair
    void aPairKeepsTheGuaranteesThroughEveryIncident() throws Exception {
        run(true);
    }

    private void run(boolean isPair) throws Exception {
        assumeFalse(Judges.isEtcd35(), "this test needs Go 1.27, for etcd's client");
        if (!LENGTH.isZero()) {
            assertThat(LENGTH).as("akkad.site.minutes, for the check for leaks").isGreaterThanOrEqualTo(LENGTH_MIN);
        }
        List<Incident> deck = Stream.of(Incident.values())
                .filter(incident -> incident.name().matches(INCIDENTS))
                .filter(incident -> isPair || incident != Incident.LOST_WITNESS)
                .toList();
        assertThat(deck).isNotEmpty();
        Violations.log("seed " + SEED + ", in " + directory);
        Catalog catalog = new Catalog(LENGTH.isZero() ? 500 : 5_000);
        Path goLoad = GoProgram.find(Program.CHECKOUT, System.getenv(), Violations::log);
        // The optimizing compiler does not pay off in the short form.
        try (Site site = new Site(directory, goLoad, isPair, LENGTH.isZero() ? "-XX:TieredStopAtLevel=1" : "");
                Traffic traffic = new Traffic(site, catalog)) {
            site.prepare(PACKAGE, SEED % 2 == 0);
            site.services().forEach(Service::start);
            Operator operator = new Operator(site);
            operator.addUsers();
            Neighbours.moveIn(site);
            traffic.insist("the catalog is filled", catalog::fill);
            traffic.start();
            operator.settle();
            if (!isPair) {
                operator.awaitFollowersCommit();
            }
            Thread renewals = site.violations().start("renewals", () -> renewUntilInterrupted(operator));
            try {
                Fleet fleet = new Fleet(traffic, LENGTH.isZero() ? 2_000 : 5_000);
                play(site, operator, new Incidents(site, operator, traffic, catalog, fleet, SEED), deck);
                traffic.awaitEach("lists the catalog");
            } finally {
                renewals.interrupt();
                renewals.join();
            }
            Violations.log(traffic.successes().toString());
            site.services().forEach(Service::checkLog);
            site.run("grep -q app/one/head prod/*/audit*.log").ok();
            site.violations().check();
        }
    }

    private static void renewUntilInterrupted(Operator operator) {
        while (!Thread.interrupted()) {
            CompletableFuture.runAsync(operator::renewCertificates).join();
            LockSupport.parkNanos(Site.CERTIFICATE_LIFE.dividedBy(3).toNanos());
        }
    }

    private static void play(Site site, Operator operator, Incidents incidents, List<Incident> deck) {
        List<Levels> levels = List.of();
        if (LENGTH.isZero()) {
            incidents.play(
                    deck.stream().filter(incident -> !LAST.contains(incident)).toList(), Set.of(), () -> true);
        } else {
            long end = System.nanoTime() + LENGTH.toNanos();
            levels = playWithoutRestarts(site, operator, incidents, deck, end - LENGTH.toNanos() / 2);
            incidents.play(deck, Set.of(), () -> true);
            while (System.nanoTime() < end) {
                incidents.play(deck, Set.of(), () -> System.nanoTime() < end);
            }
        }
        Stream.concat(LAST.stream(), AGAIN.stream())
                .filter(deck::contains)
                .forEach(incident -> incidents.play(List.of(incident), Set.of(), () -> true));
        // Last, so that a leak does not hide what the second half would find.
        levels.forEach(Levels::check);
    }

    /** A restart hides a leak, so one member and the backup run throughout the first half. */
    private static List<Levels> playWithoutRestarts(
            Site site, Operator operator, Incidents incidents, List<Incident> all, long end) {
        Service spared = site.members().get(Math.floorMod(SEED, site.members().size()));
        List<Levels> levels =
                List.of(new Levels(site, spared, "prod/" + spared.name()), new Levels(site, site.backup(), "backups"));
        List<Incident> deck =
                all.stream().filter(incident -> !incident.endsOthers()).toList();
        while (System.nanoTime() < end) {
            incidents.play(deck, Set.of(spared), () -> {
                levels.forEach(Levels::sample);
                // A sample pauses the member. If its peer has taken over, the next round would meet a single copy.
                operator.settle();
                return System.nanoTime() < end;
            });
        }
        levels.forEach(Levels::log);
        return levels;
    }
}
