package dev.akkad.store.level;

import java.nio.file.Path;

/** The files of a LevelDB database are corrupt. */
public final class LevelDamagedException extends DamagedException {
    private static final long serialVersionUID = 1L;

    public LevelDamagedException(String message) {
        super(message);
    }

    public LevelDamagedException(String message, Throwable cause) {
        super(message, cause);
    }

    static LevelDamagedException in(Path directory, String what) {
        return new LevelDamagedException("LevelDB in " + directory + " is damaged: " + what);
    }
}
