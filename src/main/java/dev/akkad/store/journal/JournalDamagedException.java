package dev.akkad.store.journal;

import dev.akkad.store.level.DamagedException;
import java.nio.file.Path;

/**
 * The journal on disk is not what was acknowledged. The member must not serve: replace it from its peers (remove it,
 * add it again with an empty directory); starting it on what is left could lose acknowledged writes.
 */
public final class JournalDamagedException extends DamagedException {
    private static final long serialVersionUID = 1L;
    public static final String ADVICE = "; replace this member, do not start it on what is left";

    public JournalDamagedException(String message) {
        super(message);
    }

    public JournalDamagedException(String message, Throwable cause) {
        super(message, cause);
    }

    static JournalDamagedException in(Path directory, String what) {
        return new JournalDamagedException("journal " + directory + " is damaged: " + what + ADVICE);
    }
}
