package dev.akkad.tools.backup.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the mounts on which one machine may miss a file that another has just created. */
final class Mounts {
    private static final Path TABLE = Path.of("/proc/self/mounts");
    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");

    private record Mount(String point, String type, List<String> options) {}

    private Mounts() {}

    /** Empty also on systems other than Linux, which have no such table. */
    static Optional<String> objection(Path realPath) throws IOException {
        return Files.exists(TABLE)
                ? objection(realPath, new String(Files.readAllBytes(TABLE), UTF_8))
                : Optional.empty();
    }

    static Optional<String> objection(Path realPath, String table) {
        return table.lines()
                .map(line -> line.split(" ", -1))
                .filter(fields -> fields.length > 3)
                .map(fields -> new Mount(unescape(fields[1]), fields[2], List.of(fields[3].split(",", -1))))
                .filter(mount -> mount.point().equals("/") || (realPath + "/").startsWith(mount.point() + "/"))
                .reduce((earlier, later) ->
                        later.point().length() >= earlier.point().length() ? later : earlier)
                .flatMap(mount -> flaw(mount)
                        .map(flaw -> "the mount " + mount.point() + " " + flaw + ", so its cache could hide a claim"));
    }

    private static Optional<String> flaw(Mount mount) {
        if (mount.type().matches("cifs|smb3|fuse\\.sshfs")) {
            return Optional.of("has the type " + mount.type());
        } else if (!mount.type().matches("nfs4?")) {
            return Optional.empty();
        } else if (mount.options().stream().noneMatch(option -> option.matches("lookupcache=(pos|positive|none)"))) {
            return Optional.of("lacks the option lookupcache=positive");
        }
        return Stream.of("nocto", "softreval")
                .filter(mount.options()::contains)
                .findFirst()
                .map(option -> "has the option " + option);
    }

    private static String unescape(String field) {
        return ESCAPE.matcher(field)
                .replaceAll(code -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 8))));
    }
}
