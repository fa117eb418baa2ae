package dev.akkad.store.level;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import org.fusesource.leveldbjni.JniDBFactory;
import org.iq80.leveldb.DBFactory;
import org.iq80.leveldb.impl.Iq80DBFactory;
import org.iq80.leveldb.impl.Logs;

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

    /** The driver that this choice resolves to for a database in {@code directory}. */
    public DBFactory factory(Path directory) throws IOException {
        try {
            Logs.requireReplaced();
        } catch (NoSuchMethodError e) {
            throw new IOException("akkad's jar must come before org.iq80.leveldb on the class path", e);
        }
        if (!usesNative(directory)) {
            return Iq80DBFactory.factory;
        }
        if (!NativeLibrary.isLoaded()) {
            throw new IOException("the native LevelDB library does not load on this machine");
        }
        return JniDBFactory.factory;
    }

    /** Whether this choice resolves to the native driver. */
    public boolean usesNative(Path directory) {
        return this == NATIVE || (this == AUTO && isSafeForNative(directory) && NativeLibrary.isLoaded());
    }

    /** The native driver resolves links, and garbles characters beyond U+FFFF and bytes that are not valid text. */
    private static boolean isSafeForNative(Path directory) {
        try {
            return directory.toFile().getCanonicalPath().codePoints().allMatch(c -> c < 0xfffd);
        } catch (IOException e) {
            return false;
        }
    }
}
