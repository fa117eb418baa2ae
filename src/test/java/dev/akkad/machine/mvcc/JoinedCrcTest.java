package dev.akkad.machine.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import java.util.Random;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

class JoinedCrcTest {
    @Test
    void equalsTheCrcOfTheConcatenation() {
        Random random = new Random(1);
        CRC32C whole = new CRC32C();
        JoinedCrc joined = new JoinedCrc();
        for (int length : new int[] {0, 1, 0, 17, 255, 256, 257, 20_000, 65_536, (1 << 24) + 3}) {
            byte[] piece = new byte[length];
            random.nextBytes(piece);
            whole.update(piece);
            joined.add(Bytes.wrap(piece));
            assertThat(joined.value()).as("after %d bytes", length).isEqualTo((int) whole.getValue());
        }
    }

    @Test
    void aPieceMayBeLongerThanFourGibibytes() {
        JoinedCrc inParts = new JoinedCrc();
        JoinedCrc tail = new JoinedCrc();
        JoinedCrc atOnce = new JoinedCrc();
        inParts.add(Bytes.utf8("key"));
        atOnce.add(Bytes.utf8("key"));
        for (int checksum = 1; checksum <= 3000; checksum++) {
            inParts.add(checksum, 1 << 24);
            tail.add(checksum, 1 << 24);
        }
        atOnce.add(tail.value(), tail.length());
        assertThat(atOnce.value()).isEqualTo(inParts.value());
    }
}
