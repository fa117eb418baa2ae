package dev.akkad.tools.setup;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Takes into the shared settings what an operator has changed in every member's folder since the last command. */
record Adoption(Draft draft, Folders folders, Layout layout, Consumer<String> report) {
    /** They say how one member differs from the others, even while it is the only one. */
    private static final Set<String> PERSONAL_KEYS = Set.of("leader-priority", "replica");

    void run() throws IOException {
        SettingsText settings = folders.settings.read();
        SettingsText backup = folders.backup.read();
        requireShared(folders.settings, settings, MemberFile.OWN_KEYS);
        requireShared(folders.settings, settings, MemberFile.DERIVED_KEYS);
        requireShared(folders.backup, backup, BackupPlan.DERIVED_KEYS);
        new Migration(draft, folders, layout, report).run(this::isSharedByBackups);
        adoptCommonEdits();
    }

    private void requireShared(SharedFile file, SettingsText settings, Set<String> forbidden) throws IOException {
        for (String key : settings.keys()) {
            if (forbidden.contains(key)) {
                throw new IOException(draft.path(file.name()) + " cannot set " + key + "; set it in a member's folder");
            }
        }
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
