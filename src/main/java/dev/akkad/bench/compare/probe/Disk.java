package dev.akkad.bench.compare.probe;

import dev.akkad.bench.BenchException;
import dev.akkad.bench.compare.report.Figure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.SplittableRandom;

/** The volume that holds the members' directories. */
public final class Disk {
    public static final long GIB = 1L << 30;

    /** About what a load of a fixed duration takes: a member's log, and its history between two compactions. */
    public static final long LOAD_BYTES = 4 * GIB;

    private static final int PIECE_BYTES = 8 << 20;

    private Disk() {}

    public static void requireFree(Path directory, long bytes) throws IOException {
        long free = Files.getFileStore(directory).getUsableSpace();
        if (free < bytes) {
            throw new BenchException("these rows need " + gibibytes(bytes) + " GiB in " + directory + ", which has "
                    + gibibytes(free) + " GiB free: choose another --dir or smaller sizes");
        }
    }

    public static String gibibytes(long bytes) {
        return Figure.text((double) bytes / GIB);
    }

    /** Appends at least {@code bytes} to a temporary file, with a sync after every 8 MiB. Returns bytes a second. */
    public static double syncedWriteSpeed(Path directory, long bytes) throws IOException {
        byte[] random = new byte[PIECE_BYTES];
        new SplittableRandom().nextBytes(random);
        ByteBuffer piece = ByteBuffer.allocateDirect(PIECE_BYTES).put(random);
        Path file = directory.resolve("disk-speed");
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            long begin = System.nanoTime();
            while (channel.position() < bytes) {
                piece.rewind();
                while (piece.hasRemaining()) {
                    channel.write(piece);
                }
                channel.force(false);
            }
            return channel.position() * 1e9 / (System.nanoTime() - begin);
        } finally {
            Files.deleteIfExists(file);
        }
    }
}
