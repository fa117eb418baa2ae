package dev.akkad.tools.setup;

import dev.akkad.base.Checks;
import dev.akkad.tools.backup.storage.Targets;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * A pair's {@code witness.yml}. It travels to the hosts as any file does that a setting names.
 *
 * @param storage the flags for S3, by name
 */
public record WitnessPlan(String target, Map<String, String> storage) {
    static final String NAME = "witness.yml";
    static final String KEY = "witness-file";
    static final String SETTING = """

            # When one of two members fails, the witness lets the other go on alone.
            witness-file: witness.yml
            """;

    private static final String HEAD = "# The pair's witness. Never copy, restore or expire its objects.\n";

    public WitnessPlan {
        TargetText.requireValid("the witness", target);
    }

    void writeTo(Draft directory) throws IOException {
        SettingsText text = new SettingsText(HEAD).with("target", SettingsText.Value.quoted(target));
        requireUsable(text, SettingsText.read(directory, BackupPlan.NAME));
        directory.write(NAME, TargetText.withStorage(text, storage, directory).text());
    }

    static boolean isNamedIn(SettingsText member) {
        return !member.orEmpty(KEY).isEmpty();
    }

    /** The witness's settings; empty if the member has none, or their file is not in {@code folder}. */
    static SettingsText read(Draft draft, String folder, SettingsText member) throws IOException {
        List<String> names = SharedFile.filesNamedBy(member, KEY);
        return names.isEmpty() ? new SettingsText("") : SettingsText.read(draft, folder + names.get(0));
    }

    /** A backup is copied, restored and expired, and any of those can give a pair two histories. */
    static void requireUsable(SettingsText witness, SettingsText backup) {
        TargetText.requireValid("the witness", witness.orEmpty("target"));
        String other = backup.orEmpty("target");
        Checks.require(
                other.isEmpty() || !Targets.overlap(witness.orEmpty("target"), other),
                "the witness and the backup's target must not lie inside each other");
    }
}
