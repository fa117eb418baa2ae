package dev.akkad.it.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.it.cluster.Shell;
import dev.akkad.it.site.Connection.Failed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

/** What people do to the whole cluster, by the manual or by mistake. */
final class Procedures {
    private static final String ON_STAGING = ". staging/admin/env; ";
    static final String COMPACT = "etcdctl compaction $(etcdctl put probe 1 -w fields | sed -n 's/^.Revision. : //p')";
    private static final int COMPACTIONS = 5;

    /** The members exchange their reports once a second. */
    private static final Duration BACKUP_OVERDUE = Site.STALE_AFTER.plusSeconds(2);

    private final Site site;
    private final Operator operator;
    private final Traffic traffic;
    private final Catalog catalog;
    private final List<String> keys = new ArrayList<>(List.of("prod/backup.key"));

    Procedures(Site site, Operator operator, Traffic traffic, Catalog catalog) {
        this.site = site;
        this.operator = operator;
        this.traffic = traffic;
        this.catalog = catalog;
    }

    private String identities() {
        return " --identity " + String.join(",", keys);
    }

    void renewKeys() {
        operator.renewCertificates();
        String old = recipients();
        String key = "backup-%d.key".formatted(keys.size());
        String next = site.run("akkadutl backup keygen " + key).ok();
        keys.add(key);
        for (String recipients : List.of(old + "," + next, next)) {
            site.backup().stop();
            site.configure("prod/backup.yml", "encrypt-to: " + recipients + "\n");
            operator.change("akkadutl update prod");
            site.backup().start();
            traffic.awaitAnyWrite();
            operator.awaitBackup();
        }
    }

    /** The undo is run twice, and the second must find nothing to do. */
    void deleteAndUndo(boolean isFromBackup, boolean isAlone) {
        long target = operator.awaitBackup();
        // The undo may outlast this site's retention.
        site.run("akkadutl backup pin backups --rev " + target + identities()).ok();
        String undo = "akkadctl undo %s --yes --to-rev %d".formatted(Catalog.PREFIX, target);
        String fromBackup = undo + " --from backups" + identities();
        long before = operator.revision();
        catalog.whileIncomplete(() -> {
            // A repeat must not leave an earlier delete in flight, which could follow the undo.
            site.insist("printf '%%s\\n\\n' 'mod(\"%1$s0\") < \"%2$d\"' 'del --prefix %1$s' '' | etcdctl txn"
                    .formatted(Catalog.PREFIX, before));
            assertThat(site.insist("etcdctl get --prefix --keys-only --limit 1 " + Catalog.PREFIX))
                    .isEmpty();
            awaitDeleteEvents(before);
            if (isFromBackup || !undoFromHistory(undo, isAlone)) {
                site.insist(fromBackup);
            }
        });
        assertThat(site.insist(fromBackup)).contains("nothing to undo");
        site.run("akkadutl backup unpin backups " + target).ok();
        traffic.insist("a list after the undo", catalog::list);
    }

    /** Only a compaction or another incident may make it fail. */
    private boolean undoFromHistory(String undo, boolean isAlone) {
        Shell.Result result = site.run(undo);
        Violations.log(
                "  undo exits with " + result.exit() + " " + result.stderr().strip());
        if (isAlone && result.exit() != 0) {
            assertThat(result.stderr()).contains("compacted");
        }
        return result.exit() == 0;
    }

    private String recipients() {
        return site.run("sed -n 's/^encrypt-to: //p' prod/backup.yml").ok();
    }

    private void awaitDeleteEvents(long from) {
        AtomicBoolean arrived = new AtomicBoolean();
        try (Connection client = traffic.connect("go-certificate")) {
            site.violations().start("the watch of the delete", () -> {
                try {
                    catalog.watch(client, from, () -> arrived.set(true));
                } catch (Failed e) {
                    assertThat(arrived).as("%s", e).isTrue();
                }
            });
            site.violations().await(() -> "the events of the delete", arrived::get);
        }
    }

    /** To the newest revision, while long lists are on their way. */
    void compact() {
        Thread compactor = site.violations()
                .start("compactor", () -> IntStream.range(0, COMPACTIONS).forEach(i -> site.insist(COMPACT)));
        try (Connection client = traffic.connect("java-certificate")) {
            while (compactor.isAlive()) {
                try {
                    catalog.list(client);
                } catch (Failed e) {
                    assertThat(e).hasMessageNotContaining("compacted");
                }
            }
        }
        traffic.insist("a list after the compactions", catalog::list);
    }

