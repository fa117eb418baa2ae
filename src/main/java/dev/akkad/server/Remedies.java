package dev.akkad.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/** What an operator can do about a refusal of the operating system. */
final class Remedies {
    private Remedies() {}

    /** By number where that is known: a container's user may have no name, or another one on its host. */
    static String user() {
        try {
            return Files.getAttribute(Path.of("/proc/self"), "unix:uid").toString();
        } catch (IOException | UnsupportedOperationException e) {
            return System.getProperty("user.name");
        }
    }

    /** Goes by the reason's words, because LevelDB, Netty and the JDK each wrap it in exceptions of their own. */
    static Optional<String> of(String reason, String user) {
        String text = reason.toLowerCase(Locale.ROOT);
        if (text.contains("bind: permission denied")) {
            return Optional.of("user " + user + " may not listen there: choose a port above 1023, or a socket's"
                    + " directory that this user may write to");
        }
        if (text.contains("permission denied") || text.contains("operation not permitted")) {
            return Optional.of("the member runs as user " + user + ", who must be able to read that file or, in the"
                    + " data directory, own all of them: chown -R " + user + " DIRECTORY");
        }
        if (text.contains("read-only file system")) {
            return Optional.of("mount it for writing, or choose another --data-dir; under systemd, name the directory"
                    + " in ReadWritePaths=");
        }
        if (text.contains("no space left") || text.contains("disk quota exceeded")) {
            return Optional.of("free space or inodes on that volume (df, df -i), or enlarge it; delete nothing inside"
                    + " the data directory");
        }
        if (text.contains("too many open files")) {
            return Optional.of("raise the limit of open files: ulimit -n, or LimitNOFILE= under systemd");
        }
        return Optional.empty();
    }
}
