package dev.akkad.store.memory;

import dev.akkad.store.level.NoSpaceException;
import java.io.IOException;

/** The writes to one open file of a disk, under its faults. Remembers a failure, after which the file is in doubt. */
final class Writes {
    private final Disk disk;
    private final DiskFaults.File file;
    private boolean hasFailed;

    Writes(Disk disk, DiskFaults.File file) {
        this.disk = disk;
        this.file = file;
    }

    boolean hasFailed() {
        return hasFailed;
    }

    void run(Runnable write) throws IOException {
        boolean isCertain = false;
        try {
            disk.faults().begins(file);
            write.run();
            disk.faults().ends(file);
            isCertain = true;
        } catch (NoSpaceException e) {
            isCertain = true; // nothing was written, so a retry is safe
            throw e;
        } finally {
            hasFailed = !isCertain;
        }
    }
}
