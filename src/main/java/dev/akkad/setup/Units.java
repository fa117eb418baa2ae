package dev.akkad.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The files that point the packaged services at an installed folder. Their names are relative to the root. */
final class Units {
    static final String MEMBER = "akkad";
    static final String BACKUP = "akkad-backup";

    static final String FOLDER = "etc/systemd/system/";
    static final String MEMBER_DROP_IN = FOLDER + "akkad.service.d/installed.conf";
    static final String BACKUP_DROP_IN = FOLDER + "akkad-backup.service.d/installed.conf";
    static final String BACKUP_VARIABLES = "etc/default/akkad-backup";
    static final List<String> ALL = List.of(BACKUP_VARIABLES, BACKUP_DROP_IN, MEMBER_DROP_IN);

    static final String BACKUP_TARGET = "BACKUP_TARGET=/etc/akkad/backup.yml\n";

    private static final String MEMBER_TEXT = """
            [Service]
            ExecStart=
            ExecStart=/usr/bin/akkad --config-file /etc/akkad/akkad.yml
            UnsetEnvironment=ETCD_DATA_DIR
            """;
    /** With the dash, and without RequiresMountsFor, because a pair must start while its witness is away. */
    private static final String WITNESS_TEXT = "ReadWritePaths=\"-%s\"\n";

    private static final String BACKUP_TEXT = """
            [Unit]
            RequiresMountsFor="%s"

            [Service]
            ReadWritePaths="%<s"
            """;

    private Units() {}

    /**
     * @param target of the backup; empty = this host runs none
     * @param witness empty = there is none
     */
    static Map<String, byte[]> files(String target, String witness) {
        Map<String, byte[]> files = new LinkedHashMap<>();
        if (!target.isEmpty()) {
            files.put(BACKUP_VARIABLES, BACKUP_TARGET.getBytes(UTF_8));
        }
        if (target.startsWith("/")) {
            files.put(BACKUP_DROP_IN, BACKUP_TEXT.formatted(escaped(target)).getBytes(UTF_8));
        }
        String member = witness.startsWith("/") ? MEMBER_TEXT + WITNESS_TEXT.formatted(escaped(witness)) : MEMBER_TEXT;
        files.put(MEMBER_DROP_IN, member.getBytes(UTF_8));
        return files;
    }

    private static String escaped(String path) {
        return path.replace("\\", "\\\\").replace("\"", "\\\"").replace("%", "%%");
    }
}
