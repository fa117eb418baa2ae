package dev.akkad.store.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.base.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Members of two releases exchange these bytes: they never change. */
final class SnapshotFormatTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final List<String> RECORDS = List.of("01=", "0203=040506");
    private static final byte[] GOLDEN = HEX.parseHex(
            "414b5331" + "000000010000000001" + "00000002000000030203040506" + "000000000000000000000002" + "c28b4278");

    @Test
    void theStreamHasItsGoldenBytesInChunksOfAnyLength() {
        for (int length = 1; length <= GOLDEN.length; length++) {
            SnapshotFormat.Writer writer = new SnapshotFormat.Writer();
            for (String record : RECORDS) {
                String[] parts = record.split("=", -1);
                writer.record(HEX.parseHex(parts[0]), HEX.parseHex(parts[1]));
            }
            writer.end();

            for (Bytes chunk : chunks(GOLDEN, length)) {
                assertThat(writer.take(length)).isEqualTo(chunk);
            }
            assertThat(writer.take(length)).isNull();
        }
    }

    @Test
    void chunksOfAnyLengthAreReadAndOnlyTheLastCompletes() throws IOException {
        for (int length = 1; length <= GOLDEN.length; length++) {
            List<String> read = new ArrayList<>();
            var reader = new SnapshotFormat.Reader(
                    (key, value) -> read.add(HEX.formatHex(key) + "=" + HEX.formatHex(value)));
            for (Bytes chunk : chunks(GOLDEN, length)) {
                assertThat(reader.isComplete()).isFalse();
                reader.add(chunk);
            }

            assertThat(read).isEqualTo(RECORDS);
            assertThat(reader.isComplete()).isTrue();
            assertThatThrownBy(() -> reader.add(Bytes.of(0))).hasMessage("snapshot stream has trailing bytes");
        }
    }

    @Test
    void noStreamWithAFlippedBitCompletes() {
        for (int bit = 0; bit < GOLDEN.length * Byte.SIZE; bit++) {
            byte[] damaged = GOLDEN.clone();
            damaged[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
            var reader = new SnapshotFormat.Reader((key, value) -> {});
            try {
                reader.add(Bytes.wrap(damaged));
            } catch (IOException e) {
                assertThat(e).hasMessageStartingWith("snapshot stream ");
            }

            assertThat(reader.isComplete()).as("bit %d", bit).isFalse();
        }
    }

    private static List<Bytes> chunks(byte[] stream, int length) {
        List<Bytes> chunks = new ArrayList<>();
        for (int at = 0; at < stream.length; at += length) {
            chunks.add(Bytes.wrap(Arrays.copyOfRange(stream, at, Math.min(stream.length, at + length))));
        }
        return chunks;
    }
}
