package dev.akkad.it.packaging;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.akkad.Judges;
import dev.akkad.it.cluster.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A minimal Debian in a directory, entered as a container engine would: in a mount namespace, by chroot. */
final class DebianRoot implements AutoCloseable {
    static final String ROOT = "0:0";

    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final String ENTER = """
            mount --rbind /dev "$0/dev" && mount --rbind /proc "$0/proc" && user=$1 && shift &&
            PATH=$PATH:/usr/sbin exec chroot --userspec="$user" "$0" \\
              env -i PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin "$@"
            """;

    private final Path directory;

    DebianRoot(Path directory) throws IOException {
        this.directory = directory;
        Shell.Result probe = Shell.run(LIMIT, Map.of(), asRoot("true"));
        assumeTrue(
                probe.exit() == 0,
                "this test needs root, or Debian's uidmap and ranges in /etc/subuid and /etc/subgid: "
                        + probe.stderr());
        Shell.run(LIMIT, Map.of(), List.of("cp", "-a", Judges.debian().toString(), directory.toString()))
                .ok();
        Files.writeString(resolve("/etc/hosts"), "127.0.0.1 localhost\n");
    }

    /** Where a path of the root is seen from outside. */
    Path resolve(String inside) {
        return directory.resolve(inside.substring(1));
    }

    /** @param command may begin with variables, as for {@code env} */
    List<String> command(String user, List<String> command) {
        List<String> all = asRoot("sh", "-c", ENTER, directory.toString(), user);
        all.addAll(command);
        return all;
    }

    Shell.Result run(String user, List<String> command) {
        return Shell.run(LIMIT, Map.of(), command(user, command));
    }

    private static List<String> asRoot(String... command) {
        List<String> all = new ArrayList<>(List.of("unshare", "--mount"));
        if (!System.getProperty("user.name").equals("root")) {
            all.addAll(List.of("--map-root-user", "--map-auto"));
        }
        all.addAll(List.of(command));
        return all;
    }

    @Override
    public void close() {
        Shell.run(LIMIT, Map.of(), asRoot("rm", "-rf", "--one-file-system", directory.toString()))
                .ok();
    }
}
