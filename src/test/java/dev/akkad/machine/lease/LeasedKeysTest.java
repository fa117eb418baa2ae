package dev.akkad.machine.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LeasedKeysTest {
    private final LeasedKeys keys = new LeasedKeys();

    /** Many are prefixes of each other, and a few fill a chunk alone. */
    private static Bytes key(Random random) {
        StringBuilder key =
                new StringBuilder(List.of("\0", "/locks/", "é".repeat(600)).get(random.nextInt(3)));
        random.ints(random.nextInt(6), 0, 4).forEach(letter -> key.append("\0a\177ÿ".charAt(letter)));
        return Bytes.utf8(key + "x".repeat(random.nextInt(100) == 0 ? 5000 : 0));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void itAgreesWithAMapAndFreesAllInTheEnd(long seed) {
        Random random = new Random(seed);
        List<Long> leases = List.of(1L, 2L, -1L, Long.MIN_VALUE);
        SortedMap<Bytes, Long> model = new TreeMap<>();
        for (int step = 0; step < 10_000; step++) {
            Bytes key = key(random);
            long lease = random.nextInt(4) == 0 ? 0 : leases.get(random.nextInt(leases.size()));
            assertThat(keys.leaseOf(key)).isEqualTo(keys.attach(key, lease)).isEqualTo(model.getOrDefault(key, 0L));
            model.put(key, lease);
        }

        for (long lease : leases) {
            List<Bytes> revoked = new ArrayList<>();
            for (Iterator<Bytes> each = keys.keysOf(lease); each.hasNext(); ) {
                Bytes key = each.next();
                revoked.add(key);
                keys.attach(key, 0);
            }
            assertThat(revoked)
                    .isEqualTo(model.keySet().stream()
                            .filter(key -> model.get(key) == lease)
                            .toList());
        }
        assertThat(List.of(keys.count(), keys.heapBytes())).containsOnly(0L);
    }
}
