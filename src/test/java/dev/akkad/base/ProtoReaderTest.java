package dev.akkad.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ProtoReaderTest {
    private static Bytes hex(String digits) {
        return Bytes.wrap(HexFormat.of().parseHex(digits));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 12, 18, 100})
    void aWriterGivesTheSameBytesWhateverItsCapacity(int capacity) {
        Bytes written = new ProtoWriter(capacity)
                .varint(1, -1)
                .varint(2, 0)
                .bytes(3, Bytes.EMPTY)
                .stringElement(4, "")
                .bytes(16, Bytes.utf8("ab"))
                .toBytes();

        assertThat(written).isEqualTo(hex("08ffffffffffffffffff01" + "2200" + "8201026162"));
    }

    @Test
    void aStoredNameNeedNotBeUtf8() {
        ProtoReader in = new ProtoReader(hex("0a0261ff"));

        assertThat(in.next()).isTrue();
        assertThat(in.string()).isEqualTo("a\uFFFD");
        assertThat(in.next()).isFalse();
    }

    /** They end early, give a negative length, have an endless number, and end a group that never began. */
    @ParameterizedTest
    @ValueSource(strings = {"08", "0a0361", "0d0102", "0affffffffffffffffff01", "08ffffffffffffffffffff01", "0c"})
    void aDamagedRecordIsRefused(String digits) {
        ProtoReader in = new ProtoReader(hex(digits));

        assertThatIllegalArgumentException().isThrownBy(() -> {
            while (in.next()) {
                in.skip();
            }
        });
    }

    @Test
    void aFieldOfAnotherTypeIsRefused() {
        ProtoReader in = new ProtoReader(hex("0801"));

        assertThat(in.next()).isTrue();
        assertThatIllegalArgumentException().isThrownBy(in::bytes).withMessageContaining("wire type of field 1");
    }
}
