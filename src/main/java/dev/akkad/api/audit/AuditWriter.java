package dev.akkad.api.audit;

import dev.akkad.base.DaemonThreads;
import dev.akkad.base.input.FileText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The queue of lines, and the thread that writes them twice a second. While the storage fails or hangs, lines wait;
 * when the queue is full they are dropped, and a line with their number takes their place.
 */
final class AuditWriter {
    static final long QUEUE_BYTES_MAX = 16L << 20;

    private static final Logger LOG = LoggerFactory.getLogger(AuditWriter.class);
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "yyyy-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    /** A backlog that ends the pause. */
    private static final long HURRY_BYTES = QUEUE_BYTES_MAX / 8;

    private static final int CHUNK_CHARS = 64 * 1024;
    /** The objects of a queued line. */
    private static final int OVERHEAD_BYTES = 64;

    private final AuditStorage storage;
    private final Thread thread = DaemonThreads.unstarted("akkad-audit", this::run);

    // Guarded by this.
    private List<Line> queued = new ArrayList<>();
    private long addedBytes;
    private long writtenBytes;
    private long dropped;
    private long droppedUnreported;
    private boolean isFlushWanted;
    private boolean isClosed;

    // Of the writing thread.
    private final Queue<Line> taken = new ArrayDeque<>();
    private final StringBuilder text = new StringBuilder();
    private volatile boolean isFailing;

    private record Line(long wallMillis, String fields) {
        int bytes() {
            return OVERHEAD_BYTES + fields.length();
        }
    }

    AuditWriter(AuditStorage storage) {
        this.storage = storage;
    }

    void start() {
        thread.start();
    }

    /** Never waits for the storage. */
    void add(AuditFields fields) {
        add(new Line(System.currentTimeMillis(), fields.toString()));
    }

    private synchronized void add(Line line) {
        long backlog = addedBytes - writtenBytes;
        if (backlog >= QUEUE_BYTES_MAX) {
            dropped++;
            droppedUnreported++;
            return;
        }
        enqueue(line);
        if (backlog == 0 || backlog < HURRY_BYTES && backlog + line.bytes() >= HURRY_BYTES) {
            notifyAll();
        }
    }

    private void enqueue(Line line) {
        queued.add(line);
        addedBytes += line.bytes();
    }

    synchronized long dropped() {
        return dropped;
    }

    boolean isFailing() {
        return isFailing;
    }

    private void run() {
        try (storage) {
            while (take()) {
                write();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for a batch. Returns false once it is closed. */
    private synchronized boolean take() throws InterruptedException {
        while (addedBytes == writtenBytes && !isClosed) {
            wait();
        }
        await(PAUSE_NANOS, () -> isClosed || isFlushWanted || !isFailing && addedBytes - writtenBytes >= HURRY_BYTES);
        isFlushWanted = false;
        taken.addAll(queued);
        queued = new ArrayList<>();
        return !isClosed;
    }

    private synchronized boolean await(long nanos, BooleanSupplier condition) throws InterruptedException {
        long deadline = System.nanoTime() + nanos;
        for (long left = nanos; left > 0 && !condition.getAsBoolean(); left = deadline - System.nanoTime()) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return condition.getAsBoolean();
    }

    private void write() {
        try {
            while (!taken.isEmpty()) {
                writeChunk();
            }
            storage.sync();
            if (isFailing) {
                LOG.atWarn().addKeyValue("dropped-lines", dropped()).log("the audit log is written again");
            }
            isFailing = false;
        } catch (IOException e) {
            if (!isFailing) {
                LOG.atError().addKeyValue("error", FileText.of(e)).log("cannot write the audit log; will retry");
            }
            isFailing = true;
        }
    }

    private void writeChunk() throws IOException {
        text.setLength(0);
        int lines = 0;
        long formattedMillis = -1;
        String time = "";
        for (Iterator<Line> next = taken.iterator(); next.hasNext() && text.length() < CHUNK_CHARS; lines++) {
            Line line = next.next();
            if (line.wallMillis() != formattedMillis) {
                formattedMillis = line.wallMillis();
                time = TIME.format(Instant.ofEpochMilli(formattedMillis));
            }
            text.append("{\"ts\":\"")
                    .append(time)
                    .append('"')
                    .append(line.fields())
                    .append("}\n");
        }
        storage.append(text.toString().getBytes(StandardCharsets.UTF_8));
        long bytes = 0;
        for (int i = 0; i < lines; i++) {
            bytes += taken.remove().bytes();
        }
        onWritten(bytes);
    }

    private synchronized void onWritten(long bytes) {
        writtenBytes += bytes;
        if (droppedUnreported > 0) {
            enqueue(new Line(
                    System.currentTimeMillis(),
                    new AuditFields().number("dropped", droppedUnreported).toString()));
            droppedUnreported = 0;
            isFlushWanted = true;
        }
        notifyAll();
    }

    /** Returns whether the lines up to now were written within the limit. */
    synchronized boolean flush(Duration limit) throws InterruptedException {
        long due = addedBytes + (droppedUnreported > 0 ? 1 : 0);
        isFlushWanted = true;
        notifyAll();
        return await(limit.toNanos(), () -> writtenBytes >= due);
    }

    synchronized void close(Duration limit) {
        try {
            if (!isClosed && !flush(limit)) {
                LOG.error("the last lines of the audit log could not be written");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        isClosed = true;
        notifyAll();
    }
}
