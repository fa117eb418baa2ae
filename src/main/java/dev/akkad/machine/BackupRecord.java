package dev.akkad.machine;

import dev.akkad.base.Bytes;
import java.nio.ByteBuffer;

/** Keeps the {@link LastBackup} in the store. One thread writes, any thread reads. */
final class BackupRecord {
    private final MachineStore store;
    private volatile LastBackup last = LastBackup.NONE;

    BackupRecord(MachineStore store) {
        this.store = store;
        Bytes stored = store.get(MachineStore.Bucket.META, LastBackup.RECORD);
        if (stored != null) {
            ByteBuffer fields = ByteBuffer.wrap(stored.unsafeArray());
            last = new LastBackup(fields.getLong(), fields.getLong());
        }
    }

    LastBackup get() {
        return last;
    }

    void set(LastBackup next) {
        if (next.isExpected()) {
            ByteBuffer fields = ByteBuffer.allocate(2 * Long.BYTES)
                    .putLong(next.completeUntilMillis())
                    .putLong(next.staleAfterMillis());
            store.put(MachineStore.Bucket.META, LastBackup.RECORD, Bytes.wrap(fields.array()));
            last = next;
        } else if (last.isExpected()) {
            store.delete(MachineStore.Bucket.META, LastBackup.RECORD);
            last = LastBackup.NONE;
        }
    }
}
