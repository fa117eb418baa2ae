package dev.akkad.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.Request;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class LiveBytesTest {
    private final MachineKit kit = new MachineKit();

    @Test
    void onlyCurrentVersionsCountAcrossCompactionsAndRestarts() {
        Random random = new Random(1);
        Map<String, Integer> sizes = new HashMap<>();
        for (int step = 1; step <= 300; step++) {
            String key = "k" + random.nextInt(3);
            if (random.nextBoolean()) {
                sizes.remove(key);
                kit.done(new Request.DeleteRange(KeyRange.single(Bytes.utf8(key)), false));
            } else {
                sizes.put(key, random.nextInt(50_000));
                kit.done(MachineKit.put(key, "v".repeat(sizes.get(key))));
            }
            if (step % 20 == 0) {
                kit.done(new Request.Compact(kit.machine.revision(), false));
                kit.machine.compactSome(1000, Long.MAX_VALUE);
            }
            if (step % 47 == 0) {
                kit.restart();
            }
            long values = sizes.values().stream().mapToLong(size -> size).sum();
            assertThat(kit.machine.liveBytes()).as("step %d", step).isBetween(values, values + 40L * sizes.size());
        }
    }
}
