package dev.akkad.store.journal;

import dev.akkad.store.journal.Segment.Span;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A journal of either format whose segments, chain and mark file agree. Verifying writes nothing.
 *
 * <p>The newest mark record names the first live record, so segments are read from the newest back to that one.
 * Where two hold the same sequence, the newer one counts.
 */
public final class JournalVerification {
    /** A record without its payload. */
    public record Link(long sequence, int before, long raftIndex, int checksum) {
        public static Link of(ChainedRecord chained) {
            return new Link(
                    chained.sequence(), chained.before(), chained.record().raftIndex(), chained.checksum());
        }
    }

    private final Path directory;
    private final Path markPath;
    private final Deque<Link> chain = new ArrayDeque<>();
    /** The segments that hold live records, oldest first. */
    final Deque<Span> live = new ArrayDeque<>();
    /** The segments before those, oldest first; they were not read. */
    final Deque<Segment> dropped = new ArrayDeque<>();
    /** The segments that hold nothing, or only what a newer one repeats. */
    final List<Segment> unused = new ArrayList<>();

    private JournalFormat.Mark mark = JournalFormat.Mark.EMPTY;

    private JournalVerification(Path directory, Path markPath) {
        this.directory = directory;
        this.markPath = markPath;
    }

    /** @param markPath the mark file; may be missing only if the journal has no records */
    public static JournalVerification of(Path directory, Path markPath) throws IOException {
        JournalVerification journal = new JournalVerification(directory, markPath);
        JournalMark.Content file = Files.exists(markPath) ? JournalMark.read(markPath) : null;
        List<Segment> segments = JournalFiles.segments(directory);
        if (file != null) {
            journal.requireNewest(segments, file);
        }
        journal.read(segments);
        journal.verifyChain();
        journal.compareWithFile(file);
        return journal;
    }

    public Path directory() {
        return directory;
    }

    public Path markPath() {
        return markPath;
    }

    /** The newest mark record. */
    public JournalFormat.Mark mark() {
        return mark;
    }

    /** The live records, in order. The journal that is opened on them takes this over. */
    public Deque<Link> chain() {
        return chain;
    }

    /**
     * Records in a segment after the mark file's are refused, not ignored. A backup copied over the directory leaves
     * them, but so does an old mark file alone, and then they are acknowledged writes.
     */
    private void requireNewest(List<Segment> segments, JournalMark.Content file) throws IOException {
        List<Long> newer = new ArrayList<>();
        boolean isFound = file.segment() == 0 || file.last() == 0;
        for (Segment segment : segments) {
            if (segment.number() == file.segment()) {
                isFound |= !segment.logs().isEmpty();
            } else if (segment.number() > file.segment() && segment.firstSequence() > 0) {
                newer.add(segment.number());
            }
        }
        if (!newer.isEmpty()) {
            throw new JournalDamagedException("journal " + directory + " mixes files of different times: segments "
                    + newer + " are newer than " + markPath.getFileName() + ", which names segment "
                    + file.segment() + "; if a backup was copied over the data directory, copy it into an empty"
                    + " one instead; otherwise replace this member");
        }
        if (!isFound) {
            throw damaged("the log of segment " + file.segment() + " is missing");
        }
    }

    /** Sorts the segments into live, dropped and unused ones, and collects the links of the live records. */
    private void read(List<Segment> segments) throws IOException {
        for (int i = segments.size() - 1; i >= 0; i--) {
            Segment segment = segments.get(i);
            long end = live.isEmpty() ? Long.MAX_VALUE : live.getFirst().first();
            if (end <= mark.first()) {
                dropped.addFirst(segment);
                continue;
            }
            Deque<Link> links = new ArrayDeque<>();
            long[] bytes = {0};
            JournalFormat.Mark found = segment.scan(1, record -> {
                if (record.sequence() < end) {
                    links.add(Link.of(record));
                    bytes[0] += record.bytes();
                }
                return record.sequence() < end - 1;
            });
            if (found != null && live.isEmpty()) {
                mark = found;
            }
            if (links.isEmpty()) {
                unused.add(segment);
            } else {
                live.addFirst(new Span(
                        segment, links.getFirst().sequence(), links.getLast().sequence(), bytes[0]));
                links.descendingIterator().forEachRemaining(chain::addFirst);
            }
        }
        chain.removeIf(link -> link.sequence() < mark.first());
    }

    private void verifyChain() throws JournalDamagedException {
        long last = mark.first() - 1;
        int checksum = mark.before();
        for (Link link : chain) {
            if (link.sequence() != last + 1) {
                throw damaged("record " + (last + 1) + " is missing");
            }
            if (link.before() != checksum) {
                throw damaged("record " + link.sequence() + " is damaged");
            }
            checksum = link.checksum();
            last++;
        }
        if (last != mark.last() || checksum != mark.checksum()) {
            throw damaged("it ends at record " + last + ", its mark record says " + mark.last());
        }
    }

    private void compareWithFile(JournalMark.@Nullable Content file) throws JournalDamagedException {
        long last = mark.last();
        if (!Files.exists(markPath)) {
            if (last > 0) {
                throw damaged("its mark file " + markPath.getFileName() + " is missing");
            }
            return;
        }
        if (file == null) {
            // A power loss can tear the mark and leave the journal intact. But only the mark can prove that an empty
            // journal never had records.
            if (last == 0) {
                throw damaged("it is empty and its mark file is torn");
            }
            return;
        }
        if (last < file.last()) {
            throw damaged("it ends at record " + last + ", but record " + file.last() + " was acknowledged");
        }
        if (file.last() >= mark.first() - 1 && checksumAt(file.last()) != file.checksum()) {
            throw damaged("record " + file.last() + " is not the one that was acknowledged");
        }
    }

    private int checksumAt(long sequence) {
        return chain.stream()
                .filter(link -> link.sequence() == sequence)
                .findFirst()
                .map(Link::checksum)
                .orElse(mark.before());
    }

    private JournalDamagedException damaged(String what) {
        return JournalDamagedException.in(directory, what);
    }
}
