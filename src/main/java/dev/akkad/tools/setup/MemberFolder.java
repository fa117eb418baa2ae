package dev.akkad.tools.setup;

import java.io.IOException;
import java.util.Set;

/** Reads a member's folder as {@code install} takes it. */
final class MemberFolder {
    private static final Set<String> BACKUP_SECRETS =
            Set.of(Credential.BACKUP.certificate, Credential.BACKUP.key, BackupPlan.CREDENTIALS);

    private MemberFolder() {}

    /** @param folder ends with a slash, or is empty */
    static Contents read(Draft draft, String folder) throws IOException {
        Contents contents = new Contents();
        SettingsText backup = SettingsText.read(draft, folder + BackupPlan.NAME);
        Set<String> ofWitness = SharedFile.filesNamedIn(
                WitnessPlan.read(draft, folder, SettingsText.read(draft, folder + MemberFile.NAME)));
        for (String name : draft.filesIn(folder)) {
            byte[] bytes = ofWitness.contains(name) || isInstalled(name, backup) ? draft.read(folder + name) : null;
            if (name.equals(MemberFile.NAME) || name.equals(BackupPlan.NAME)) {
                contents.settings().put(name, SettingsText.read(draft, folder + name));
            } else if (bytes != null) {
                contents.files().put(name, bytes);
            }
        }
        return contents;
    }

    private static boolean isInstalled(String name, SettingsText backup) {
        // A folder that was copied over an older copy still has the keys of a backup that has moved away.
        if (BACKUP_SECRETS.contains(name)) {
            return backup.keys().stream().anyMatch(key -> backup.orEmpty(key).endsWith(name));
        }
        return !name.equals(Folders.STAMP) && !name.matches("audit.*|backup\\.key");
    }

    /** When the folder last changed, in milliseconds; 0 for one of release 0.2.0. */
    static long stamp(Draft draft, String file) throws IOException {
        try {
            return draft.exists(file) ? Long.parseLong(draft.text(file).strip()) : 0;
        } catch (NumberFormatException e) {
            throw new IOException(draft.path(file) + " holds no number", e);
        }
    }
}
