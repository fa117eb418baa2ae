package dev.akkad.member.consensus.state;

import dev.akkad.raft.Raft;
import dev.akkad.raft.RoleName;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The role and the end of the log as last published, for the page and for traces.
 *
 * @param durable the last index that the journal has synced
 * @param termStarts for the last {@link #ENTRIES} entries: the term that begins at each index
 */
public record LogTail(RoleName role, long lastIndex, long lastTerm, long durable, NavigableMap<Long, Long> termStarts) {
    public static final LogTail NONE = new LogTail(RoleName.FOLLOWER, 0, 0, 0, new TreeMap<>());

    private static final int ENTRIES = 12;

    /** This one if nothing has changed. Only a new term makes it look at the entries. */
    public LogTail next(Raft raft) {
        boolean isSameTerm = raft.lastTerm() == lastTerm;
        if (isSameTerm && raft.role() == role && raft.lastIndex() == lastIndex && raft.durable() == durable) {
            return this;
        }
        return new LogTail(
                raft.role(),
                raft.lastIndex(),
                raft.lastTerm(),
                raft.durable(),
                isSameTerm ? termStarts : termStarts(raft));
    }

    private static NavigableMap<Long, Long> termStarts(Raft raft) {
        NavigableMap<Long, Long> starts = new TreeMap<>();
        for (long index = Math.max(raft.firstIndex() - 1, raft.lastIndex() - ENTRIES);
                index <= raft.lastIndex();
                index++) {
            if (!starts.containsValue(raft.termAt(index))) {
                starts.put(index, raft.termAt(index));
            }
        }
        return starts;
    }

    /** The terms of the last entries, oldest first; without those that a snapshot has replaced. */
    public List<Long> lastTerms() {
        List<Long> terms = new ArrayList<>();
        for (long index = Math.max(1, lastIndex - ENTRIES + 1); index <= lastIndex; index++) {
            Map.Entry<Long, Long> start = termStarts.floorEntry(index);
            if (start != null) {
                terms.add(start.getValue());
            }
        }
        return terms;
    }

    /** Such as {@code pre-candidate}. */
    public String roleText(boolean isLearner) {
        return isLearner ? "learner" : role.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
