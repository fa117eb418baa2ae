package dev.akkad.tools.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Slow;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.store.level.Directories;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
final class ClusterDirectoryTest {
    private static final String THREE = "init n1=a n2=b n3=c";

    @TempDir
    private Path directory;

    private Prod prod;

    @BeforeEach
    void name() {
        prod = new Prod(directory.resolve("prod"));
    }

    @Test
    void aSettingAndItsFileReachEveryFolderBesideTheirOwnEdits() throws Exception {
        prod.run(THREE);
        prod.replace("n2/akkad.yml", "retention: 1h", "retention: 2h # mine");
        prod.replace("settings.yml", "retention: 1h", "retention: 3h\nclient-limits: limits.yml");
        prod.replace("settings.yml", "audit-log: audit.log\n", "");
        prod.append("limits.yml", "- {client: root}");

        assertThat(prod.run("update")).contains("n2/akkad.yml: auto-compaction-retention\n", "there: n1, n2, n3");
        prod.run("add-member n4=d");

        for (String member : List.of("n1", "n3", "n4")) {
            assertThat(prod.get(member + "/akkad.yml", "auto-compaction-retention"))
                    .isEqualTo("3h");
            assertThat(prod.get(member + "/akkad.yml", "audit-log")).isEmpty();
            assertThat(prod.path(member + "/limits.yml")).hasSameTextualContentAs(prod.path("limits.yml"));
        }
        assertThat(prod.path("n2/akkad.yml")).content().contains("2h # mine", "client-limits", "n4=https://d:2380");
        SortedMap<Path, String> before = FileTree.hashes(prod.root());
        assertThat(prod.run("update")).contains("were up to date");
        assertThat(FileTree.hashes(prod.root())).isEqualTo(before);
    }

    @Test
    void aNewMemberGetsWhatAllFoldersShareButNothingPersonal() throws Exception {
        prod.run("init n1=10.0.0.1");
        prod.append("n1/akkad.yml", "max-txn-ops: 200\nforce-new-cluster: true\nleader-priority: 5");
        prod.append("n1/akkad.yml", "listen-metrics-urls: http://10.0.0.1:2381\nclient-limits: limits.yml");
        prod.append("n1/limits.yml", "- {client: root}");

        prod.run("add-member n2=10.0.0.2");

        assertThat(prod.path("n2/akkad.yml"))
                .content()
                .contains("max-txn-ops: 200")
                .doesNotContain("force-new-cluster", "leader-priority", "listen-metrics-urls");
        assertThat(prod.path("n2/limits.yml")).exists();
    }

    @Test
    void aMistakeChangesNothing() throws Exception {
        prod.run("init n1=127.0.0.1:2379");
        String usual = Files.readString(prod.path("settings.yml"));
        SortedMap<Path, String> before = FileTree.hashes(prod.root());

        for (String line : List.of(
                "add-member n2=127.0.0.1:2382",
                "add-member n2=127.0.0.1:2381",
                "retire-member n1",
                "retire-member n9",
                "revoke root",
                "revoke clients",
                "revoke authority",
                "revoke .",
                "rekey n9",
                "rekey authority",
                "rekey authority --step 2",
                "rekey n1 --step 1",
                "update --backup-hosts n1")) {
            assertThat(prod.attempt(line).code()).as(line).isNotZero();
            assertThat(FileTree.hashes(prod.root())).as(line).isEqualTo(before);
        }
        for (String line :
                List.of("force-new-cluster: true", "max-txn-ops: many", "a: [", "heartbeat-interval: 5000")) {
            Files.writeString(prod.path("settings.yml"), usual + line);
            assertThat(prod.attempt("update").code()).as(line).isOne();
            assertThat(prod.path("n1/akkad.yml")).content().doesNotContain(line);
        }
    }

    @Test
    void retiringUpdatesAllFoldersRevokesAndMovesTheBackup() throws Exception {
        Path credentials = Files.writeString(directory.resolve("credentials"), "[default]");
        assertThat(prod.run(THREE + " --backup s3://b/p --s3-region r --s3-credentials " + credentials))
                .contains("keys of its bucket: n1, n2\n");
        assertThat(prod.path("n3/s3-credentials")).doesNotExist();
        List<BigInteger> serials =
                List.of(prod.serial("n1/server.pem"), prod.serial("n1/peer.pem"), prod.serial("n1/backup-client.pem"));

        prod.run("retire-member n1");

        assertThat(prod.path("n1")).doesNotExist();
        assertThat(prod.path("admin/env"))
                .content()
                .contains("https://b:2379,https://c:2379")
                .doesNotContain("//a:");
        for (String member : List.of("n2", "n3")) {
            assertThat(prod.revokedAt(member)).containsExactlyInAnyOrderElementsOf(serials);
            assertThat(prod.get(member + "/akkad.yml", "initial-cluster"))
                    .isEqualTo("n2=https://b:2380,n3=https://c:2380");
            assertThat(prod.get(member + "/akkad.yml", "backup-member")).isEqualTo("n2");
            assertThat(prod.get(member + "/backup.yml", "endpoints")).isEqualTo("https://b:2379,https://c:2379");
            assertThat(prod.path(member + "/s3-credentials")).exists();
        }

        BigInteger root = prod.serial("n2/backup-client.pem");
        prod.run("update --backup-hosts n3");
        assertThat(prod.revokedAt("n3")).contains(root).hasSize(4);
        assertThat(prod.path("n2")).isDirectoryNotContaining("glob:**{backup-client.*,s3-credentials}");
    }

