package dev.akkad.tools.setup;

import dev.akkad.base.Checks;
import dev.akkad.base.input.TypedPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.TreeMap;

/** The settings that name a directory or a bucket, which are alike in {@code backup.yml} and {@code witness.yml}. */
final class TargetText {
    private TargetText() {}

    static void requireValid(String what, String target) {
        Checks.require(
                isBucket(target) || target.startsWith("/"), "%s must be an absolute path or s3://BUCKET/PREFIX", what);
        Checks.require(target.chars().noneMatch(Character::isISOControl), "%s has a control character", what);
    }

    static boolean isBucket(String target) {
        return target.startsWith("s3://");
    }

    /** Adds the flags for S3, and copies the files that they name into the directory. */
    static SettingsText withStorage(SettingsText head, Map<String, String> storage, Draft directory)
            throws IOException {
        SettingsText text = head;
        for (Map.Entry<String, String> flag : new TreeMap<>(storage).entrySet()) {
            String name = flag.getKey();
            boolean isFile = name.equals("s3-cacert") || name.equals(BackupPlan.CREDENTIALS);
            if (isFile && !directory.exists(name)) { // a pipe can be read only once
                directory.write(name, Files.readAllBytes(TypedPaths.of(flag.getValue())));
            }
            text = text.with(
                    name, isFile ? SettingsText.Value.plain(name) : SettingsText.Value.quoted(flag.getValue()));
        }
        return text;
    }
}
