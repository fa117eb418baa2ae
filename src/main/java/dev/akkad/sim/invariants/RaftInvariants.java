package dev.akkad.sim.invariants;

import dev.akkad.base.Bytes;
import dev.akkad.member.peer.codec.CodecException;
import dev.akkad.member.peer.codec.EventCodec;
import dev.akkad.raft.ConfigChange;
import dev.akkad.raft.Entry;
import dev.akkad.raft.Membership;
import dev.akkad.raft.Message;
import dev.akkad.raft.RaftEvent;
import dev.akkad.raft.RaftLog;
import dev.akkad.raft.WitnessState;
import dev.akkad.sim.check.Prose;
import dev.akkad.sim.report.Findings;
import dev.akkad.sim.report.Tally;
import dev.akkad.store.journal.JournalLog;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks Raft's safety properties from the members' journals, without trusting the members' own bookkeeping: each term
 * has one leader, elected by durable votes of a majority; an entry that any member applies is durable on a majority,
 * identical everywhere, and never replaced. In a pair, the owner of a claim stands in for the majority when it takes
 * over.
 */
public final class RaftInvariants {
    /** What was committed at an index: known as soon as one member has applied it. */
    private record Committed(long term, int hash) {}

    /** Hears of each vote: when it is on its voter's disk, and when its candidate receives it before that. */
    public interface VoteListener {
        void voted(String voter, String candidate, long term, boolean isOnDisk);
    }

    /** A member's log, rebuilt from its journal writes. */
    private static final class JournalState {
        private final String name;
        private RaftLog log = new RaftLog();
        /** Indexes of the membership changes in its log. */
        private final TreeSet<Long> changes = new TreeSet<>();

        private boolean readable = true;
        private boolean wiped;
        private long applied;

        private JournalState(String name) {
            this.name = name;
        }

        /** Whether the entry is durable on this member, in its log or in a snapshot. */
        private boolean holds(long index, long term) {
            return index <= log.baseIndex() || index <= log.lastIndex() && log.term(index) == term;
        }
    }

    private final Findings findings;
    private final Tally tally;
    private final Bounds bounds;
    private final SortedMap<Long, JournalState> members = new TreeMap<>();
    private final Map<Long, Long> leaderOfTerm = new HashMap<>();
    private final Votes votes = new Votes(this::name);
    /** How many members stood for each term. */
    private final TreeMap<Long, Integer> candidates = new TreeMap<>();

    private final List<Committed> committed = new ArrayList<>();
    /** For each committed entry, the newest term that had a leader when it was first applied. */
    private final List<Long> committedBy = new ArrayList<>();

    /** Keyed by the index at which each takes effect. */
    private final TreeMap<Long, Membership> memberships = new TreeMap<>();

    /** Who has taken over, by the index of its entry ALONE. */
    private final TreeMap<Long, JournalState> takeovers = new TreeMap<>();

    private BiPredicate<Long, WitnessState> ownsClaim = (member, pairing) -> false;
    private Consumer<ConfigChange> whenChanged = change -> {};
    private Consumer<Entry> whenCommitted = entry -> {};
    private VoteListener whenVoted = (voter, candidate, term, isOnDisk) -> {};
    private long newestTerm;

    public RaftInvariants(Findings findings, Tally tally, Bounds bounds) {
        this.bounds = bounds;
        this.findings = findings;
        this.tally = tally;
    }

    /** Sets the initial membership. */
    public void found(List<Long> founders) {
        memberships.put(0L, Membership.ofVoters(founders));
    }

    /** @param listener called once for each change, when it is committed */
    public void whenChanged(Consumer<ConfigChange> listener) {
        whenChanged = listener;
    }

    /** @param listener called once for each entry, before any client hears of it */
    public void whenCommitted(Consumer<Entry> listener) {
        whenCommitted = listener;
    }

    public void whenVoted(VoteListener listener) {
        whenVoted = listener;
    }

    /** @param witness tells whether a member has won the claim of a pairing */
    public void acceptTakeovers(BiPredicate<Long, WitnessState> witness) {
        ownsClaim = witness;
    }

    /** The last membership that is durable on a member, committed or not. */
    public Membership journaledMembership(long id) {
        return journal(id).log.membership();
    }

    /** The log on a member's disk, if that is known. */
    public Optional<RaftLog> journaledLog(long id) {
        return Optional.ofNullable(members.get(id))
                .filter(journal -> journal.readable && !journal.wiped)
                .map(journal -> journal.log);
    }

    /** The membership after all committed changes. */
    public Membership membership() {
        return Objects.requireNonNull(memberships.lastEntry()).getValue();
    }

    /** Whether the member's log names another member that still belongs to the cluster. */
    public boolean knowsMembers(long id) {
        return journal(id).log.membership().all().stream()
                .anyMatch(other -> other != id && membership().contains(other));
    }

