package org.iq80.leveldb.impl;

import dev.akkad.store.level.SyncedLog;
import java.io.File;
import java.io.IOException;
import org.iq80.leveldb.util.Slice;

/** Gives the driver our writer. Its own drops a mapping unsynced at each MiB, so a power cut loses synced writes. */
public final class Logs {
    private Logs() {}

    public static LogWriter createLogWriter(File file, long number) throws IOException {
        return new SyncedLog(file, number);
    }

    public static int getChunkChecksum(int type, Slice bytes) {
        return SyncedLog.checksum(type, bytes.getRawArray(), bytes.getRawOffset(), bytes.length());
    }

    /** Missing in the driver's own class: calling it tells which of the two was loaded. */
    public static void requireReplaced() {}
}
