package dev.akkad.store;

import dev.akkad.base.Bytes;
import dev.akkad.store.directory.Identity;
import dev.akkad.store.journal.JournalLog;
import dev.akkad.store.journal.LevelJournal;
import dev.akkad.store.level.LevelDriver;
import dev.akkad.store.state.TableStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Semaphore;

/** A separate process that writes journal and store until it is killed, and prints what was acknowledged. */
final class KilledWriter {
    static final StoreScript SCRIPT = new StoreScript(8_000, 300);
    private static final Identity ME = new Identity(1, 2, "killed");

    private KilledWriter() {}

    public static void main(String[] arguments) throws IOException {
        LevelDriver driver = LevelDriver.valueOf(arguments[1]);
        DataDir dir = DataDir.open(Path.of(arguments[0]), Fixtures.settings(driver));
        dir.found(ME);
        LevelJournal journal = dir.openJournal();
        TableStore store = dir.openStore();
        Semaphore written = new Semaphore(0);
        Thread reclaimer = new Thread(() -> defragmentForEver(store, written));
        reclaimer.setDaemon(true);
        reclaimer.start();
        Random random = new Random(journal.lastSequence());
        while (true) {
            long sequence = journal.lastSequence() + 1;
            byte[] payload = new byte[random.nextInt(8000)];
            random.nextBytes(payload);
            long compactedTo = sequence % 50 == 0 ? sequence - 20 : 0;
            journal.append(List.of(new JournalLog.Record(sequence, sequence, Bytes.wrap(payload))), compactedTo);
            SCRIPT.write(store, 1);
            written.release();
            long index = store.durableIndex();
            System.out.write((sequence + " " + index + "\n").getBytes(StandardCharsets.US_ASCII));
            System.out.flush();
        }
    }

    private static void defragmentForEver(TableStore store, Semaphore written) {
        try {
            while (true) {
                written.acquireUninterruptibly();
                store.defragmentAll();
            }
        } catch (IOException | RuntimeException e) {
            System.err.println(e);
            Runtime.getRuntime().halt(1);
        }
    }
}
