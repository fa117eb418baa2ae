package dev.akkad.store.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.base.Bytes;
import dev.akkad.raft.Entry;
import dev.akkad.store.level.NoSpaceException;
import dev.akkad.store.level.SpaceGuard;
import dev.akkad.store.records.LogOverflow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OverflowFileTest {
    private static final long AFTER = 7;

    @TempDir
    Path temp;

    private final List<Entry> log = new ArrayList<>();

    private OverflowFile open(long usableBytes) throws IOException {
        SpaceGuard space = new SpaceGuard(() -> usableBytes, SpaceGuard.Marks.DEFAULT, temp.resolve("reserve"));
        return OverflowFile.open(temp.resolve("store-0.part"), space);
    }

    private void fill(OverflowFile file) throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        for (int run = 0; run < 20; run++) {
            int from = log.size();
            for (int i = 0; i <= random.nextInt(5); i++) {
                byte[] data = new byte[random.nextInt(100)];
                random.nextBytes(data);
                Entry.Kind kind = Entry.Kind.values()[random.nextInt(2)];
                log.add(new Entry(AFTER + 1 + log.size(), 3 + run, kind, Bytes.wrap(data)));
            }
            file.append(termAt(from), log.subList(from, log.size()));
        }
    }

    private long termAt(int size) {
        return size == 0 ? 2 : log.get(size - 1).term();
    }

    @Test
    void entriesAfterAnIndexAreReadWithThePrecedingTerm() throws IOException {
        try (OverflowFile file = open(1L << 40)) {
            fill(file);
            for (int held = 0; held < log.size(); held++) {
                LogOverflow.Part part = file.after(AFTER + held);

                assertThat(part.termBefore()).isEqualTo(termAt(held));
                assertThat(part.entries())
                        .isNotEmpty()
                        .isEqualTo(log.subList(held, held + part.entries().size()));
            }
            assertThat(file.after(AFTER + log.size()).entries()).isEmpty();
        }
    }

    @Test
    void concurrentFilesAreIndependentAndLeaveNoName() throws IOException {
        try (OverflowFile one = open(1L << 40);
                OverflowFile two = open(1L << 40)) {
            fill(one);
            Entry other = new Entry(1, 1, Entry.Kind.COMMAND, Bytes.utf8("other"));
            two.append(0, List.of(other));

            assertThat(two.after(0).entries()).containsExactly(other);
            assertThat(one.after(AFTER).entries()).startsWith(log.get(0));
        }
        try (var files = Files.list(temp)) {
            assertThat(files).isEmpty();
        }
    }

    @Test
    void aNearlyFullDiskRefuses() throws IOException {
        try (OverflowFile file = open(0)) {
            assertThatThrownBy(() -> fill(file)).isInstanceOf(NoSpaceException.class);
        }
    }

    /** Otherwise one slow follower would stop the writes of all clients. */
    @Test
    void itNeverMakesSpaceLow() throws IOException {
        AtomicLong usableBytes = new AtomicLong(100_000);
        SpaceGuard.Marks marks = new SpaceGuard.Marks(10_000, 5_000, 0);
        SpaceGuard space = new SpaceGuard(usableBytes::get, marks, temp.resolve("reserve"));
        try (OverflowFile file = OverflowFile.open(temp.resolve("store-0.part"), space)) {
            assertThatThrownBy(() -> {
                        for (long index = 1; index <= 100; index++) {
                            Bytes data = Bytes.wrap(new byte[1_000]);
                            file.append(1, List.of(new Entry(index, 1, Entry.Kind.COMMAND, data)));
                            usableBytes.addAndGet(-1_000);
                        }
                    })
                    .isInstanceOf(NoSpaceException.class);
        }

        assertThat(usableBytes).hasValueBetween(55_000, 65_000);
        assertThat(space.low()).isFalse();
    }
}
