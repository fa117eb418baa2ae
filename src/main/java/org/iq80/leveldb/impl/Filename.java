package org.iq80.leveldb.impl;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.store.level.Directories;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The names of a database's files. The driver's own class writes the digits of the locale, takes a directory that it
 * cannot list for an empty one, and does not sync the switch to another manifest.
 */
public final class Filename {
    /** The driver refers to all of these, though {@link #parseFileName} recognizes only numbered files. */
    public enum FileType {
        CURRENT,
        DB_LOCK,
        DESCRIPTOR,
        INFO_LOG,
        LOG,
        TABLE,
        TEMP
    }

    /** A parsed file name. The components are named after the getters that the driver calls. */
    public record FileInfo(FileType getFileType, long getFileNumber) {}

    private static final Pattern NUMBER = Pattern.compile("\\p{Nd}{1,18}");
    private static final Map<String, FileType> BY_FORM = Map.of(
            "#.log",
            FileType.LOG,
            "#.sst",
            FileType.TABLE,
            "#.ldb",
            FileType.TABLE,
            "#.dbtmp",
            FileType.TEMP,
            "MANIFEST-#",
            FileType.DESCRIPTOR);

    private Filename() {}

    public static String logFileName(long number) {
        return digits(number) + ".log";
    }

    public static String tableFileName(long number) {
        return digits(number) + ".sst";
    }

    public static String descriptorFileName(long number) {
        return "MANIFEST-" + digits(number);
    }

    public static String currentFileName() {
        return "CURRENT";
    }

    public static String lockFileName() {
        return "LOCK";
    }

    private static String digits(long number) {
        return String.format(Locale.ROOT, "%06d", number);
    }

    /** Returns null for a file that is not numbered; the driver then leaves it alone. */
    public static @Nullable FileInfo parseFileName(File file) {
        Matcher digits = NUMBER.matcher(file.getName());
        if (!digits.find()) {
            return null;
        }
        long number = Long.parseLong(digits.group());
        FileType type = BY_FORM.get(digits.replaceFirst("#"));
        return type == null ? null : new FileInfo(type, number);
    }

    public static boolean setCurrentFile(File directory, long manifest) throws IOException {
        Directories.replace(
                directory.toPath().resolve(currentFileName()), (descriptorFileName(manifest) + "\n").getBytes(UTF_8));
        return true;
    }

    public static List<File> listFiles(File directory) {
        try {
            return Directories.list(directory.toPath()).stream()
                    .map(Path::toFile)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
