package dev.akkad.setup;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Learns what has happened in the directory since the last command, or under release 0.2.0, which kept no records. */
record Adoption(Draft draft, Folders folders, Layout layout, Consumer<String> report) {
    /** They say how one member differs from the others, even while it is the only one. */
    private static final Set<String> PERSONAL_KEYS = Set.of("leader-priority", "replica");

    void run() throws IOException {
        SettingsText settings = folders.settings.read();
        SettingsText backup = folders.backup.read();
        requireShared(folders.settings, settings, MemberFile.OWN_KEYS);
        requireShared(folders.settings, settings, MemberFile.DERIVED_KEYS);
        requireShared(folders.backup, backup, BackupPlan.DERIVED_KEYS);
        boolean isFirst = !folders.updater(layout.memberFolders().get(0)).hasRecords();
        if (isFirst || !draft.exists(MemberFile.SHARED)) {
            writeUsualSettings();
        }
        if (isFirst || !draft.exists(BackupPlan.NAME)) {
            writeBackupOfRunner();
        }
        presumeRecords();
        if (isFirst) { // What the operator has put there already is a change of the above.
            folders.settings.overlay(settings);
            folders.backup.overlay(backup);
        }
        adoptCommonEdits();
    }

    private void requireShared(SharedFile file, SettingsText settings, Set<String> forbidden) throws IOException {
        for (String key : settings.keys()) {
            if (forbidden.contains(key)) {
                throw new IOException(draft.path(file.name()) + " cannot set " + key + "; set it in a member's folder");
            }
        }
    }

    private void writeUsualSettings() throws IOException {
        SettingsText first = SettingsText.read(draft, layout.memberFolders().get(0) + MemberFile.NAME);
        boolean isForKubernetes =
                first.get("nospace-compaction-retention") != null && first.get("auto-compaction-retention") == null;
        draft.write(MemberFile.SHARED, MemberFile.shared(isForKubernetes));
        report.accept("wrote " + draft.path(MemberFile.SHARED) + ", with the settings that all members share");
    }

    private void writeBackupOfRunner() throws IOException {
        String runner = Stream.concat(layout.backupFolders().stream(), layout.memberFolders().stream())
                .filter(folder -> draft.exists(folder + BackupPlan.NAME))
                .findFirst()
                .orElse("");
        if (runner.isEmpty()) {
            return;
        }
        SettingsText shared = SettingsText.read(draft, runner + BackupPlan.NAME);
        for (String key : List.copyOf(shared.keys())) {
            if (!isSharedByBackups(key, shared.orEmpty(key))) {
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
                new Updater(draft, folder, folder + Folders.ORIGINAL, report).presume(MemberFolder.read(draft, folder));
            }
            if (!folders.updater(folder).hasRecords()) {
                presume(folder, folders.ofMember(layout, folder));
            }
        }
        for (String folder : Folders.ofClients(draft)) {
            if (!folders.updater(folder).hasRecords()) {
                presume(folder, folders.ofClient(folder));
                String endpoints = folders.endpointsIn(folder);
                if (Updater.namesOnly(layout.endpoints(), endpoints)) {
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
        folders.updater(folder).presumeLists(contents);
    }

    private void adoptCommonEdits() throws IOException {
        folders.settings.adoptCommonEdits(updatersOf(layout.memberFolders()), this::isSharedByMembers, report);
        if (draft.exists(BackupPlan.NAME)) {
            folders.backup.adoptCommonEdits(updatersOf(layout.backupFolders()), this::isSharedByBackups, report);
        }
    }

    private List<Updater> updatersOf(List<String> names) {
        return names.stream().map(folders::updater).toList();
    }

    private boolean isSharedByMembers(String key, String value) {
        boolean isOwn = Stream.of(MemberFile.OWN_KEYS, MemberFile.DERIVED_KEYS, PERSONAL_KEYS)
                .anyMatch(keys -> keys.contains(key));
        return !isOwn && !namesHost(key, value);
    }

    private boolean isSharedByBackups(String key, String value) {
        return !BackupPlan.DERIVED_KEYS.contains(key) && !namesHost(key, value);
    }

    private boolean namesHost(String key, String value) {
        return key.matches("listen-.*|advertise-.*|front")
                && layout.members().stream().anyMatch(host -> host.isLoopback() || value.contains(host.address()));
    }
}
