package dev.akkad.tools.backup.storage;

import dev.akkad.store.level.DamagedException;

/** A lifecycle rule has moved an object to a class from which it cannot be read at once. */
public final class ArchivedException extends DamagedException {
    private static final long serialVersionUID = 1L;

    public ArchivedException(String url) {
        super(url + " is archived, and must be restored in the storage before it can be read");
    }
}
