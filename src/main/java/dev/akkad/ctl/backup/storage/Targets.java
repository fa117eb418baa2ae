package dev.akkad.ctl.backup.storage;

import dev.akkad.ctl.cli.Failure;
import dev.akkad.ctl.cli.Values;
import dev.akkad.input.TypedPaths;
import java.io.IOException;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Opens the storage that a command line names. A refused URL is not repeated: it may hold a password. */
public final class Targets {
    private static final Pattern S3 = Pattern.compile("s3://([\\w.-]+)(?:/+([^?]*?)/*)?");
    private static final Pattern ENDPOINT = Pattern.compile("(https?://[\\w.:\\[\\]-]+(/[\\w./-]*)?)?");

    private Targets() {}

    /** @param flags include {@code BackupFlags.STORAGE} */
    public static Storage open(String target, Values flags, Consumer<String> log) throws Failure, IOException {
        String endpoint = flags.text("s3-endpoint");
        if (!ENDPOINT.matcher(endpoint).matches()) {
            throw Failure.arguments("--s3-endpoint must be an http or https URL without credentials");
        }
        Matcher s3 = S3.matcher(target);
        if (s3.matches()) {
            String prefix = Objects.requireNonNullElse(s3.group(2), "");
            return new S3Storage(
                    new S3Connection(endpoint, flags.text("s3-region")),
                    s3.group(1),
                    prefix.isEmpty() ? "" : prefix + "/",
                    log);
        }
        if (target.isEmpty() || target.matches("(?s)\\w+:/.*")) {
            throw Failure.arguments("the target must be a directory or s3://BUCKET/PREFIX");
        }
        if (!endpoint.isEmpty()) {
            throw Failure.arguments("--s3-endpoint needs a target s3://BUCKET/PREFIX");
        }
        return new DirectoryStorage(TypedPaths.of(target));
    }
}