    void makeMistakes() {
        String list = "ETCDCTL_ENDPOINTS=%s etcdctl --user batch:secret get --prefix --limit 100 %s >/dev/null; "
                .formatted(site.urls().get(0), Catalog.PREFIX);
        refused(list.repeat(2), "too many requests");
        refused("akkadutl init prod n1=127.0.0.1", "prod");
        String ofRunning =
                " --config-file prod/%s/akkad.yml".formatted(site.backupHost().name());
        refused("akkad" + ofRunning, "in use");
        refused("akkadutl recover" + ofRunning + identities(), "The cluster has a majority");
        refused("akkadctl backup run backups --once", "encrypted");
        site.run("akkadctl backup run backup-host/backup.yml --once; akkadutl backup prune backups")
                .ok();
        assertThat(site.run("akkadutl lineage show backups").ok())
                .as("the retention")
                .contains("3m0s");
        try (Service staging = site.prepareStaging()) {
            staging.start();
            site.insist(ON_STAGING + "etcdctl put app/staging 1");
            refused(ON_STAGING + "akkadctl backup run backups --once --encrypt-to " + recipients(), "--take-over-from");
            refused(
                    ON_STAGING + "akkadctl undo app/ --yes --from backups --to-rev " + operator.awaitBackup()
                            + identities(),
                    "another cluster");
        }
    }

    private void refused(String script, String reason) {
        Shell.Result result = site.run(script);
        assertThat(result.exit()).as("%s", result).isNotZero();
        assertThat(result.stderr()).as(script).contains(reason);
    }

    /** "Healthy" must end when the backup is overdue. */
    void loseBackup() {
        site.backup().kill();
        operator.awaitFinding("Backup stale", BACKUP_OVERDUE);
        site.backup().start();
    }

    /**
     * The members start first, as their services would, and must not found an empty cluster.
     *
     * @param forgetsBackup whether the backup stays down until the verdict has said so
     */
    void loseAllAndRecover(Faults faults, Service first, boolean forgetsBackup) {
        long safe = operator.awaitBackup();
        faults.loseAllDisks();
        Service founder = site.backupHost();
        int logged = founder.log().length();
        (forgetsBackup ? site.members() : site.services()).forEach(Service::start);
        site.violations()
                .await(
                        () -> founder.name() + " asks for a recovery",
                        () -> founder.log().indexOf("the backup holds", logged) >= 0);
        traffic.close();
        operator.noteRecovery();
        String recover = "akkadutl recover" + identities() + " --config-file prod/";
        long recovered =
                Operator.number(site.run(recover + first.name() + "/akkad.yml").ok(), "recovered revision (\\d+)");
        assertThat(recovered).as("the recovered revision").isGreaterThanOrEqualTo(safe);
        refused(recover + site.after(first).name() + "/akkad.yml", first.name());
        traffic.rewind(recovered);
        traffic.start();
        if (forgetsBackup) {
            operator.awaitFinding("Backup missing", BACKUP_OVERDUE);
            site.backup().start();
        }
    }

    /** A member that is restored from the backup must have every member's hash at the backup's last revision. */
    void rehearseRestore() {
        long stored = operator.awaitBackup();
        try (Service staging = site.prepareStaging()) {
            String restored = site.run(
                            "akkadutl backup restore backups --bump-revision 0 --config-file staging/s1/akkad.yml"
                                    + identities())
                    .ok();
            long revision = Operator.number(restored, "at revision (\\d+)");
            assertThat(revision).as(restored).isGreaterThanOrEqualTo(stored);
            String hash = "etcdctl endpoint hashkv -w json --rev " + revision;
            // A hash covers the history since the last compaction, which may fall between two of these calls.
            List<String> live = site.urls().stream()
                    .map(url -> site.insist("ETCDCTL_ENDPOINTS=" + url + " " + hash))
                    .sorted(Comparator.comparing(Procedures::compacted))
                    .toList();
            staging.start();
            for (String expected : live) {
                if (compacted(site.insist(ON_STAGING + hash)) < compacted(expected)) {
                    site.run(ON_STAGING + "etcdctl compaction --physical " + compacted(expected))
                            .ok();
                }
                assertThat(site.run(ON_STAGING + hash).ok())
                        .as(expected)
                        .contains("\"hash\":" + Operator.number(expected, "\"hash\":(\\d+)") + ",");
            }
        }
        site.run("akkadutl backup verify backups" + identities()).ok();
        String rehearsed =
                site.run("akkadutl backup rehearse backups" + identities()).ok();
        assertThat(Operator.number(rehearsed, "restored revision (\\d+)")).isGreaterThanOrEqualTo(stored);
    }

    private static long compacted(String hash) {
        return Operator.number(hash, "\"compact_revision\":(-?\\d+)");
    }
}
