package dev.akkad.machine.lineage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The table of docs/internals/consensus.md. */
final class PositionTest {
    private static final long CLUSTER = 0xC1;
    private static final Lineage FOUNDED = Lineage.FOUNDED.named(0xA, 1000);
    private static final Lineage RESTORED = Lineage.restored(77, 10, FOUNDED).named(0xB, 2000);
    private static final Lineage PROMOTED = Lineage.restored(78, 5, Lineage.UNKNOWN)
            .named(0xE, 0)
            .promoted(Lineage.UNKNOWN.inCluster(CLUSTER), 10, 100);
    private static final Map<String, Lineage> NAMED = Map.ofEntries(
            Map.entry("founded", FOUNDED),
            Map.entry("refounded", Lineage.FOUNDED.named(0xF, 0)),
            Map.entry("founding", Lineage.FOUNDED),
            Map.entry("restored", RESTORED),
            Map.entry("restoring", Lineage.restored(77, 10, FOUNDED)),
            Map.entry("clone", RESTORED.named(0xD, 0)),
            Map.entry("overwritten", Lineage.of(0xA, 77)),
            Map.entry("forced", RESTORED.forced(0xC, 50, 9, 3000)),
            Map.entry("promoted", PROMOTED),
            Map.entry("only an id", Lineage.of(0xA, 0)),
            Map.entry("from a file", Lineage.restored(79, 10, Lineage.UNKNOWN)),
            Map.entry("etcd", Lineage.UNKNOWN));

    @ParameterizedTest
    @CsvSource(textBlock = """
            founded,      5, founded,      5, SAME
            founded,      4, only an id,   5, BEHIND
            founded,      5, overwritten,  5, DIVERGED
            founded,     10, restored,    99, BEHIND
            founded,     11, restored,    99, DIVERGED
            founded,     10, forced,      99, BEHIND
            founded,     11, forced,      99, DIVERGED
            restored,    50, forced,      50, BEHIND
            restored,    10, clone,       10, DIVERGED
            restoring,   10, restored,    12, BEHIND
            founded,      5, refounded,    5, UNRELATED
            from a file, 10, founded,     10, UNRELATED
            from a file, 10, only an id,  10, UNKNOWN
            etcd,        10, promoted,   110, BEHIND
            etcd,        11, promoted,   110, DIVERGED
            refounded,    1, promoted,   110, UNRELATED
            founding,     1, founded,      1, UNKNOWN
            etcd,         5, etcd,         5, UNKNOWN
            """)
    void eachCaseHoldsInBothDirections(String one, long revision, String other, long otherRevision, Relation expected) {
        Position first = new Position(CLUSTER, NAMED.get(one), revision);
        Position second = new Position(CLUSTER, NAMED.get(other), otherRevision);

        assertThat(first.relationTo(second)).isEqualTo(expected);
        assertThat(second.relationTo(first)).isEqualTo(expected == Relation.BEHIND ? Relation.DESCENDED : expected);
    }

    @Test
    void anotherEtcdIsNoAncestor() {
        assertThat(new Position(2, Lineage.UNKNOWN, 10).relationTo(new Position(3, PROMOTED, 110)))
                .isEqualTo(Relation.UNRELATED);
    }

    @Test
    void theRecordIsThePublishedMessageAndStaysSmall() throws IOException {
        Lineage longest = PROMOTED;
        for (int i = 0; i < 100; i++) {
            longest = longest.inCluster(-1).forced(-1 - i, 1L << 50, 1L << 40, 1L << 42);
        }

        assertThat(longest.encode().length()).isLessThan(600);
        assertThat(Lineage.decode(longest.encode())).isEqualTo(longest);
        assertThat(dev.akkad.machine.wire.pb.backuppb.Lineage.parseFrom(
                                PROMOTED.encode().unsafeArray())
                        .toString())
                .isEqualToIgnoringWhitespace(
                        "id: 14 kind: 4 snapshot: 78 revision: 10 bump: 100 parent { cluster_id: 193 }");
    }

    @Test
    void aSentenceNamesTheParent() {
        assertThat(RESTORED.sentence())
                .isEqualTo("History b was restored at 1970-01-01T00:00:02Z from revision 10 of history a.");
        assertThat(PROMOTED.sentence())
                .isEqualTo("History e was promoted after it had copied revision 10 of cluster c1.");
    }
}
