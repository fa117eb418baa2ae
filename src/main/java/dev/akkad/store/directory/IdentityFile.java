package dev.akkad.store.directory;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.store.level.Checksums;
import dev.akkad.store.level.DamagedException;
import dev.akkad.store.level.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The file {@code identity}, which says what the rest of a data directory means. Replacing it commits a founding, the
 * adoption of a snapshot, and a migration.
 *
 * <p>Its lines are {@code format=2}, {@code cluster-id=…}, {@code member-id=…} (lower-case hex, as etcd prints ids),
 * {@code name=…}, {@code restored-from=…} (founding members only), {@code store=…} (not in format 1), perhaps
 * {@code fronts-serve=true}, and {@code crc32c=…} over the lines before it.
 *
 * @param source hash of the snapshot that the directory was restored from, 0 = not known
 * @param store index of the current store. It is named because the highest may be left of a newer state, over which a
 *     backup was copied
 * @param frontsServe whether the member served its fronts under a release that had no {@code --front-serves}
 */
public record IdentityFile(int format, Identity identity, long source, long store, boolean frontsServe) {
    public static final int FORMAT = 2;

    /** Null if the directory is not founded. */
    public static @Nullable IdentityFile read(DataDirLayout layout) throws IOException {
        Path file = layout.identity();
        if (!Files.exists(file)) {
            return null;
        }
        String text = new String(Files.readAllBytes(file), UTF_8);
        Map<String, String> values = new HashMap<>();
        text.lines().forEach(line -> {
            int equals = line.indexOf('=');
            if (equals > 0) {
                values.putIfAbsent(line.substring(0, equals), line.substring(equals + 1));
            }
        });
        String format = values.getOrDefault("format", "");
        if (!format.matches("[12]?")) {
            throw new IOException(file + " is of format " + format + " (expected: at most " + FORMAT + ")");
        }
        int sumAt = text.lastIndexOf("crc32c=");
        if (sumAt <= 0 || !checksum(text.substring(0, sumAt)).equals(values.get("crc32c"))) {
            throw new DamagedException(file + " is damaged");
        }
        try {
            return new IdentityFile(
                    Integer.parseInt(format),
                    new Identity(
                            Long.parseUnsignedLong(values.getOrDefault("cluster-id", ""), 16),
                            Long.parseUnsignedLong(values.getOrDefault("member-id", ""), 16),
                            values.getOrDefault("name", "")),
                    Long.parseUnsignedLong(values.getOrDefault("restored-from", "0"), 16),
                    Long.parseLong(values.getOrDefault("store", "0")),
                    values.containsKey("fronts-serve"));
        } catch (IllegalArgumentException e) {
            throw new DamagedException(file + " is damaged", e);
        }
    }

    public boolean isFormat1() {
        return format == 1;
    }

    public static boolean namesFormat1(DataDirLayout layout) throws IOException {
        IdentityFile file = read(layout);
        return file != null && file.isFormat1();
    }

    public IdentityFile withSource(long other) {
        return new IdentityFile(format, identity, other, store, frontsServe);
    }

    public IdentityFile withStore(long other) {
        return new IdentityFile(FORMAT, identity, source, other, frontsServe);
    }

    public IdentityFile withServingFronts() {
        return new IdentityFile(format, identity, source, store, true);
    }

    /** Replaces the file atomically, and returns this. */
    public IdentityFile write(DataDirLayout layout) throws IOException {
        String lines = "format=" + format + "\ncluster-id=" + Long.toHexString(identity.clusterId()) + "\nmember-id="
                + Long.toHexString(identity.memberId()) + "\nname=" + identity.name() + "\n"
                + (source == 0 ? "" : "restored-from=" + Long.toHexString(source) + "\n") + "store=" + store + "\n"
                + (frontsServe ? "fronts-serve=true\n" : "");
        Directories.replace(layout.identity(), (lines + "crc32c=" + checksum(lines) + "\n").getBytes(UTF_8));
        return this;
    }

    private static String checksum(String lines) {
        byte[] bytes = lines.getBytes(UTF_8);
        return Integer.toHexString(Checksums.crc32c(bytes, 0, bytes.length));
    }
}
