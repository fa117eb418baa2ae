package dev.akkad.store;

import java.nio.file.Path;
import java.util.Locale;

/** Which implementation of LevelDB is used; both read and write the same files. */
public enum LevelDriver {
    /** The native one where its library loads, the Java one elsewhere. */
    AUTO,
    /** leveldbjni; opening fails where its library does not load. */
    NATIVE,
    /** The port to Java: slower, runs anywhere. */
    JAVA;

    /** System property that chooses: {@code native} or {@code java}; absent = automatic. */
    public static final String PROPERTY = "akkad.leveldb";

    /** The choice of the system property. */
    public static LevelDriver configured() {
        String chosen = System.getProperty(PROPERTY, "auto").trim().toUpperCase(Locale.ROOT);
        for (LevelDriver driver : values()) {
            if (driver.name().equals(chosen)) {
                return driver;
            }
        }
        throw new IllegalArgumentException(PROPERTY + ": " + chosen + " (expected: auto, native or java)");
    }

    /** Whether this choice ends at the native driver, which garbles characters beyond U+FFFF in a path. */
    boolean usesNative(Path directory) {
        boolean isSpelled = directory.toAbsolutePath().toString().codePoints().allMatch(Character::isBmpCodePoint);
        return this == NATIVE || (this == AUTO && isSpelled && NativeLibrary.isLoaded());
    }
}
