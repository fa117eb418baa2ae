package dev.akkad.raft;

import static dev.akkad.raft.PayloadQueue.CHUNK_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Allocations;
import dev.akkad.base.Bytes;
import dev.akkad.base.SizeLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class EntryRingTest {
    private static final int[] LENGTHS = {0, 1, 600, CHUNK_BYTES - 1, CHUNK_BYTES, 2 * CHUNK_BYTES + 1};

    private final Random random = new Random(1);
    private final EntryRing ring = new EntryRing();

    @Test
    void packingChangesNoResult() {
        List<Entry> model = new ArrayList<>();
        for (int step = 0; step < 2_000; step++) {
            long index = ring.first() - 1 + random.nextInt(model.size() + 1);
            List<Entry> expected = List.copyOf(model);
            List<Entry> readBefore = ring.slice(ring.first(), ring.last(), Long.MAX_VALUE);
            int choice = random.nextInt(40);
            if (choice == 0) {
                ring.restart(index + 1);
                model.clear();
            } else if (choice < 3) {
                ring.truncateAfter(index);
                model.removeIf(entry -> entry.index() > index);
            } else if (choice < 8) {
                ring.dropThrough(index);
                model.removeIf(entry -> entry.index() <= index);
            } else if (choice < 20) {
                ring.pack(index, Long.MAX_VALUE);
            } else {
                Entry.Kind kind = choice == 20 ? Entry.Kind.CONFIG : Entry.Kind.COMMAND;
                model.add(add(step, kind, randomBytes(LENGTHS[random.nextInt(LENGTHS.length)])));
            }
            assertThat(readBefore.equals(expected))
                    .as("what was read before step %d", step)
                    .isTrue();
            assertThat(ring.bytes())
                    .isEqualTo(model.stream().mapToLong(Entry::sizeBytes).sum());
            for (Entry entry : model) {
                assertThat(ring.term(entry.index())).isEqualTo(entry.term());
                assertThat(ring.kind(entry.index())).isEqualTo(entry.kind());
            }
        }
    }

    @Test
    void aSteadyLogRetainsNoPayloadsAndAllocatesNoChunks() {
        Bytes payload = randomBytes(20_000);
        fillAndTrim(payload);

        long allocated = Allocations.of(() -> fillAndTrim(payload));

        assertThat(allocated).isLessThan(5L * payload.length());
        assertThat(ring.get(ring.last()).data()).isEqualTo(payload).isNotSameAs(payload);
    }

    private void fillAndTrim(Bytes payload) {
        while (ring.last() - ring.first() + 1 < 250) {
            ring.pack(add(1, Entry.Kind.COMMAND, payload).index(), Long.MAX_VALUE);
        }
        ring.dropThrough(ring.last() - 100);
    }

    @Test
    void oneCallCopiesAFewMegabytesAndNoHugeEntry() {
        Bytes huge = Bytes.wrap(new byte[SizeLimits.ENTRY_BYTES_MIN + 1]);
        Bytes large = Bytes.wrap(new byte[1 << 20]);
        add(1, Entry.Kind.COMMAND, huge);
        for (int i = 0; i < 6; i++) {
            add(1, Entry.Kind.COMMAND, large);
        }

        ring.pack(ring.last(), Long.MAX_VALUE);
        assertThat(ring.get(ring.last()).data()).isSameAs(large);
        ring.pack(ring.last(), Long.MAX_VALUE);

        assertThat(ring.get(ring.last()).data()).isNotSameAs(large);
        assertThat(ring.get(1).data()).isSameAs(huge);
    }

    @Test
    void spareChunksAreBoundedByTheLimitAndByThoseInUse() {
        PayloadQueue queue = new PayloadQueue();
        queue.add(randomBytes(20 * CHUNK_BYTES));

        queue.dropBefore(10 * CHUNK_BYTES);
        queue.limitSpares(7 * CHUNK_BYTES);
        assertThat(queue.capacityBytes()).isEqualTo(17 * CHUNK_BYTES);

        queue.dropBefore(19 * CHUNK_BYTES);
        assertThat(queue.capacityBytes()).isEqualTo(3 * CHUNK_BYTES);
    }

    private Entry add(long term, Entry.Kind kind, Bytes payload) {
        Entry entry = new Entry(ring.last() + 1, term, kind, payload);
        ring.add(entry);
        return entry;
    }

    private Bytes randomBytes(int length) {
        byte[] array = new byte[length];
        random.nextBytes(array);
        return Bytes.wrap(array);
    }
}
