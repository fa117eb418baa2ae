package dev.akkad.tools.backup.storage;

import dev.akkad.base.input.TypedPaths;
import dev.akkad.server.flags.YamlText;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A YAML file that stands for a target. It has the key {@code target}, and flags of {@code akkadctl backup run}. Its
 * paths are relative to itself.
 */
public record BackupFile(Path file, String target, Map<String, String> flags) {
    private static final Set<String> PATHS = Set.of(
            "cacert",
            "cert",
            "key",
            "password-file",
            "auth-jwt-token-file",
            "recipients-file",
            "s3-cacert",
            "s3-credentials",
            "work-dir");

    /** A directory of such a name is a target itself. */
    public static boolean isNamed(String target) {
        return target.matches("(?si)(?!s3://).*\\.ya?ml") && !Files.isDirectory(TypedPaths.of(target));
    }

    public static BackupFile read(Path file) throws Failure, IOException {
        Map<String, String> flags;
        try {
            flags = YamlText.settings(Files.readAllBytes(file));
            flags.replaceAll((key, value) -> isPath(key, value)
                    ? file.toAbsolutePath().resolveSibling(TypedPaths.of(value)).toString()
                    : value);
        } catch (IllegalArgumentException e) {
            throw Failure.arguments(file + ": " + e.getMessage());
        }
        String target = flags.remove("target");
        if (target == null || isNamed(target)) {
            throw Failure.arguments(file + " names no directory or bucket as its target");
        }
        return new BackupFile(file, target, flags);
    }

    private static boolean isPath(String key, String value) {
        return !value.isEmpty() && (PATHS.contains(key) || key.equals("target") && !value.contains(":/"));
    }

    /** Sets the chosen flags, unless the command line has. */
    public void offerTo(Values values, Predicate<String> isChosen) throws Failure {
        for (Map.Entry<String, String> flag : flags.entrySet()) {
            try {
                if (isChosen.test(flag.getKey())) {
                    values.offer(flag.getKey(), flag.getValue());
                }
            } catch (IllegalArgumentException e) {
                throw Failure.arguments(file + ": " + flag.getKey() + ": " + e.getMessage());
            }
        }
    }
}
