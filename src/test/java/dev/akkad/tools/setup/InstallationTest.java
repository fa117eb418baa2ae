package dev.akkad.tools.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.Slow;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.store.level.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
final class InstallationTest implements HostSystem {
    private static final String SETTINGS = "etc/akkad/akkad.yml";

    private final Map<String, Long> processes = new HashMap<>();
    private final List<String> commands = new ArrayList<>();
    private boolean isSystemdBroken;

    @TempDir
    private Path directory;

    private Prod prod;
    private Prod host;

    @BeforeEach
    void init() throws Exception {
        host = new Prod(Files.createDirectory(directory.resolve("host")));
        prod = new Prod(directory.resolve("new"));
        prod.run("init n1=a n2=b --backup /mnt/a\"b\\c%");
    }

    @Override
    public Path root() {
        return host.root();
    }

    @Override
    public void requireUsable() {}

    @Override
    public void giveToService(Path place) throws IOException {
        Directories.createPrivate(place);
    }

    @Override
    public long processOf(String service) {
        return processes.getOrDefault(service, NOT_RUNNING);
    }

    @Override
    public boolean systemctl(String arguments) {
        commands.add(arguments);
        return !isSystemdBroken;
    }

    private String install(Path folder) throws Exception {
        commands.clear();
        StringBuilder output = new StringBuilder();
        new Installation(folder, this, line -> output.append(line).append('\n')).run(false, true);
        return output.toString();
    }

    private String install(String member) throws Exception {
        return install(prod.path(member));
    }

    private Path copyOf(String member) throws IOException {
        Path copy = Files.createTempDirectory(directory, member);
        for (Path file : Directories.list(prod.path(member), Files::isRegularFile)) {
            Files.copy(file, copy.resolve(file.getFileName()));
        }
        return copy;
    }

    private void isRefused(Path folder, String reason) throws IOException {
        SortedMap<Path, String> before = FileTree.hashes(root());
        assertThatThrownBy(() -> install(folder)).hasMessageContaining(reason);
        assertThat(FileTree.hashes(root())).isEqualTo(before);
    }

    @Test
    void aChangeIsInstalledBesideTheHostsEditsAndARestartIsDueUntilItIsDone() throws Exception {
        assertThat(install("n2")).isEqualTo("Installed, and started akkad.\n");
        processes.put("akkad", 7L);
        host.replace(SETTINGS, "retention: 1h", "retention: 2h");
        prod.run("add-member n3=c");
        assertThat(install("n2"))
                .as("it has no data, so it waits for the old members")
                .contains("akkad.yml: initial-cluster\n", "restart is due");
        processes.put("akkad", 6L);

        prod.replace("settings.yml", "retention: 1h", "retention: 3h\nmax-txn-ops: 200");
        prod.run("update");

        assertThat(install("n2"))
                .contains("akkad.yml: max-txn-ops\n", "akkad.yml: auto-compaction-retention\n", "restart is due");
        assertThat(host.path(SETTINGS)).content().contains("retention: 2h", "max-txn-ops", "/var/lib/akkad/data");
        assertThat(install("n2")).contains("restart is due");
        processes.put("akkad", 8L);
        assertThat(install("n2")).doesNotContain("restart is due");
        assertThat(commands).isEmpty();
    }

    @Test
    void theMemberMayWriteItsWitnessAndStartsWithoutIt() throws Exception {
        prod = new Prod(directory.resolve("pair"));
        prod.run("init n1=a n2=b --witness /home/w%");
        isRefused(prod.path("n2"), "systemd hides /home/w%");
        Files.delete(prod.path("n2/witness.yml"));
        isRefused(prod.path("n2"), "witness.yml is missing");
        prod.replace("witness.yml", "/home", "/mnt");
        prod.run("update");

        assertThat(install("n2")).contains("no failover until", "started akkad.");
        assertThat(host.path(Units.MEMBER_DROP_IN))
                .content()
                .endsWith("ProtectSystem=no\nReadOnlyPaths=-/boot -/efi -/etc -/opt -/run -/usr -/var\n")
                .doesNotContain("/mnt", "Requires");

        Files.createSymbolicLink(
                Files.createDirectory(host.path("mnt")).resolve("w%"), Files.createDirectories(host.path("var/nfs")));
        assertThat(install("n2")).doesNotContain("no failover");
        assertThat(host.path(Units.MEMBER_DROP_IN)).content().endsWith("-/run -/usr\n");
    }

