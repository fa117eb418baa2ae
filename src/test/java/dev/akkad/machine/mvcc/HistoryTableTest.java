package dev.akkad.machine.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

class HistoryTableTest {
    /** Bytes followed by their own CRC all have the same CRC. */
    private static Bytes colliding(int number) {
        ByteBuffer key = ByteBuffer.allocate(8).order(ByteOrder.LITTLE_ENDIAN).putInt(number);
        CRC32C crc = new CRC32C();
        crc.update(key.array(), 0, 4);
        return Bytes.wrap(key.putInt((int) crc.getValue()).array());
    }

    private static void assertFindsEach(IntFunction<Bytes> keys) {
        HistoryTable table = new HistoryTable();
        List<KeyHistory> all = IntStream.range(0, 5000)
                .mapToObj(i -> KeyHistory.createdAt(keys.apply(i), new Revision(2, i)))
                .toList();
        for (KeyHistory history : all) {
            assertThat(table.find(history.key())).isNull();
            table.add(history);
        }

        assertThat(all).allMatch(history -> table.find(history.key()) == history);
        List<KeyHistory> visited = new ArrayList<>();
        table.drain(visited::add);
        assertThat(visited).isEqualTo(all);
        assertThat(all).allMatch(history -> table.find(history.key()) == null);
    }

    @Test
    void findsEachKeyWhileItGrows() {
        assertFindsEach(i -> Bytes.utf8("k" + i));
    }

    @Test
    void findsKeysThatAllHaveOneHash() {
        assertFindsEach(i -> i % 2 == 0 ? colliding(i) : Bytes.utf8("k" + i));
    }
}
