package dev.akkad.raft;

import dev.akkad.base.Bytes;
import java.util.ArrayList;
import java.util.List;

/**
 * Turns the log of a surviving member into that of a one-member cluster (etcd's {@code --force-new-cluster}).
 *
 * <p>This is outside Raft's guarantees: entries that only other members acknowledged are lost. Every entry in this log
 * is kept, committed or not, because there is no longer a way to tell.
 */
public final class ForceNewCluster {
    private ForceNewCluster() {}

    /**
     * The events to append as one record: they drop the witness and remove all other members, in a new term. Empty if
     * {@code self} is already the only member and has no witness, or is not a member.
     *
     * @param command appended last, if a member or a witness is dropped
     */
    public static List<RaftEvent> events(RaftLog log, long self, Bytes command) {
        Membership membership = log.membership();
        List<Entry> entries = new ArrayList<>();
        long term = log.hardState().term() + 1;
        boolean dropsWitness = membership.contains(self) && membership.witness().exists();
        if (dropsWitness) {
            entries.add(entry(log, entries, term, ConfigChange.Type.WITNESS, 0));
        }
        if (membership.isAbsent(self)) {
            entries.add(entry(log, entries, term, ConfigChange.Type.REJOIN, self));
        } else if (membership.isAddedLearner(self)) {
            entries.add(entry(log, entries, term, ConfigChange.Type.PROMOTE, self));
        }
        for (long id : membership.contains(self) ? membership.all() : List.<Long>of()) {
            if (id != self) {
                entries.add(entry(log, entries, term, ConfigChange.Type.REMOVE, id));
            }
        }
        if (dropsWitness || membership.contains(self) && membership.all().size() > 1) {
            entries.add(new Entry(log.lastIndex() + entries.size() + 1, term, Entry.Kind.COMMAND, command));
        }
        return entries.isEmpty()
                ? List.of()
                : List.of(
                        new RaftEvent.TermStarted(term),
                        new RaftEvent.VoteCast(term, self),
                        new RaftEvent.EntriesAppended(List.copyOf(entries)),
                        new RaftEvent.Committed(log.lastIndex() + entries.size()));
    }

    private static Entry entry(RaftLog log, List<Entry> before, long term, ConfigChange.Type type, long id) {
        long index = log.lastIndex() + before.size() + 1;
        return new Entry(index, term, Entry.Kind.CONFIG, new ConfigChange(type, id, Bytes.EMPTY).encode());
    }
}
