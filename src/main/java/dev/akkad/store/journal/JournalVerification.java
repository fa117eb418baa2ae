package dev.akkad.store.journal;

import dev.akkad.store.journal.Generation.Span;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A journal of either format whose generations, chain and mark file agree. Verifying writes nothing.
 *
 * <p>The newest mark record names the first live record, so generations are read from the newest back to that one.
 * Where two hold the same sequence, the newer one counts.
 */
public final class JournalVerification {
    /** A record without its payload. */
    private record Link(long sequence, int before, long raftIndex, int checksum) {}

    private final Path directory;
    private final Path markPath;
    /** The generations that hold live records, oldest first. */
    final Deque<Span> live = new ArrayDeque<>();
    /** The generations before those, oldest first; they were not read. */
    final Deque<Generation> dropped = new ArrayDeque<>();
    /** The generations that hold nothing, or only what a newer one repeats. */
    final List<Generation> unused = new ArrayList<>();

    private JournalFormat.Mark mark = JournalFormat.Mark.EMPTY;
    private KeptRecords kept = new KeptRecords(1);

    private JournalVerification(Path directory, Path markPath) {
        this.directory = directory;
        this.markPath = markPath;
    }

    /** @param markPath the mark file; may be missing only if the journal has no records */
    public static JournalVerification of(Path directory, Path markPath) throws IOException {
        JournalVerification journal = new JournalVerification(directory, markPath);
        JournalMark.Content file = Files.exists(markPath) ? JournalMark.read(markPath) : null;
        List<Generation> generations = JournalFiles.generations(directory);
        if (file != null) {
            journal.requireNewest(generations, file);
        }
        journal.verifyChain(journal.read(generations));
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

    /** The live records. */
    public KeptRecords kept() {
        return kept;
    }

    /**
     * Records in a generation after the mark file's are refused, not ignored. A backup copied over the directory leaves
     * them, but so does an old mark file alone, and then they are acknowledged writes.
     */
    private void requireNewest(List<Generation> generations, JournalMark.Content file) throws IOException {
        List<Long> newer = new ArrayList<>();
        boolean isFound = file.generation() == 0 || file.last() == 0;
        for (Generation generation : generations) {
            if (generation.number() == file.generation()) {
                isFound |= !generation.files(".log").isEmpty();
            } else if (generation.number() > file.generation() && generation.firstSequence() > 0) {
                newer.add(generation.number());
            }
        }
        if (!newer.isEmpty()) {
            throw new JournalDamagedException("journal " + directory + " mixes files of different times: generations "
                    + newer + " are newer than " + markPath.getFileName() + ", which names generation "
                    + file.generation() + "; if a backup was copied over the data directory, copy it into an empty"
                    + " one instead; otherwise replace this member");
        }
        if (!isFound) {
            throw damaged("the log of generation " + file.generation() + " is missing");
        }
    }

    /** Sorts the generations into live, dropped and unused ones. Returns the links of the live records, in order. */
    private Deque<Link> read(List<Generation> generations) throws IOException {
        Deque<Link> chain = new ArrayDeque<>();
        for (int i = generations.size() - 1; i >= 0; i--) {
            Generation generation = generations.get(i);
            long end = live.isEmpty() ? Long.MAX_VALUE : live.getFirst().first();
            if (end <= mark.first()) {
                dropped.addFirst(generation);
                continue;
            }
            Deque<Link> links = new ArrayDeque<>();
            long[] bytes = {0};
            JournalFormat.Mark found = generation.scan(1, record -> {
                if (record.sequence() < end) {
                    links.add(new Link(
                            record.sequence(), record.before(), record.record().raftIndex(), record.checksum()));
                    bytes[0] += record.bytes();
                }
                return record.sequence() < end - 1;
            });
            if (found != null && live.isEmpty()) {
                mark = found;
            }
            if (links.isEmpty()) {
                unused.add(generation);
            } else {
                live.addFirst(new Span(
                        generation, links.getFirst().sequence(), links.getLast().sequence(), bytes[0]));
                links.descendingIterator().forEachRemaining(chain::addFirst);
            }
        }
        chain.removeIf(link -> link.sequence() < mark.first());
        return chain;
    }

    private void verifyChain(Deque<Link> chain) throws JournalDamagedException {
        kept = new KeptRecords(mark.first());
        int checksum = mark.before();
        for (Link link : chain) {
            if (link.sequence() != kept.last() + 1) {
                throw damaged("record " + (kept.last() + 1) + " is missing");
            }
            if (link.before() != checksum) {
                throw damaged("record " + link.sequence() + " is damaged");
            }
            checksum = link.checksum();
            kept.add(link.raftIndex(), checksum);
        }
        if (kept.last() != mark.last() || checksum != mark.checksum()) {
            throw damaged("it ends at record " + kept.last() + ", its mark record says " + mark.last());
        }
    }

    private void compareWithFile(JournalMark.@Nullable Content file) throws JournalDamagedException {
        long last = kept.last();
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
        if (file.last() >= kept.first() - 1 && checksumAt(file.last()) != file.checksum()) {
            throw damaged("record " + file.last() + " is not the one that was acknowledged");
        }
    }

    private int checksumAt(long sequence) {
        return sequence < kept.first() ? mark.before() : kept.checksum(sequence);
    }

    private JournalDamagedException damaged(String what) {
        return JournalDamagedException.in(directory, what);
    }
}
