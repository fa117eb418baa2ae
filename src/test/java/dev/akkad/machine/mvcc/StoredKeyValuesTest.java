package dev.akkad.machine.mvcc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.akkad.Allocations;
import dev.akkad.base.Bytes;
import dev.akkad.base.CompositeBytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class StoredKeyValuesTest {
    @Test
    void aListOfManySizesIsTheSameAsThatOfTheObjects() throws IOException {
        Random random = new Random(1);
        List<KeyValue> expected = new ArrayList<>();
        StoredKeyValues.Builder builder = new StoredKeyValues.Builder();
        long bytes = 0;
        for (int i = 0; i < 2_000; i++) {
            // Some are longer than any packed chunk.
            int length = i % 100 == 0 ? 40_000 : random.nextInt(1_500);
            KeyValue kv = new KeyValue(Bytes.utf8("k" + i), 2, 3 + i, 1, Bytes.wrap(new byte[length]), i % 3);
            expected.add(kv);
            Bytes encoded = KeyValueCodec.encode(kv);
            bytes += encoded.length();
            bytes += encoded.length() < StoredKeyValues.SHARED_BYTES_MIN ? 0 : StoredKeyValues.SHARED_ENTRY_BYTES;
            // As the store returns it: within its block.
            builder.add(
                    new Revision(3L + i, 0),
                    new CompositeBytes(List.of(Bytes.of(1, 2), encoded, Bytes.of(3)))
                            .joined()
                            .slice(2, 2 + encoded.length()));
        }

        StoredKeyValues stored = builder.build();

        assertThat(stored).isEqualTo(expected);
        assertThat(stored.heldBytes()).isEqualTo(bytes + 2_000 * StoredKeyValues.ENTRY_BYTES);
        for (int i = 0; i < stored.size(); i++) {
            ByteArrayOutputStream written = new ByteArrayOutputStream();
            stored.write(i, written::write);
            assertThat(written.size()).isEqualTo(stored.encodedLength(i));
            assertThat(Bytes.wrap(written.toByteArray())).isEqualTo(KeyValueCodec.encode(expected.get(i)));
        }
    }

    @Test
    void longElementsAreNotCopiedAndThoseBetweenThemWasteLittle() {
        Bytes large = KeyValueCodec.encode(new KeyValue(Bytes.utf8("a"), 2, 3, 1, Bytes.wrap(new byte[20_000]), 0));
        Bytes small = KeyValueCodec.encode(new KeyValue(Bytes.utf8("b"), 2, 3, 1, Bytes.utf8("v"), 0));

        long allocated = Allocations.of(() -> {
            StoredKeyValues.Builder builder = new StoredKeyValues.Builder();
            for (int i = 0; i < 100; i++) {
                builder.add(large);
                builder.add(small);
            }
        });

        assertThat(allocated).isLessThan(100 * large.length() / 20);
    }

    @Test
    void onlyALimitedNumberOfLongElementsIsShared() {
        Bytes longEnough = Bytes.wrap(new byte[StoredKeyValues.SHARED_BYTES_MIN]);
        StoredKeyValues.Builder builder = new StoredKeyValues.Builder();
        builder.add(new Revision(2, 0), longEnough.slice(1, longEnough.length()));
        for (int sub = 0; sub <= StoredKeyValues.SHARED_MAX; sub++) {
            builder.add(new Revision(3, sub), longEnough);
        }

        StoredKeyValues stored = builder.build();

        assertThat(stored.size()).isEqualTo(StoredKeyValues.SHARED_MAX + 2);
        assertThat(stored.shared()).hasSize(StoredKeyValues.SHARED_MAX).doesNotContainKey(new Revision(2, 0));
        assertThat(stored.shared().get(new Revision(3, 0))).isSameAs(longEnough);
    }

    @Test
    void anEmptyListHasNothing() {
        StoredKeyValues none = new StoredKeyValues.Builder().build();

        assertThat(none).isEmpty();
        assertThat(none.heldBytes()).isZero();
        assertThatExceptionOfType(IndexOutOfBoundsException.class).isThrownBy(() -> none.get(0));
    }
}
