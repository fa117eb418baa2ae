package dev.akkad.tools.setup;

import dev.akkad.tools.setup.SettingsText.Value;
import java.io.IOException;
import java.util.Map;
import java.util.Set;

/**
 * The directory's {@code backup.yml}, and what each folder gets of it.
 *
 * @param storage the flags for S3, by name
 */
public record BackupPlan(String target, Map<String, String> storage) {
    static final String NAME = "backup.yml";
    static final String CREDENTIALS = "s3-credentials";
    static final Set<String> DERIVED_KEYS = Set.of("endpoints", "cacert", "cert", "key");

    private static final String HEAD = "# Any command takes this file in place of the backup's target.\n";
    private static final String RUNNER = """
            # Run it with: akkadctl backup run backup.yml
            endpoints: %s
            cacert: ca.pem
            cert: backup-client.pem
            key: backup-client.key

            """;

    public BackupPlan {
        TargetText.requireValid("the backup's target", target);
    }

    /** Every host reaches a bucket, but a directory may be mounted on one only. */
    int usualHosts() {
        return TargetText.isBucket(target) ? 2 : 1;
    }

    void writeTo(Draft directory, String recipient) throws IOException {
        SettingsText text = new SettingsText(HEAD + "# Any flag of akkadctl backup run may be added as a key.\n")
                .with("target", Value.quoted(target))
                .with("encrypt-to", Value.plain(recipient));
        directory.write(NAME, TargetText.withStorage(text, storage, directory).text());
    }

    /** For a host that runs the backup. */
    static SettingsText forRunner(SettingsText shared, Layout layout) {
        return shared.below(RUNNER.formatted(layout.endpoints()));
    }

    /** For a member that runs no backup. It reads {@code stale-after} to know when a first report is overdue. */
    static SettingsText forMember(SettingsText shared) {
        return forReader(shared, "stale-after");
    }

    static SettingsText forAdmin(SettingsText shared) {
        return forReader(shared, CREDENTIALS);
    }

    /** Where the backup is, and to whom it is encrypted, so that no file can write it in the clear. */
    private static SettingsText forReader(SettingsText shared, String furtherKey) {
        SettingsText text = new SettingsText(HEAD);
        for (String key : shared.keys()) {
            boolean isForAll = !key.equals(CREDENTIALS) && key.matches("target|s3-.*|encrypt-to|recipients-file");
            if (isForAll || key.equals(furtherKey)) {
                text = text.with(key, shared.value(key));
            }
        }
        return text;
    }
}
