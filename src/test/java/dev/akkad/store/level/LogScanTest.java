package dev.akkad.store.level;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.iq80.leveldb.util.Slices;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tells a torn end of a file in LevelDB's log format from damage. */
final class LogScanTest {
    private static final int HEADER_BYTES = 7;
    private static final int BLOCK_BYTES = 32 * 1024;

    @TempDir
    Path root;

    /** A log in LevelDB's format with writes of these lengths. */
    private static byte[] log(int... lengths) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (int length : lengths) {
            int left = length;
            boolean begins = true;
            do {
                int room = BLOCK_BYTES - out.size() % BLOCK_BYTES;
                if (room < HEADER_BYTES) {
                    out.writeBytes(new byte[room]);
                    room = BLOCK_BYTES;
                }
                int part = Math.min(left, room - HEADER_BYTES);
                left -= part;
                byte type = (byte) (begins ? (left == 0 ? 1 : 2) : left == 0 ? 4 : 3);
                out.writeBytes(record(type, part));
                begins = false;
            } while (left > 0);
        }
        return out.toByteArray();
    }

    private static byte[] record(byte type, int length) {
        byte[] payload = new byte[length];
        Arrays.fill(payload, (byte) 'x');
        CRC32C crc = new CRC32C();
        crc.update(type);
        crc.update(payload);
        return ByteBuffer.allocate(HEADER_BYTES + length)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(LogScan.masked(crc))
                .putShort((short) length)
                .put(type)
                .put(payload)
                .array();
    }

    private LogScan.Rest rest(byte[] log) {
        return scan(log, new ArrayList<>());
    }

    private List<byte[]> writes(byte[] log) {
        List<byte[]> writes = new ArrayList<>();
        scan(log, writes);
        return writes;
    }

    private LogScan.Rest scan(byte[] log, List<byte[]> writes) {
        try (LogScan scan = new LogScan(Files.write(root.resolve("scanned"), log))) {
            for (ByteArrayOutputStream write = new ByteArrayOutputStream(); scan.next(write); write.reset()) {
                writes.add(write.toByteArray());
            }
            return scan.rest(write -> true);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void writesThatEndNearTheEndOfABlockAreWrittenAndRead() throws IOException {
        Path file = root.resolve("written");
        for (int left = 0; left <= HEADER_BYTES + 1; left++) {
            int[] lengths = {BLOCK_BYTES - HEADER_BYTES - left, 5, 0, 70_000};
            try (SyncedLog log = new SyncedLog(file.toFile(), 1)) {
                for (int length : lengths) {
                    log.addRecord(Slices.wrappedBuffer("x".repeat(length).getBytes(UTF_8)), false);
                }
            }
            assertThat(writes(log(lengths)).stream()
                            .mapToInt(write -> write.length)
                            .toArray())
                    .isEqualTo(lengths);
            assertThat(file).hasBinaryContent(log(lengths));
        }
    }

    @Test
    void wholeLogIsCleanAndItsWritesAreFound() {
        byte[] log = log(10, 100_000, 1, BLOCK_BYTES, 0, 5);
        assertThat(rest(log)).isEqualTo(LogScan.Rest.CLEAN);
        assertThat(writes(log)).extracting(write -> write.length).isEqualTo(List.of(10, 100_000, 1, BLOCK_BYTES, 0, 5));
        assertThat(rest(new byte[0])).isEqualTo(LogScan.Rest.CLEAN);
    }

    @Test
    void spaceReservedBehindTheLastWriteIsClean() {
        byte[] log = log(10, 20);
        assertThat(rest(Arrays.copyOf(log, 100_000))).isEqualTo(LogScan.Rest.CLEAN);
    }

    @Test
    void onlyTheLastWriteMayBeTorn() {
        byte[] log = log(10, 20, 100_000);
        int lastWrite = log(10, 20).length;
        for (int at : List.of(lastWrite, lastWrite + 50, BLOCK_BYTES + 3, 2 * BLOCK_BYTES + 9, log.length - 1)) {
            byte[] torn = log.clone();
            torn[at] ^= 4;
            assertThat(rest(torn)).as("byte %d", at).isEqualTo(LogScan.Rest.TORN);
        }
        for (int at = 0; at < lastWrite; at++) {
            byte[] damaged = log.clone();
            damaged[at] ^= 4;
            assertThat(rest(damaged)).as("byte %d", at).isEqualTo(LogScan.Rest.DAMAGED);
        }
    }

    @Test
    void cutLogIsTornNotDamaged() {
        byte[] log = log(10, 40_000);
        for (int length : List.of(20, 30, BLOCK_BYTES, BLOCK_BYTES + 2, log.length - 1)) {
            assertThat(rest(Arrays.copyOf(log, length))).isEqualTo(LogScan.Rest.TORN);
        }
    }

    @Test
    void pageOfZerosBetweenWritesIsDamage() {
        byte[] log = log(3000, 3000, 3000, 3000);
        Arrays.fill(log, 0, 4096, (byte) 0);
        assertThat(rest(log)).isEqualTo(LogScan.Rest.DAMAGED);
    }
}
