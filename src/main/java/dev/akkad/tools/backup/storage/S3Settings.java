package dev.akkad.tools.backup.storage;

import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Values;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * How to reach a bucket. Each text may be empty.
 *
 * @param authority the file of a private CA
 * @param encryption the value of {@code x-amz-server-side-encryption}
 * @param credentials a file that takes the place of all other sources
 */
record S3Settings(
        String endpoint,
        String region,
        boolean isPathStyle,
        String authority,
        Proxies proxies,
        String encryption,
        String kmsKey,
        String credentials) {
    private static final Pattern ENDPOINT = Pattern.compile("(https?://[\\w.:\\[\\]-]+(/[\\w./-]*)?)?");

    /** @param flags include {@code BackupFlags.STORAGE} */
    static S3Settings of(Values flags, Map<String, String> environment) throws Failure {
        String endpoint = flags.text("s3-endpoint");
        if (!ENDPOINT.matcher(endpoint).matches()) {
            throw Failure.arguments("--s3-endpoint must be an http or https URL without credentials");
        }
        String style = oneOf(flags, "s3-addressing", "path", "virtual");
        String encryption = oneOf(flags, "s3-sse", "AES256", "aws:kms", "aws:kms:dsse");
        String kmsKey = flags.text("s3-kms-key-id");
        if (encryption.equals("AES256") && !kmsKey.isEmpty()) {
            throw Failure.arguments("--s3-kms-key-id excludes --s3-sse=AES256");
        }
        return new S3Settings(
                endpoint,
                flags.text("s3-region"),
                style.isEmpty() ? !endpoint.isEmpty() : style.equals("path"),
                flags.isGiven("s3-cacert") ? flags.text("s3-cacert") : environment.getOrDefault("AWS_CA_BUNDLE", ""),
                Proxies.of(environment, URI.create(endpoint.isEmpty() ? "https://s3.amazonaws.com" : endpoint)),
                encryption.isEmpty() && !kmsKey.isEmpty() ? "aws:kms" : encryption,
                kmsKey,
                flags.text("s3-credentials"));
    }

    private static String oneOf(Values flags, String name, String... allowed) throws Failure {
        String value = flags.text(name);
        if (!value.isEmpty() && !List.of(allowed).contains(value)) {
            throw Failure.arguments("--%s=%s (expected: %s)".formatted(name, value, String.join(" or ", allowed)));
        }
        return value;
    }
}
