package dev.akkad.tools.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Gives the files of release 0.2.0 the shared settings and the records that it did not keep. It runs before a command
 * changes anything, so that no other class must know that release. It also replaces such files if they are lost.
 */
record Migration(Draft draft, Folders folders, Layout layout, Consumer<String> report) {
    /** In a member's folder: records of what it held under release 0.2.0, whose {@code install} kept none. */
    private static final String ORIGINAL = ".original/";

    private static final String BACKUP_DROP_IN = """
            [Unit]
            RequiresMountsFor=%s

            [Service]
            ReadWritePaths=%<s
            """;

    /** @param isSharedByBackups whether a key with this value belongs into the directory's own backup.yml */
    void run(BiPredicate<String, String> isSharedByBackups) throws IOException {
        SettingsText settings = folders.settings.read();
        SettingsText backup = folders.backup.read();
        boolean isFirst = !folders.updater(layout.memberFolders().get(0)).hasRecords();
        if (isFirst || !draft.exists(MemberFile.SHARED)) {
            writeUsualSettings();
        }
        if (isFirst || !draft.exists(BackupPlan.NAME)) {
            writeBackupOfRunner(isSharedByBackups);
        }
        presumeRecords();
        if (isFirst) { // What the operator has put there already is a change of the above.
            folders.settings.overlay(settings);
            folders.backup.overlay(backup);
        }
    }

    /** Whether a member's folder still records what it held under that release, on which its member may be running. */
    static boolean hasOriginals(Draft draft, Layout layout) {
        return layout.memberFolders().stream().anyMatch(folder -> draft.exists(folder + ORIGINAL + MemberFile.NAME));
    }

    private void writeUsualSettings() throws IOException {
        SettingsText first = SettingsText.read(draft, layout.memberFolders().get(0) + MemberFile.NAME);
        boolean isForKubernetes =
                first.get("nospace-compaction-retention") != null && first.get("auto-compaction-retention") == null;
        draft.write(MemberFile.SHARED, MemberFile.shared(isForKubernetes));
        report.accept("wrote " + draft.path(MemberFile.SHARED) + ", with the settings that all members share");
    }

    private void writeBackupOfRunner(BiPredicate<String, String> isSharedByBackups) throws IOException {
        String runner = Stream.concat(layout.backupFolders().stream(), layout.memberFolders().stream())
                .filter(folder -> draft.exists(folder + BackupPlan.NAME))
                .findFirst()
                .orElse("");
        if (runner.isEmpty()) {
            return;
        }
        SettingsText shared = SettingsText.read(draft, runner + BackupPlan.NAME);
        for (String key : List.copyOf(shared.keys())) {
            if (!isSharedByBackups.test(key, shared.orEmpty(key))) {
                shared = shared.with(key, null);
            }
        }
        draft.write(BackupPlan.NAME, shared.text().replaceFirst("(?m)^# Run it with.*\\R", ""));
        for (String file : SharedFile.filesNamedIn(shared)) {
            if (!draft.exists(file)) {
                draft.write(file, draft.read(runner + file));
            }
        }
        report.accept("wrote " + draft.path(BackupPlan.NAME) + ", with the settings of the backup");
    }

    private void presumeRecords() throws IOException {
        for (String folder : layout.memberFolders()) {
            if (!draft.exists(folder + Folders.STAMP)) {
                new Updater(draft, folder, folder + ORIGINAL, report).presume(MemberFolder.read(draft, folder));
            }
            if (!folders.updater(folder).hasRecords()) {
                presume(folder, folders.ofMember(layout, folder));
            }
        }
        for (String folder : Folders.ofClients(draft)) {
            if (!folders.updater(folder).hasRecords()) {
                presume(folder, folders.ofClient(folder));
                String endpoints = folders.endpointsIn(folder);
                if (namesOnly(layout.endpoints(), endpoints)) {
                    folders.updateEndpoints(folder + "env", endpoints, layout.endpoints());
                }
            }
        }
    }

    /** Whatever differs from these contents then counts as an edit, but for the encryption, which 0.2.0 left out. */
    private void presume(String folder, Contents contents) throws IOException {
        SettingsText present = SettingsText.read(draft, folder + BackupPlan.NAME);
        for (String key : List.of("encrypt-to", "recipients-file")) {
            if (present.get(key) == null) {
                contents.settings().computeIfPresent(BackupPlan.NAME, (name, text) -> text.with(key, null));
            }
        }
        folders.updater(folder).presume(contents);
        presumeLists(folders.updater(folder), contents);
    }

    /** That release had the lists of members updated by hand, so one that names only known members is no edit. */
    private static void presumeLists(Updater updater, Contents wanted) throws IOException {
        for (Map.Entry<String, SettingsText> file : wanted.settings().entrySet()) {
            String key = file.getKey().equals(MemberFile.NAME) ? "initial-cluster" : "endpoints";
            SettingsText written = updater.writtenSettings(file.getKey());
            SettingsText present = SettingsText.read(updater.draft(), updater.folder() + file.getKey());
            if (namesOnly(written.orEmpty(key) + "," + file.getValue().orEmpty(key), present.orEmpty(key))) {
                updater.draft()
                        .write(
                                updater.records() + file.getKey(),
                                written.with(key, present.value(key)).text());
            }
        }
    }

    /** Whether a list with commas has entries, and only known ones. */
    private static boolean namesOnly(String known, String list) {
        return !list.isEmpty() && List.of(known.split(",", -1)).containsAll(List.of(list.split(",", -1)));
    }

    /** What that release's {@code install} wrote for systemd, which is all that tells its files from edited ones. */
    static Map<String, byte[]> unitFiles(String target) {
        Map<String, byte[]> files = Units.files(target, "");
        files.replace(
                Units.BACKUP_DROP_IN,
                BACKUP_DROP_IN.formatted(Units.word(target)).getBytes(UTF_8));
        return files;
    }

    /** The same for a host on which a member's folder was installed. */
    record OfHost(Draft folder, Draft host, Updater updater, Updater units, Services services) {
        /** That release has copied what the folder held then, and has started the services. */
        void run(Contents wanted, String name, boolean runsBackup) throws IOException {
            Contents original = new Contents();
            for (String file : folder.filesIn(ORIGINAL)) {
                if (file.equals(MemberFile.NAME) || file.equals(BackupPlan.NAME)) {
                    SettingsText text = SettingsText.read(folder, ORIGINAL + file);
                    original.settings().put(file, file.equals(MemberFile.NAME) ? Installation.forHost(text) : text);
                } else {
                    host.write(Installation.WRITTEN + file, folder.read(ORIGINAL + file));
                }
            }
            if (original.settings().isEmpty()) {
                original.settings().putAll(wanted.settings());
            }
            updater.presume(original);
            presumeLists(updater, wanted);
            boolean ranBackup = Installation.runsBackup(original.settings(), name);
            String target = ranBackup ? Installation.targetIn(updater.writtenSettings(BackupPlan.NAME)) : "";
            units.presume(new Contents(Map.of(), unitFiles(target)));
            if (host.exists(Units.MEMBER_DROP_IN)) {
                services.noteStarted(Units.MEMBER);
                if ((ranBackup || runsBackup)
                        && host.text(Units.BACKUP_VARIABLES).contains(Units.BACKUP_TARGET)) {
                    services.noteStarted(Units.BACKUP);
                }
            }
        }
    }
}