    public void join(long id, String name) {
        members.put(id, new JournalState(name));
    }

    private JournalState journal(long id) {
        JournalState journal = members.get(id);
        if (journal == null) {
            throw new IllegalStateException("member " + id + " is not registered");
        }
        return journal;
    }

    private String name(long id) {
        return members.containsKey(id) ? journal(id).name : "member " + Long.toHexString(id);
    }

    private String names(Collection<Long> ids) {
        return Prose.list(ids.stream().map(this::name).toList());
    }

    /** Such as {@code the voters m1 and m2}, for the text of a finding. */
    public String describe(Membership membership) {
        WitnessState witness = membership.witness();
        return "the voters " + names(membership.voters())
                + (membership.learners().isEmpty() ? "" : ", the learners " + names(membership.learners()))
                + (witness.id() == 0 ? "" : ", a witness as of entry " + witness.changeIndex());
    }

    private void violation(String text) {
        findings.add(Findings.Kind.SAFETY, text);
    }

    /** The picture shows who has this entry. */
    private void violationAt(long index, String text) {
        findings.add(Findings.Kind.SAFETY, text, Map.of("entry", index));
    }

    /** The picture shows the votes of this term. */
    private void badElection(long term, long leader, String text) {
        findings.add(Findings.Kind.SAFETY, text + "." + votes.irregularities(term, leader), Map.of("term", term));
    }

    /** The member that won the newest election, whether or not it still leads; 0 if there was none. */
    public long newestLeader() {
        return leaderOfTerm.getOrDefault(newestTerm, 0L);
    }

    /** Whether several members stand for the newest term and none has won it. */
    public boolean isVoteSplit() {
        Map.Entry<Long, Integer> newest = candidates.lastEntry();
        return newest != null && newest.getValue() > 1 && !leaderOfTerm.containsKey(newest.getKey());
    }

    /** The highest index that any member has applied. */
    public long committed() {
        return committed.size();
    }

    /** The member has lost its disk. Its earlier acknowledgements still count: the leader could not know better. */
    public void wiped(long id) {
        journal(id).wiped = true;
    }

    public void returned(long id) {
        journal(id).wiped = false;
    }

    public boolean isWiped(long id) {
        return members.containsKey(id) && journal(id).wiped;
    }

    /** Whether the member holds an entry, or has voted for another. */
    public boolean hasTakenPart(long id) {
        return journal(id).log.lastIndex() > 0 || votes.hasVotedForAnother(id);
    }

    /** A member is about to handle these messages. */
    public void received(List<Message> messages) {
        for (Message message : messages) {
            if (message instanceof Message.VoteResponse vote && vote.granted()) {
                voted(vote.term(), vote.from(), vote.to(), false);
            } else if (message instanceof Message.AppendRequest append && append.announced() != 0) {
                tally.count("announcements");
            } else if (message instanceof Message.ReadIndexResponse response && response.announced() != 0) {
                tally.count("reads of an announced index");
            }
        }
    }

    private void voted(long term, long voter, long candidate, boolean isOnDisk) {
        if (votes.add(term, voter, candidate, isOnDisk)) {
            whenVoted.voted(name(voter), name(candidate), term, isOnDisk);
        }
    }

    /** These records are durable on a member. */
    public void journaled(long id, List<JournalLog.Record> records) {
        JournalState journal = journal(id);
        for (JournalLog.Record record : records) {
            try {
                List<RaftEvent> events = EventCodec.decode(record.payload());
                bounds.checkJournalWrite(journal.name, events);
                events.forEach(event -> fold(id, journal, event));
            } catch (CodecException | RuntimeException | AssertionError e) {
                journal.readable = false;
                violation("%s wrote a record to its journal that cannot be replayed: %s"
                        .formatted(journal.name, e.getMessage()));
            }
        }
    }

