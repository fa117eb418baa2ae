package dev.akkad.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.backup.storage.BackupFile;
import dev.akkad.base.TextFiles;
import dev.akkad.cli.parser.Failure;
import dev.akkad.pki.Authority;
import dev.akkad.server.flags.FlagValues;
import dev.akkad.store.DataDir;
import dev.akkad.store.directory.DataDirLayout;
import dev.akkad.store.directory.IdentityFile;
import dev.akkad.store.level.Directories;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Installs a member's folder for the packaged service. Files that are there stay, except certificates that were
 * renewed.
 */
public record Installation(Path folder, boolean adoptsData, Consumer<String> report) {
    private static final String USER = "akkad";
    private static final Path SETTINGS = Path.of("/etc/akkad");
    private static final Path STATE = Path.of("/var/lib/akkad");
    private static final Path DATA = STATE.resolve("data");
    private static final Path UNITS = Path.of("/etc/systemd/system");
    private static final Path BACKUP_VARIABLES = Path.of("/etc/default/akkad-backup");

    /** Returns the services to start; none after a renewal, which must not start what an operator has stopped. */
    public List<String> run() throws Failure, IOException {
        FlagValues settings = ClusterDirectory.settingsIn(folder);
        List<Path> files = Directories.list(
                folder,
                file -> Files.isRegularFile(file)
                        && !file.getFileName().toString().matches("audit.*|backup\\.key"));
        Path backup =
                settings.text("backup-member").equals(settings.text("name")) ? settings.path("backup-file") : null;
        String target = backup == null ? "" : BackupFile.read(backup).target();
        Path unit = UNITS.resolve("akkad.service.d/installed.conf");
        boolean isNew = !Files.exists(unit);
        check(settings, files, backup != null && isNew);
        if (isNew && !adoptsData && DataDir.isFounded(DATA)) {
            throw new IOException(DATA
                    + " holds data, with their own members and users. If they are this"
                    + " member's, stop the service and add --with-data");
        }
        if (target.matches("/(home|root|tmp|var/tmp|run/user|var/lib/akkad)(/.*)?")) {
            throw new IOException(
                    "systemd hides " + target + " from the services; choose another target in backup.yml");
        }
        if (target.startsWith("/") && !Files.isDirectory(Path.of(target))) {
            report.accept("The backup, and a new cluster, wait until the user akkad has the directory " + target + ".");
        }

        for (Path directory : List.of(SETTINGS, STATE)) {
            Directories.createPrivate(directory);
            giveToService(directory);
        }
        for (Path file : files) {
            copy(file);
        }
        if (backup != null) {
            create(BACKUP_VARIABLES, backupVariables());
            if (target.startsWith("/")) {
                create(
                        UNITS.resolve("akkad-backup.service.d/installed.conf"),
                        "[Unit]\nRequiresMountsFor=\"%s\"\n\n[Service]\nReadWritePaths=\"%<s\"\n"
                                .formatted(target.replace("%", "%%")));
            }
        }
        create(
                unit,
                "[Service]\nExecStart=\nExecStart=/usr/bin/akkad --config-file " + SETTINGS.resolve(MemberFile.NAME)
                        + "\nUnsetEnvironment=ETCD_DATA_DIR\n");
        return isNew ? backup == null ? List.of("akkad") : List.of("akkad", "akkad-backup") : List.of();
    }

    private static String backupVariables() {
        return "BACKUP_TARGET=" + SETTINGS.resolve(BackupPlan.NAME) + "\n";
    }

    private void check(FlagValues settings, List<Path> files, boolean addsBackup) throws IOException {
        if (!Files.isWritable(UNITS)) {
            throw new IOException("cannot write " + UNITS + "; run this as root, on a host with systemd");
        }
        try {
            users().lookupPrincipalByName(USER);
        } catch (UserPrincipalNotFoundException e) {
            throw new IOException("there is no user akkad; install the Debian package first", e);
        }
        if (DataDir.isFounded(folder.resolve("data"))) {
            throw new IOException(
                    folder + " has been run, and the service would not use its data; move that to " + DATA);
        }
        IdentityFile present = DataDir.isFounded(DATA) ? IdentityFile.read(new DataDirLayout(DATA)) : null;
        if (present != null && !present.identity().name().equals(settings.text("name"))) {
            throw new IOException(DATA + " holds the data of another member, "
                    + present.identity().name());
        }
        for (Path file : files) {
            if (file.toString().endsWith(".key")
                    && Files.exists(installed(file))
                    && Files.mismatch(file, installed(file)) >= 0) {
                throw new IOException(SETTINGS + " belongs to another member or cluster, and nothing is overwritten");
            }
        }
        if (Files.exists(SETTINGS.resolve(MemberFile.NAME))
                && !Files.exists(SETTINGS.resolve("peer.key"))
                && Files.exists(folder.resolve("peer.key"))) {
            throw new IOException(SETTINGS + " has settings of its own, and nothing is overwritten");
        }
        if (addsBackup
                && Files.exists(BACKUP_VARIABLES)
                && !Files.readString(BACKUP_VARIABLES).contains(backupVariables())) {
            throw new IOException(BACKUP_VARIABLES + " names another backup, and nothing is overwritten");
        }
    }

    private void copy(Path file) throws IOException {
        String name = file.getFileName().toString();
        byte[] bytes = Files.readAllBytes(file);
        if (name.equals(MemberFile.NAME)) {
            bytes = TextFiles.decode(bytes)
                    .replaceFirst("(?m)^data-dir: *['\"]?data\\b['\"]?", "data-dir: " + DATA)
                    .replaceFirst("(?m)^audit-log: *['\"]?audit.log\\b['\"]?", "audit-log: /var/log/akkad/audit.log")
                    .getBytes(UTF_8);
        }
        Path target = installed(file);
        if (!Files.exists(target)) {
            Folder.replace(target, bytes);
        } else if (!Arrays.equals(bytes, Files.readAllBytes(target))) {
            boolean isRenewed = ClusterDirectory.CERTIFICATES.contains(name);
            if (isRenewed && Authority.expiryOf(file).isBefore(Authority.expiryOf(target))) {
                throw new IOException(file + " expires before " + target + "; to use it anyway, delete the latter");
            }
            if (isRenewed) {
                Folder.replace(target, bytes);
            }
            report.accept(isRenewed ? "renewed " + target : "kept " + target + ", which differs from " + file);
        }
    }

    private static Path installed(Path file) {
        return SETTINGS.resolve(file.getFileName());
    }

    private static void create(Path file, String text) throws IOException {
        if (!Files.exists(file)) {
            Files.createDirectories(Objects.requireNonNull(file.getParent()));
            Folder.replace(file, text.getBytes(UTF_8));
            if (file.startsWith(UNITS)) {
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
            }
        }
    }

    private static void giveToService(Path directory) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(directory, PosixFileAttributeView.class);
        view.setGroup(users().lookupPrincipalByGroupName(USER));
        view.setOwner(users().lookupPrincipalByName(USER));
    }

    private static UserPrincipalLookupService users() {
        return FileSystems.getDefault().getUserPrincipalLookupService();
    }
}