    @Test
    void aWitnessHasItsKeysWithoutABackupAndNewOnesNeedARestart() throws Exception {
        prod = new Prod(directory.resolve("pair"));
        prod.run("init n1=a n2=b --witness s3://b/w --s3-credentials "
                + Files.writeString(directory.resolve("k"), "old"));
        install("n2");
        processes.put("akkad", 7L);
        prod.replace("s3-credentials", "old", "new");
        prod.run("update");

        assertThat(install("n2")).contains("restart is due", "One copy");
        assertThat(host.path("etc/akkad/s3-credentials")).hasContent("new");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(host.path("etc/akkad/s3-credentials"))))
                .isEqualTo("rw-------");
        assertThat(host.path(Units.MEMBER_DROP_IN)).content().doesNotContain("ReadWritePaths");
    }

    @Test
    void whatAFailureOrACleanUpHasLeftUndoneIsFinished() throws Exception {
        isSystemdBroken = true;
        assertThatThrownBy(() -> install("n2")).hasMessageContaining("not started");
        isSystemdBroken = false;
        assertThat(install("n2")).contains("started akkad.");

        Files.delete(host.path(SETTINGS));
        Files.delete(host.path(Units.MEMBER_DROP_IN));
        install("n2");
        assertThat(commands).as("it may have been stopped on purpose").containsExactly("daemon-reload");
        assertThat(List.of(host.path(SETTINGS), host.path(Units.MEMBER_DROP_IN)))
                .allMatch(Files::exists);

        Directories.delete(host.path("etc/akkad"));
        processes.put("akkad", 7L);
        assertThat(install("n1")).contains("started akkad and akkad-backup.", "restart is due");
        assertThat(host.get(SETTINGS, "name")).isEqualTo("n1");
        assertThat(host.path(Units.BACKUP_DROP_IN)).content().contains("ReadWritePaths=\"-/mnt/a\\\"b\\\\c%%\"");
    }

    @Test
    void anotherMembersAnotherClustersAndAnOlderFolderAreRefused() throws Exception {
        Prod other = new Prod(directory.resolve("other"));
        other.run("init n1=a");
        Path first = copyOf("n1");
        prod.run("revoke admin");
        Path second = copyOf("n1");
        prod.run("renew");
        install("n1");

        isRefused(prod.path("n2"), "another member or cluster");
        isRefused(other.path("n1"), "another member or cluster");
        isRefused(first, "would undo the revocation");
        isRefused(second, "older than what is installed");
        Directories.delete(host.path("etc/akkad"));
        isRefused(first, "older than what is installed");
    }

    @Test
    void newKeysAreInstalledUnlessTheHostHasItsOwn() throws Exception {
        install("n2");
        Prod other = new Prod(directory.resolve("other"));
        other.run("init n2=b");
        for (String file : List.of("server.pem", "server.key")) {
            Files.copy(other.path("n2/" + file), host.path("etc/akkad/" + file), StandardCopyOption.REPLACE_EXISTING);
        }
        prod.run("rekey n2");

        assertThat(install("n2"))
                .containsPattern("kept .*server.pem and its key")
                .containsPattern("replaced .*peer.pem");
        assertThat(host.path("etc/akkad/peer.key")).hasSameBinaryContentAs(prod.path("n2/peer.key"));
        assertThat(host.path("etc/akkad/server.key")).hasSameBinaryContentAs(other.path("n2/server.key"));
    }

    @Test
    void theBackupLeavesAHostWithItsKeysEvenIfTheCopyStillHasThem() throws Exception {
        install("n1");
        Path copy = copyOf("n1");
        prod.run("update --backup-hosts n2");
        for (Path file : Directories.list(prod.path("n1"))) {
            Files.copy(file, copy.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        }

        install(copy);

        assertThat(commands).containsExactly("disable --now akkad-backup", "daemon-reload");
        assertThat(List.of("etc/akkad/backup-client.key", Units.BACKUP_VARIABLES, Units.BACKUP_DROP_IN))
                .noneMatch(file -> Files.exists(host.path(file)));
    }

    /** As release 0.2.0 has left a host, and then its operator. */
    private void installAsReleased(String member) throws IOException {
        Files.move(copyOf(member), Files.createDirectories(host.path("etc")).resolve("akkad"));
        host.replace(SETTINGS, "data-dir: data", "data-dir: /var/lib/akkad/data");
        host.replace(SETTINGS, "audit-log: audit.log\n", "client-crl-file: /etc/own.crl\n");
        Draft draft = new Draft(root());
        for (var file :
                Migration.unitFiles(member.equals("n1") ? "/mnt/backup" : "").entrySet()) {
            draft.write(file.getKey(), file.getValue());
        }
        draft.commit();
        processes.put("akkad", 7L);
    }

    @Test
    void aReleasedHostKeepsItsEditsAndItsStoppedBackup() throws Exception {
        prod = Prod.released(directory);
        installAsReleased("n1");
        assertThat(install("n1")).doesNotContain("restart is due");
        prod.run("renew --valid-for 24h");
        prod.run("retire-member n3");

        assertThat(install("n1"))
                .contains("audit-log, client-crl-file", "renewed", "restart is due", "list /etc/own.crl");

        assertThat(commands).isEmpty();
        assertThat(host.path(SETTINGS))
                .content()
                .contains("crl-file: akkadutl.crl", "own.crl")
                .doesNotContain("n3=", "audit-log");
        assertThat(host.path("etc/akkad/peer.pem")).hasSameBinaryContentAs(prod.path("n1/peer.pem"));
    }

    @Test
    void aReleasedHostTakesAFolderThatHasChangedSince() throws Exception {
        prod = Prod.released(directory);
        installAsReleased("n2");
        prod.run("update");
        prod.replace("settings.yml", "retention: 1h", "retention: 3h");
        prod.run("retire-member n1");
        prod.run("rekey n2");

        assertThat(install("n2")).contains("started akkad-backup.", "restart is due");

        assertThat(host.get(SETTINGS, "auto-compaction-retention")).isEqualTo("3h");
        assertThat(host.get("etc/akkad/backup.yml", "cert")).isEqualTo("backup-client.pem");
        assertThat(host.path("etc/akkad/peer.key")).hasSameBinaryContentAs(prod.path("n2/peer.key"));
    }
}