    private void fold(long id, JournalState journal, RaftEvent event) {
        if (journal.wiped) {
            violation("%s takes part again after its disk was wiped".formatted(journal.name));
            return;
        }
        if (event instanceof RaftEvent.VoteCast vote) {
            voted(vote.term(), id, vote.candidate(), true);
            if (vote.candidate() == id) {
                candidates.merge(vote.term(), 1, Integer::sum);
            }
        } else if (event instanceof RaftEvent.EntriesAppended appended) {
            for (Entry entry : appended.entries()) {
                Committed known = at(entry.index());
                if (known != null && known.term() != entry.term() && journal.holds(entry.index(), known.term())) {
                    violationAt(
                            entry.index(),
                            "%s replaced the committed entry %d of term %d on its disk by one of term %d"
                                    .formatted(journal.name, entry.index(), known.term(), entry.term()));
                }
            }
        } else if (event instanceof RaftEvent.SnapshotInstalled installed) {
            tally.count("snapshots installed");
            Committed known = at(installed.index());
            if (known == null || known.term() != installed.term()) {
                violationAt(
                        installed.index(),
                        "%s installed a snapshot that ends with entry %d, which is not committed"
                                .formatted(journal.name, installed.index()));
            } else if (!installed.membership().equals(membershipAt(installed.index()))) {
                violation("%s installed a snapshot of entry %d with %s, but at that entry the cluster had %s"
                        .formatted(
                                journal.name,
                                installed.index(),
                                describe(installed.membership()),
                                describe(membershipAt(installed.index()))));
            }
            journal.changes.clear();
        } else if (event instanceof RaftEvent.LogCompacted) {
            tally.count("log compactions");
        }
        journal.log.apply(event);
        if (event instanceof RaftEvent.EntriesAppended appended) {
            appended.entries().forEach(entry -> checkTakeover(id, journal, entry));
            oneChangeAtATime(journal, appended.entries());
        }
    }

    private void checkTakeover(long id, JournalState journal, Entry entry) {
        boolean isAlone = entry.kind() == Entry.Kind.CONFIG
                && ConfigChange.decode(entry.data()).type() == ConfigChange.Type.ALONE;
        if (!isAlone
                || takeovers.containsKey(entry.index())
                        && !journal.log.membershipAt(entry.index()).isVoter(id)) {
            return; // a learner only copies it
        }
        if (!ownsClaim.test(id, journal.log.membershipAt(entry.index()).witness())) {
            violationAt(
                    entry.index(),
                    "%s took over alone with entry %d, although it does not own the claim at the witness"
                            .formatted(journal.name, entry.index()));
        }
        takeovers.put(entry.index(), journal);
        newestTerm = Math.max(newestTerm, entry.term());
    }

    /** A takeover commits the whole log of its member. */
    private boolean isTakenOver(long index, long term) {
        Map.Entry<Long, JournalState> takeover = takeovers.ceilingEntry(index);
        return takeover != null && takeover.getValue().holds(index, term);
    }

    /** A log may hold a membership change only if the previous change is committed (thesis 4.1). */
    private void oneChangeAtATime(JournalState journal, List<Entry> entries) {
        journal.changes.tailSet(entries.get(0).index(), true).clear();
        for (Entry entry : entries) {
            if (entry.kind() == Entry.Kind.CONFIG) {
                Long before = journal.changes.floor(entry.index());
                journal.changes.add(entry.index());
                if (before != null && before > committed.size() && before > journal.log.baseIndex()) {
                    long term = journal.log.term(before);
                    Membership voters = journal.log.membershipAt(before - 1);
                    if (holders(before, term, voters).size() < voters.quorum() && !isTakenOver(before, term)) {
                        violationAt(
                                before,
                                "%s changed the membership in entry %d before the change in entry %d was committed"
                                        .formatted(journal.name, entry.index(), before));
                    }
                }
            }
        }
    }

    private Membership membershipAt(long index) {
        return Objects.requireNonNull(memberships.floorEntry(index)).getValue();
    }

    private List<Long> holders(long index, long term, Membership membership) {
        return membership.voters().stream()
                .filter(id -> members.containsKey(id) && journal(id).holds(index, term))
                .toList();
    }

    private @Nullable Committed at(long index) {
        return index >= 1 && index <= committed.size() ? committed.get((int) index - 1) : null;
    }

    /** A member opened its store, which holds the machine at {@code index}. */
    public void opened(long id, long index) {
        JournalState journal = journal(id);
        journal.applied = index;
        if (index > committed.size()) {
            violationAt(
                    index,
                    "the store of %s has the entries up to %d, but only those up to %d are committed"
                            .formatted(journal.name, index, committed.size()));
        }
    }

    /** A member has applied everything up to {@code index}. */
    public void applied(long id, long index) {
        JournalState journal = journal(id);
        for (long next = journal.applied + 1; next <= index; next++) {
            applied(journal, next);
        }
        journal.applied = index;
    }

    /** A member's store holds the machine at {@code index}. */
    public void stored(long id, long index) {
        JournalState journal = journal(id);
        Committed known = at(index);
        if (journal.readable && known != null && !journal.holds(index, known.term())) {
            violationAt(
                    index,
                    "%s wrote the result of entry %d to its store before the entry was in the log on its disk"
                            .formatted(journal.name, index));
        }
    }

    /** Whether the member's journal allows it to apply entries that it lacks. */
    public boolean runsAhead(long id) {
        return journal(id).log.runsAhead();
    }

