package dev.akkad.machine.kv;

import static dev.akkad.machine.MachineKit.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.base.Bytes;
import dev.akkad.machine.MachineKit;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.StoredKeyValues;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.RangeParts;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Request.RangeOptions;
import dev.akkad.machine.request.Request.RevisionFilter;
import dev.akkad.machine.request.Request.SortOrder;
import dev.akkad.machine.request.Request.SortTarget;
import dev.akkad.machine.request.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A response in parts equals the whole one. */
final class RangePartsTest {
    private static final KeyRange ALL = new KeyRange(Bytes.of(0), KeyRange.OPEN_END);
    private static final int KEYS = 3000;

    private final MachineKit kit = new MachineKit();

    RangePartsTest() {
        Random random = new Random(1);
        for (int i = 0; i < KEYS; i++) {
            kit.done(put(key(i * 7 % KEYS), "v".repeat(random.nextInt(1 << random.nextInt(15)))));
        }
    }

    /** So long that the keys alone need parts. */
    private static String key(int number) {
        return number + "k".repeat(5000);
    }

    private Response.Range read(Request.Range request) {
        return (Response.Range) ((Outcome.Done) kit.machine.read(request)).response();
    }

    private RangeParts partsOfAll() {
        return read(new Request.Range(ALL, 0, false, RangeOptions.DEFAULT).allowingParts())
                .parts();
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0, false, 0",
        "2500, 0, false, 0",
        "3000, 0, true, 0",
        "0, 2700, true, 0",
        "0, 0, false, 500",
        "2000, 2900, false, 500"
    })
    void thePartsAreTheResponseAtItsRevisionWhateverIsWrittenMeanwhile(
            int limit, long revision, boolean keysOnly, long minMod) {
        RangeOptions options = new RangeOptions(
                limit, SortOrder.NONE, SortTarget.KEY, keysOnly, false, new RevisionFilter(minMod, 0, 0, 0));
        Request.Range request = new Request.Range(ALL, revision, false, options);
        Response.Range whole = read(request);

        Response.Range head = read(request.allowingParts());
        List<KeyValue> kvs = new ArrayList<>();
        for (RangeParts parts = head.parts(); !parts.isEmpty(); ) {
            kit.done(put(key(kvs.size()), "changed"));
            kit.done(put(key(kvs.size()) + "new", ""));
            kit.done(new Request.DeleteRange(KeyRange.single(Bytes.utf8(key(KEYS - 1 - kvs.size()))), false));
            StoredKeyValues part = (StoredKeyValues) read(parts.next()).kvs();
            assertThat(part.heldBytes()).isLessThan(parts.heldBytes() - parts.longest());
            kvs.addAll(part);
            parts = parts.after(part);
        }

        assertThat(head.kvs()).isEmpty();
        assertThat(new Response.Range(head.revision(), kvs, head.more(), head.count()).equals(whole))
                .isTrue();
    }

    @Test
    void aShortResponseIsWhole() {
        RangeOptions few = new RangeOptions(100, SortOrder.NONE, SortTarget.KEY, false, false, RevisionFilter.NONE);

        Response.Range range = read(new Request.Range(ALL, 0, false, few).allowingParts());

        assertThat(range.kvs()).hasSize(100);
        assertThat(range.parts().isEmpty()).isTrue();
    }

    @Test
    void aResponseOfSeveralPartsLengthIsStillWhole() {
        RangeOptions some = new RangeOptions(700, SortOrder.NONE, SortTarget.KEY, false, false, RevisionFilter.NONE);
        RangeOptions filtered =
                new RangeOptions(0, SortOrder.NONE, SortTarget.KEY, false, false, new RevisionFilter(0, 701, 0, 0));

        assertThat(read(new Request.Range(ALL, 0, false, some).allowingParts()).kvs())
                .hasSize(700);
        assertThat(read(new Request.Range(ALL, 0, false, filtered).allowingParts())
                        .kvs())
                .hasSize(700);
    }

    @Test
    void oneLongValueDoesNotMakeALongResponse() {
        kit.done(put("short/0", "v".repeat(RangeParts.PART_BYTES)));
        for (int i = 1; i < 50; i++) {
            kit.done(put("short/" + i, ""));
        }
        KeyRange folder = new KeyRange(Bytes.utf8("short/"), Bytes.utf8("short0"));

        assertThat(read(new Request.Range(folder, 0, false, RangeOptions.DEFAULT).allowingParts())
                        .kvs())
                .hasSize(50);
    }

    @Test
    void littleOfALongResponseIsLoadedInVain() {
        AtomicLong loadedBytes = new AtomicLong();
        ReadBudget counting = new ReadBudget() {
            @Override
            public boolean take(long bytes) {
                loadedBytes.addAndGet(bytes);
                return true;
            }

            @Override
            public void giveBack() {}
        };

        Outcome outcome =
                kit.machine.read(new Request.Range(ALL, 0, false, RangeOptions.DEFAULT).allowingParts(), counting);

        assertThat(((Response.Range) ((Outcome.Done) outcome).response())
                        .parts()
                        .keys())
                .isEqualTo(KEYS);
        assertThat(loadedBytes).hasValueLessThan(2L * RangeParts.PART_BYTES);
    }

    @Test
    void onlyARemovalPastItsRevisionEndsIt() {
        RangeParts parts = partsOfAll();
        long revision = kit.done(put("later", "")).revision();

        kit.compactFully(revision - 1);
        assertThat(read(parts.next()).kvs()).isNotEmpty();
        kit.done(new Request.Compact(revision, true));
        assertThat(read(parts.next()).kvs()).isNotEmpty();
        assertThat(kit.machine.read(parts.request()))
                .as("a new read")
                .isEqualTo(new Outcome.Refused(EtcdError.COMPACTED));
        kit.machine.compactSome(1, revision);
        assertThat(kit.machine.read(parts.next())).isEqualTo(new Outcome.Refused(EtcdError.COMPACTED));
    }

    @Test
    void aPartThatDoesNotFitTheAnnouncedLengthIsNoticed() {
        RangeParts parts = partsOfAll();
        StoredKeyValues part = (StoredKeyValues) read(parts.next()).kvs();

        for (RangeParts wrong : List.of(
                new RangeParts(parts.request(), part.size(), parts.bytes(), 0),
                new RangeParts(parts.request(), parts.keys(), 1, 0))) {
            assertThatThrownBy(() -> wrong.after(part)).isInstanceOf(IllegalStateException.class);
        }
        assertThatThrownBy(() -> parts.after(new StoredKeyValues.Builder().build()))
                .isInstanceOf(IllegalStateException.class);
    }

    @Test
    void aCompactionBelowItsRevisionDoesNotRestartARead() {
        kit.done(put("a", "1"));
        long revision = kit.done(put("a", "2")).revision();
        ReadBudget compacting = new ReadBudget() {
            @Override
            public boolean take(long bytes) {
                kit.compactFully(revision);
                return true;
            }

            @Override
            public void giveBack() {
                throw new AssertionError("the read began again");
            }
        };

        assertThat(kit.machine.read(MachineKit.get(MachineKit.key("a")), compacting))
                .isInstanceOf(Outcome.Done.class);
        assertThat(kit.machine.finishedCompactRevision()).isEqualTo(revision);
    }
}
