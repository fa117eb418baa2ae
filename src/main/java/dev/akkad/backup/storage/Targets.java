package dev.akkad.backup.storage;

import dev.akkad.input.Typed;
import dev.akkad.input.TypedPaths;
import dev.akkad.toolkit.parser.Failure;
import dev.akkad.toolkit.parser.Values;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Opens the storage that a command line names. A refused URL is not repeated: it may hold a password. */
public final class Targets {
    private static final Pattern S3 = Pattern.compile("s3://([\\w.-]+)(?:/+([^?]*?)/*)?");

    private Targets() {}

    /** @param flags include {@code BackupFlags.STORAGE} */
    public static Storage open(String target, Values flags, Consumer<String> log) throws Failure, IOException {
        if (BackupFile.isNamed(target)) {
            BackupFile file = BackupFile.read(TypedPaths.of(target));
            file.offerTo(flags, name -> name.startsWith("s3"));
            return open(file.target(), flags, log);
        }
        Matcher s3 = S3.matcher(target);
        if (s3.matches()) {
            String prefix = Objects.requireNonNullElse(s3.group(2), "");
            return new S3Storage(
                    new S3Connection(S3Settings.of(flags, Typed.environment())),
                    s3.group(1),
                    prefix.isEmpty() ? "" : prefix + "/",
                    log);
        }
        if (target.isEmpty() || target.matches("(?s)\\w+:/.*")) {
            throw Failure.arguments("the target must be a directory or s3://BUCKET/PREFIX");
        }
        for (String flag : List.of("s3-endpoint", "s3-sse", "s3-kms-key-id")) {
            if (!flags.text(flag).isEmpty()) {
                throw Failure.arguments("--" + flag + " needs a target s3://BUCKET/PREFIX");
            }
        }
        return new DirectoryStorage(TypedPaths.of(target));
    }

    /** Checks the words, and does not connect. */
    public static void requireS3(String target, Values flags) throws Failure {
        if (!S3.matcher(target).matches()) {
            throw Failure.arguments("the flags for S3 need a target s3://BUCKET/PREFIX");
        }
        var unused = S3Settings.of(flags, Map.of());
    }
}
