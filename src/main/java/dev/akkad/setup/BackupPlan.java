package dev.akkad.setup;

import dev.akkad.base.Checks;
import dev.akkad.input.TypedPaths;
import dev.akkad.pki.KeyedCertificate;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/** Writes {@code backup.yml} and the files that it names.
 *
 * @param storage the flags for S3, by name
 */
public record BackupPlan(String target, Map<String, String> storage) {
    static final String NAME = "backup.yml";

    private static final String CREDENTIALS = "s3-credentials";

    public BackupPlan {
        Checks.require(
                target.startsWith("s3://") || target.startsWith("/"),
                "the backup's target must be an absolute path or s3://BUCKET/PREFIX");
    }

    /** For the operator. */
    void addReader(Folder folder) throws IOException {
        folder.with(NAME, text(folder, true));
    }

    /** For the members that do not run it. */
    void addLocation(Folder folder) throws IOException {
        folder.with(NAME, text(folder, false));
    }

    void addRunner(Folder folder, String recipient, String endpoints, KeyedCertificate root) throws IOException {
        folder.with("backup-client.pem", "backup-client.key", root)
                .with(NAME, text(folder, true) + """

                # Run it with: akkadctl backup run backup.yml
                # Any flag of that command may be added as a key.
                encrypt-to: %s
                endpoints: %s
                cacert: ca.pem
                cert: backup-client.pem
                key: backup-client.key
                """.formatted(recipient, endpoints));
    }

    private String text(Folder folder, boolean hasCredentials) throws IOException {
        StringBuilder text =
                new StringBuilder("# Any command takes this file in place of the backup's target.\ntarget: "
                        + Folder.quoted(target) + "\n");
        for (Map.Entry<String, String> flag : new TreeMap<>(storage).entrySet()) {
            String name = flag.getKey();
            if (name.equals("s3-cacert") || name.equals(CREDENTIALS) && hasCredentials) {
                folder.with(name, TypedPaths.of(flag.getValue()));
                text.append(name + ": " + name + "\n");
            } else if (name.startsWith("s3-") && !name.equals(CREDENTIALS)) {
                text.append(name + ": " + Folder.quoted(flag.getValue()) + "\n");
            }
        }
        return text.toString();
    }
}