    @Test
    void aMemberWhoseFolderWasTakenAwayStaysInTheOthers() throws Exception {
        prod.run(THREE);
        BigInteger serial = prod.serial("n1/peer.pem");
        Directories.delete(prod.path("n1"));

        assertThat(prod.run("add-member n4=d")).contains("n1 has no folder here");
        assertThat(prod.get("n4/akkad.yml", "initial-cluster")).startsWith("n1=https://a:2380,");

        prod.run("retire-member n1");
        assertThat(prod.get("n4/akkad.yml", "initial-cluster")).startsWith("n2=");
        assertThat(prod.revokedAt("n4")).contains(serial);
    }

    @Test
    void anUntouchedDirectoryDrawsNoRemark() throws Exception {
        prod.run(THREE + " --backup /mnt/backup");

        assertThat(prod.run("issue app").lines()).hasSize(1);
    }

    @Test
    void aCopyOfARetiredFolderAndANarrowedListOfEndpointsChangeNothing() throws Exception {
        prod.run(THREE + " --backup /mnt/backup");
        FileTree.copy(prod.path("n2"), prod.path("a copy"));
        prod.replace("n1/backup.yml", ",https://b:2379,https://c:2379", "");
        prod.run("retire-member n2");

        assertThat(prod.run("update")).contains("n1/backup.yml: endpoints", "were up to date");
        assertThat(prod.get("n1/backup.yml", "endpoints")).isEqualTo("https://a:2379");
    }

    @Test
    void theBackupMovesOnlyToAMemberThatIsNotRevokedAndHasItsOwnKey() throws Exception {
        prod.run(THREE + " --backup /mnt/backup");
        assertThat(prod.run("revoke n2")).contains("there: n1, n3\n");
        assertThat(prod.attempt("update --backup-hosts n2").output()).contains("n2 is revoked");
        prod.run("retire-member n1");
        assertThat(prod.get("n3/akkad.yml", "backup-member")).isEqualTo("n3");

        prod.run("add-member n4=d");
        for (String file : List.of("backup-client.pem", "backup-client.key")) {
            Files.copy(prod.path("n3/" + file), prod.path("n4/" + file));
        }
        prod.run("update --backup-hosts n4");
        assertThat(prod.revokedAt("n4")).doesNotContain(prod.serial("n4/backup-client.pem"));
    }

    @Test
    void aSettingMayBeTheFirstChangeOfAReleasedDirectory() throws Exception {
        prod = Prod.released(directory);
        prod.append("settings.yml", "quota-backend-bytes: 8GiB\nauto-compaction-retention: 3h");
        prod.append("backup.yml", "keep-daily: 90");

        prod.run("update");

        assertThat(prod.path("n1/akkad.yml")).content().contains("8GiB", "retention: 3h", "initial-auth: true");
        assertThat(prod.path("n1/backup.yml")).content().contains("keep-daily: 90", "encrypt-to", "/mnt/backup");
    }

    @Test
    void everyMemberKnowsWhenTheBackupIsOverdue() throws Exception {
        prod.run(THREE + " --backup /mnt/backup");
        prod.append("backup.yml", "stale-after: 2m");

        prod.run("update");

        assertThat(prod.get("n3/backup.yml", "stale-after")).isEqualTo("2m");
        assertThat(prod.path("admin/backup.yml")).content().doesNotContain("stale-after");
    }

    @Test
    void everyFileOfTheBackupNamesItsRecipient() throws Exception {
        prod.run(THREE + " --backup /mnt/backup");
        Prod released = Prod.released(Files.createDirectory(directory.resolve("old")));
        released.run("update");

        for (Prod each : List.of(prod, released)) {
            each.run("add-member n4=d");
            for (String folder : List.of("", "admin/", "n1/", "n2/", "n4/")) {
                assertThat(each.get(folder + "backup.yml", "encrypt-to"))
                        .as(folder)
                        .startsWith("age1");
            }
            assertThat(each.path("n2/backup-client.key")).doesNotExist();
        }
    }

    @Test
    void aReleasedDirectoryKeepsItsEdits() throws Exception {
        prod = Prod.released(directory);
        for (String member : List.of("n1", "n2", "n3")) {
            prod.append(member + "/akkad.yml", "quota-backend-bytes: 8589934592");
            prod.replace(member + "/akkad.yml", "audit-log: audit.log\n", "");
        }
        prod.append("n3/akkad.yml", "leader-priority: 1");
        prod.append("n1/backup.yml", "keep-daily: 90");
        prod.replace("admin/backup.yml", "/mnt", "/media");

        assertThat(prod.run("add-member n4=127.0.0.1:12379")).contains("n3/akkad.yml: leader-priority\n");
        prod.run("retire-member n1");

        assertThat(prod.path("n4/akkad.yml"))
                .content()
                .contains("quota-backend-bytes: 8589934592")
                .doesNotContain("audit-log", "wait-for-leader", "leader-priority");
        assertThat(prod.get("n3/akkad.yml", "crl-file")).isEqualTo(Folders.REVOCATIONS);
        assertThat(prod.get("n2/backup.yml", "keep-daily")).isEqualTo("90");
        assertThat(prod.get("admin/backup.yml", "target")).isEqualTo("/media/backup");
        assertThat(prod.path("clients/app/env")).content().contains(":12379").doesNotContain(":2379");
    }
}
