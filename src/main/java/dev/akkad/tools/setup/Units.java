package dev.akkad.tools.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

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

    /**
     * A pair must start while its witness is away, but systemd fails or hangs with any path that a unit names. So the
     * unit cannot name what is writable. Neither can it name a parent, because any of them may be the mount point.
     */
    private static final String WITNESS_TEXT = """
            # The witness is not named here, so that the member starts while its share fails or hangs.
            ProtectSystem=no
            ReadOnlyPaths=%s
            """;

    /** Not /mnt, /media or /srv, which may themselves be shares that fail together with the witness's. */
    private static final List<String> SYSTEM_TREES = List.of("/boot", "/efi", "/etc", "/opt", "/run", "/usr", "/var");

    /**
     * The backup must not write into an empty mount point. As its own dependency, a mount that has failed once would
     * keep it from ever starting, whereas systemd repeats a command that fails. The first command must run while the
     * directory is missing, hence the dash before its path. The second then requires it.
     */
    private static final String BACKUP_TEXT = """
            [Service]
            ExecStartPre=+:/usr/bin/systemd-run --quiet --collect --service-type=oneshot --property %s /bin/true
            ExecStartPre=:/bin/ls -d %s
            ReadWritePaths=%s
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
            String backup = BACKUP_TEXT.formatted(
                    word("RequiresMountsFor=" + quoted(target)), word(target), word("-" + target));
            files.put(BACKUP_DROP_IN, backup.getBytes(UTF_8));
        }
        String member = witness.startsWith("/") ? MEMBER_TEXT + sandboxFor(Path.of(witness)) : MEMBER_TEXT;
        files.put(MEMBER_DROP_IN, member.getBytes(UTF_8));
        return files;
    }

    private static String sandboxFor(Path witness) {
        return WITNESS_TEXT.formatted(SYSTEM_TREES.stream()
                .filter(tree -> !witness.normalize().startsWith(tree))
                .map(tree -> "-" + tree)
                .collect(Collectors.joining(" ")));
    }

    static String word(String text) {
        return quoted(text).replace("%", "%%");
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
