package dev.akkad.tools.backup.storage;

import dev.akkad.base.input.Typed;
import dev.akkad.base.input.TypedPaths;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Values;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Opens the storage that a command line names. A refused URL is not repeated: it may hold a password. */
public final class Targets {
    private static final Pattern S3 = Pattern.compile("s3://([\\w.-]+)(?:/+([^?]*?)/*)?");

    /** @param prefix empty, or ends in a slash */
    record Bucket(String name, String prefix) {}

    private Targets() {}

    /** @param flags include {@code BackupFlags.STORAGE} */
    public static Storage open(String target, Values flags, Consumer<String> log) throws Failure, IOException {
        if (BackupFile.isNamed(target)) {
            BackupFile file = BackupFile.read(TypedPaths.of(target));
            file.offerTo(flags, name -> name.startsWith("s3"));
            return open(file.target(), flags, log);
        }
        Optional<Bucket> bucket = bucket(target);
        if (bucket.isPresent()) {
            return new S3Storage(
                    new S3Connection(S3Settings.of(flags, Typed.environment())),
                    bucket.get().name(),
                    bucket.get().prefix(),
                    log);
        }
        return new DirectoryStorage(directory(target, flags));
    }

    static Optional<Bucket> bucket(String target) {
        Matcher s3 = S3.matcher(target);
        if (!s3.matches()) {
            return Optional.empty();
        }
        String prefix = Objects.requireNonNullElse(s3.group(2), "");
        return Optional.of(new Bucket(s3.group(1), prefix.isEmpty() ? "" : prefix + "/"));
    }

    static Path directory(String target, Values flags) throws Failure {
        if (target.isEmpty() || target.matches("(?s)\\w+:/.*")) {
            throw Failure.arguments("the target must be a directory or s3://BUCKET/PREFIX");
        }
        for (String flag : List.of("s3-endpoint", "s3-sse", "s3-kms-key-id")) {
            if (!flags.text(flag).isEmpty()) {
                throw Failure.arguments("--" + flag + " needs a target s3://BUCKET/PREFIX");
            }
        }
        return TypedPaths.of(target);
    }

    /** Whether one is or contains the other, by their names. Endpoints do not count: a server may have several. */
    public static boolean overlap(String one, String other) {
        return asPrefix(one).startsWith(asPrefix(other)) || asPrefix(other).startsWith(asPrefix(one));
    }

    private static String asPrefix(String target) {
        return bucket(target)
                .map(bucket -> "s3://" + bucket.name() + "/" + bucket.prefix())
                .orElseGet(() -> (TypedPaths.of(target).toAbsolutePath().normalize() + "/").replace("//", "/"));
    }

    /** Checks the words, and does not connect. */
    public static void requireS3(String target, Values flags) throws Failure {
        if (!S3.matcher(target).matches()) {
            throw Failure.arguments("the flags for S3 need a target s3://BUCKET/PREFIX");
        }
        var unused = S3Settings.of(flags, Map.of());
    }
}
