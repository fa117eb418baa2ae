package org.iq80.leveldb.impl;

import dev.akkad.store.level.SyncedLog;
import java.io.File;
import java.io.IOException;
import org.iq80.leveldb.util.Slice;

/**
 * Makes the driver use {@link SyncedLog}. Its own writer drops a mapping unsynced at each MiB, so a power cut loses
 * acknowledged writes.
 */
public final class Logs {
    private Logs() {}

    public static LogWriter createLogWriter(File file, long number) throws IOException {
        return new SyncedLog(file, number);
    }

    public static int getChunkChecksum(int type, Slice bytes) {
        return SyncedLog.checksum(type, bytes.getRawArray(), bytes.getRawOffset(), bytes.length());
    }

    /** Absent from the driver's own class, so a call fails if that class was loaded instead of this one. */
    public static void requireReplaced() {}
}
