package dev.akkad.machine.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PrefixTableTest {
    /** Zeros look like the padding of a short prefix, and the high byte is negative in Java. */
    private static final byte[] ALPHABET = {0, 0, 0, 0, 0, 1, (byte) 0xff};

    private static Bytes after(Bytes start, int bytesMax, Random random) {
        byte[] key = new byte[start.length() + random.nextInt(bytesMax + 1)];
        for (int i = start.length(); i < key.length; i++) {
            key[i] = ALPHABET[random.nextInt(ALPHABET.length)];
        }
        start.copyTo(key, 0);
        return Bytes.wrap(key);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 5, 200})
    void itFindsWhatASearchOfAllPrefixesFinds(int count) {
        Random random = new Random(count);
        for (int round = 0; round < 50; round++) {
            Bytes shared = after(Bytes.EMPTY, 10, random);
            SortedMap<Bytes, Bytes> prefixes = new TreeMap<>();
            for (int i = 0; i < count; i++) {
                Bytes prefix = after(after(shared, 10, random), 10, random);
                if (prefixes.keySet().stream().noneMatch(old -> old.startsWith(prefix) || prefix.startsWith(old))) {
                    prefixes.put(prefix, prefix);
                }
            }
            PrefixTable<Bytes> table = new PrefixTable<>(prefixes);

            prefixes.keySet()
                    .forEach(prefix ->
                            assertThat(table.find(after(prefix, 3, random))).isEqualTo(prefix));
            for (int i = 0; i < 100; i++) {
                Bytes key = after(random.nextBoolean() ? shared : Bytes.EMPTY, 24, random);
                assertThat(table.find(key))
                        .isEqualTo(prefixes.keySet().stream()
                                .filter(key::startsWith)
                                .findFirst()
                                .orElse(null));
            }
        }
    }
}
