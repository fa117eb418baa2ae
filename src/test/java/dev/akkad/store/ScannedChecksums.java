package dev.akkad.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.mvcc.ChecksumVisitor;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.machine.mvcc.RevisionHead;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Compares a scan of checksums with the heads of the same revisions. */
public final class ScannedChecksums {
    private record Seen(Revision revision, boolean tombstone, int checksum, int length) {}

    private ScannedChecksums() {}

    public static void assertAreOf(List<RevisionHead> heads, Consumer<ChecksumVisitor> scan) {
        List<Seen> seen = new ArrayList<>();
        scan.accept((main, sub, tombstone, checksum, length) ->
                seen.add(new Seen(new Revision(main, sub), tombstone, checksum, length)));
        assertThat(seen)
                .isEqualTo(heads.stream()
                        .map(head -> new Seen(head.revision(), head.tombstone(), head.checksum(), head.length()))
                        .toList());
    }
}