    /** The log of a member that has the entry as a majority has it, or else the member's own. */
    private RaftLog logOfMajority(JournalState own, long index) {
        Membership membership = membershipAt(index - 1);
        return membership.voters().stream()
                .map(id -> journal(id).log)
                .filter(log -> index <= log.baseIndex()
                        || index <= log.lastIndex()
                                && holders(index, log.term(index), membership).size() >= membership.quorum())
                .findFirst()
                .orElse(own.log);
    }

    private void applied(JournalState journal, long index) {
        if (journal.log.runsAhead() && index > journal.log.lastIndex()) {
            tally.count("entries applied ahead of the disk");
        }
        if (journal.log.runsAhead() && at(index) != null) {
            return; // its revisions are still compared
        }
        RaftLog log = journal.log.runsAhead() ? logOfMajority(journal, index) : journal.log;
        if (!journal.readable) {
            return;
        }
        if (index > log.lastIndex()) {
            violationAt(index, "%s applied entry %d before that entry was on its disk".formatted(journal.name, index));
            return;
        }
        if (index <= log.baseIndex()) {
            return; // compacted away; the entry was checked when it was first applied
        }
        Entry entry = log.entry(index);
        Committed now = new Committed(entry.term(), hash(entry));
        Committed known = at(index);
        if (known != null && !known.equals(now)) {
            violationAt(
                    index,
                    "%s applied entry %d of term %d, but a different entry %d, of term %d, had been applied before"
                            .formatted(journal.name, index, now.term(), index, known.term()));
        }
        if (known == null) {
            if (index != committed.size() + 1L) {
                violationAt(
                        index,
                        "%s applied entry %d, although no member has applied entry %d"
                                .formatted(journal.name, index, committed.size() + 1));
                return;
            }
            committed.add(now);
            committedBy.add(newestTerm);
            checkDurable(journal, index, now.term());
            whenCommitted.accept(entry);
            if (entry.kind() == Entry.Kind.CONFIG) {
                ConfigChange change = ConfigChange.decode(entry.data());
                memberships.put(index, membership().after(change, index));
                whenChanged.accept(change);
            }
        }
    }

    private static int hash(Entry entry) {
        Bytes data = entry.data();
        return data.hashCode() * 31 + entry.kind().name().hashCode();
    }

    /** A change is committed by the membership before it, and later entries by the membership after it. */
    private void checkDurable(JournalState by, long index, long term) {
        Membership membership = membershipAt(index - 1);
        List<Long> holders = holders(index, term, membership);
        if (holders.size() < membership.quorum() && !isTakenOver(index, term)) {
            violationAt(
                    index,
                    "%s applied entry %d of term %d, although %s it on disk. %s"
                            .formatted(by.name, index, term, only(holders), majority("A commit", membership)));
        }
    }

    private String only(List<Long> ids) {
        return ids.isEmpty() ? "no voter has" : "only " + names(ids) + (ids.size() == 1 ? " has" : " have");
    }

    private static String majority(String what, Membership membership) {
        return "%s needs %d of the %d voters"
                .formatted(what, membership.quorum(), membership.voters().size());
    }

    /** A member believes that it leads this term. */
    public void leads(long id, long term) {
        Long other = leaderOfTerm.putIfAbsent(term, id);
        JournalState journal = journal(id);
        if (other != null) {
            if (other != id) {
                badElection(
                        term,
                        id,
                        "term %d has two leaders, %s and %s".formatted(term, journal(other).name, journal.name));
            }
            return;
        }
        tally.count("leaders");
        newestTerm = Math.max(newestTerm, term);
        // The leader may not know yet that the last change in its log is committed.
        RaftLog log = journal.log;
        List<Long> given = votes.onDisk(term, id);
        Membership before = log.membershipAt(Math.max(log.baseIndex(), log.lastConfigIndex() - 1));
        if (!isMajority(given, log.membership()) && !isMajority(given, before)) {
            List<Long> counted =
                    given.stream().filter(log.membership()::isVoter).toList();
            badElection(
                    term,
                    id,
                    "%s became the leader of term %d, although %s a vote for it on disk. %s"
                            .formatted(journal.name, term, only(counted), majority("A leader", log.membership())));
        }
        for (long index = Math.max(1, committed.size() - 20L); index <= committed.size(); index++) {
            Committed entry = at(index);
            // A leader of an older term, elected by delayed votes, may lack the entry: it cannot commit anything.
            boolean mustHold = committedBy.get((int) index - 1) < term;
            if (mustHold && entry != null && !journal.holds(index, entry.term())) {
                violationAt(
                        index,
                        "%s became the leader of term %d, although its log lacks the committed entry %d"
                                .formatted(journal.name, term, index));
                return;
            }
        }
    }

    private static boolean isMajority(List<Long> votes, Membership membership) {
        return membership.voters().stream().filter(votes::contains).count() >= membership.quorum();
    }
}
