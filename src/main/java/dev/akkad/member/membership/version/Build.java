package dev.akkad.member.membership.version;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** What the build knows about this program. */
public final class Build {
    /** As {@code deploy/version} printed it. */
    public static final String VERSION = readVersion();

    private Build() {}

    private static String readVersion() {
        try (InputStream in = Build.class.getResourceAsStream("version.txt")) {
            // An editor that compiles by itself does not write the file.
            return in == null ? "unknown" : new String(in.readAllBytes(), UTF_8).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
