package dev.akkad.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class BytesTest {
    private static final int FROM = 7;
    private static final int LENGTH = 2 * Bytes.SHARED_BYTES_MIN;

    private final byte[] array = new byte[FROM + LENGTH + 9];
    private final Bytes slice;
    private final Bytes copy;

    BytesTest() {
        new Random(1).nextBytes(array);
        slice = Bytes.wrap(array).slice(3, array.length).slice(FROM - 3, FROM - 3 + LENGTH);
        copy = Bytes.wrap(Arrays.copyOfRange(array, FROM, FROM + LENGTH));
    }

    @Test
    void aSliceBehavesLikeACopy() {
        assertThat(slice).isEqualTo(copy).hasSameHashCodeAs(copy).hasToString(copy.toString());
        assertThat(slice).isEqualByComparingTo(copy).isLessThan(copy.successor());
        assertThat(copy).isEqualTo(slice).isLessThan(slice.successor());
        assertThat(slice.successor()).isEqualTo(copy.successor());
        assertThat(slice.startsWith(copy) && copy.startsWith(slice)).isTrue();
        assertThat(slice.startsWith(Bytes.wrap(array).slice(FROM, array.length)))
                .isFalse();
        assertThat(slice.utf8()).isEqualTo(copy.utf8());
        assertThat(slice.at(LENGTH - 1)).isEqualTo(copy.at(LENGTH - 1));
        assertThat(slice.toByteArray()).isEqualTo(copy.toByteArray());
        assertThat(slice.unsafeArray()).isEqualTo(copy.toByteArray());
    }

    @Test
    void aSliceIsWrittenAndReadLikeACopy() {
        Bytes message = new ProtoWriter(0).varint(1, 300).bytes(2, slice).toBytes();
        Bytes framed = new CompositeBytes(List.of(slice, message, slice)).joined();

        ProtoReader reader = new ProtoReader(framed.slice(LENGTH, LENGTH + message.length()));

        assertThat(framed.startsWith(copy)).isTrue();
        assertThat(reader.next() && reader.varint() == 300 && reader.next()).isTrue();
        assertThat(reader.slice()).isEqualTo(copy);
        assertThat(reader.next()).isFalse();
    }

    @Test
    void aSliceRevealsNothingAroundIt() {
        assertThatThrownBy(() -> slice.at(-1)).isInstanceOf(IndexOutOfBoundsException.class);
        assertThatThrownBy(() -> slice.at(LENGTH)).isInstanceOf(IndexOutOfBoundsException.class);
        assertThatThrownBy(() -> slice.slice(0, LENGTH + 1)).isInstanceOf(IndexOutOfBoundsException.class);
        assertThatThrownBy(() -> slice.copyOfRange(1, LENGTH + 1)).isInstanceOf(IndexOutOfBoundsException.class);
    }

    @Test
    void onlyALongSliceSharesTheArray() {
        assertThat(slice.slice(0, Bytes.SHARED_BYTES_MIN).unsafeBacking()).isSameAs(array);
        assertThat(slice.slice(1, Bytes.SHARED_BYTES_MIN).unsafeBacking()).hasSize(Bytes.SHARED_BYTES_MIN - 1);
    }
}
