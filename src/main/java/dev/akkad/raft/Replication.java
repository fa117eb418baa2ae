package dev.akkad.raft;

import static dev.akkad.base.Checks.violation;

import dev.akkad.raft.Message.AppendRequest;
import dev.akkad.raft.Message.AppendResponse;
import dev.akkad.raft.Message.Heartbeat;
import dev.akkad.raft.PeerProgress.State;
import dev.akkad.raft.Step.OverflowNeeded;
import dev.akkad.raft.Step.SnapshotNeeded;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.LongToIntFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replicates the leader's log and tracks what each peer holds (paper 5.3). Learners receive entries like voters, but
 * only voters of the configuration in force count. A removed member receives entries until it has had time to learn of
 * its removal.
 */
final class Replication {
    /** A peer that missed more heartbeats than this is probably dead, although it still counts as active. */
    private static final int HEARTBEATS_MISSED_MAX = 2;

    private final Core core;
    private final RaftLog log;
    private final Announcer announcer;
    private final SortedMap<Long, Progress> peers = new TreeMap<>();
    // Peers at the same index get the same list instance, so that it is encoded only once.
    private List<Entry> shared = List.of();
    private long sharedAtLastIndex;

    Replication(Core core, Announcer announcer) {
        this.core = core;
        this.log = core.log;
        this.announcer = announcer;
    }

    @Nullable
    Progress get(long id) {
        return peers.get(id);
    }

    SortedMap<Long, PeerProgress> view() {
        SortedMap<Long, PeerProgress> view = new TreeMap<>();
        peers.forEach((id, p) -> view.put(id, new PeerProgress(p.match(), p.next(), p.state(), isActive(p))));
        return view;
    }

    boolean hasPeers() {
        return !peers.isEmpty();
    }

    boolean isActive(Progress peer) {
        return peer.isActive(core.ticks(), core.settings.electionTicks());
    }

    /** Matches the peers to the configuration in force. A new peer is probed from index {@code next}. */
    void followMembership(long next) {
        Membership membership = core.membership();
        for (long id : membership.all()) {
            if (id != core.id()) {
                peers.computeIfAbsent(id, x -> new Progress(next, core.settings, core.ticks()))
                        .departAt(0);
            }
        }
        for (Map.Entry<Long, Progress> peer : peers.entrySet()) {
            if (!membership.contains(peer.getKey()) && peer.getValue().departsAt() == 0) {
                peer.getValue().departAt(log.lastConfigIndex());
            }
        }
    }

    /** Primes the list that every up-to-date member is sent next, unless it is too long for one append. */
    void share(List<Entry> entries, long bytes) {
        if (bytes <= core.settings.appendBytesMax()) {
            shared = entries;
            sharedAtLastIndex = log.lastIndex();
        }
    }

    void broadcast() {
        peers.forEach(this::replicate);
    }

    /** Sends as many entries as the window allows, or else an empty append with a commit or an announcement. */
    void replicate(long to, Progress peer) {
        boolean sent = false;
        while (peer.maySend() && peer.next() <= log.lastIndex()) {
            if (!sendEntries(to, peer)) {
                return;
            }
            sent = true;
        }
        if (!sent && peer.isOwedNotice(core.commit(), announcer.announcementFor(to))) {
            send(to, peer, List.of());
        }
    }

    void heartbeat(long round, boolean votersOnly) {
        for (Map.Entry<Long, Progress> peer : peers.entrySet()) {
            long to = peer.getKey();
            if (!votersOnly || core.membership().isVoter(to)) {
                long commit = Math.min(peer.getValue().match(), core.commit());
                core.out.send(new Heartbeat(core.term(), core.id(), to, commit, round));
            }
        }
    }

    void onRefusal(AppendResponse refusal, Progress peer) {
        long to = refusal.from();
        if (peer.isStaleRefusal(refusal.index())) {
            return;
        }
        if (refusal.hintIndex() < 0) {
            needSnapshot(to, peer);
            return;
        }
        long agreed = log.lastIndexNotAfterTerm(refusal.hintIndex(), refusal.hintTerm());
        peer.probe(Math.min(refusal.index(), agreed + 1));
        replicate(to, peer);
    }

    /** Handles a heartbeat response: the peer is alive, so its unacknowledged appends may have been lost. */
    void onAlive(long to, Progress peer) {
        boolean behind = peer.match() < log.lastIndex() && peer.state() != State.SNAPSHOT;
        if (!behind || !peer.isQuiet(core.ticks(), core.settings.heartbeatTicks())) {
            return;
        }
        // An unanswered probe is repeated empty: its entries may still be under way, and heartbeats overtake them.
        if (peer.maySend() && peer.next() <= log.lastIndex()) {
            replicate(to, peer);
        } else if (peer.next() <= log.baseIndex()) {
            needCompacted(to, peer);
        } else {
            send(to, peer, List.of());
        }
    }

    /** The index after which every entry is in the log or in the overflow file. */
    long availableAfter() {
        return Math.min(log.baseIndex(), core.overflowAfter);
    }

    /** These entries take the same window as those from the log. Without room, only their position is sent. */
    void onOverflowRead(Input.OverflowRead read) {
        Progress peer = peers.get(read.to());
        if (peer == null || peer.state() == State.SNAPSHOT) {
            return;
        }
        if (read.prevIndex() == peer.next() - 1) {
            send(read.to(), peer, read.prevTerm(), peer.maySend() ? read.entries() : List.of());
        }
        replicate(read.to(), peer);
    }

    void onSnapshotSent(long to, boolean delivered) {
        Progress peer = peers.get(to);
        if (peer == null || peer.state() != State.SNAPSHOT) {
            return;
        }
        if (delivered) {
            peer.snapshotLeft(core.ticks() + core.settings.electionTicks());
        } else {
            peer.probe(peer.match() + 1);
            peer.pause();
        }
    }

    void onUnreachable(long to) {
        Progress peer = peers.get(to);
        if (peer != null && peer.state() == State.REPLICATE) {
            peer.probe(peer.match() + 1);
        }
    }

    void tick() {
        Iterator<Map.Entry<Long, Progress>> all = peers.entrySet().iterator();
        while (all.hasNext()) {
            Map.Entry<Long, Progress> entry = all.next();
            Progress peer = entry.getValue();
            if (peer.departsAt() != 0 && hasDeparted(peer)) {
                all.remove();
            } else if (peer.state() == State.SNAPSHOT && peer.isOverdue(core.ticks())) {
                // An empty append asks whether it arrived; after a refusal the snapshot is needed again.
                peer.probe(log.firstIndex());
                peer.pause();
                send(entry.getKey(), peer, List.of());
            }
        }
    }

    /** Largest index that is durable at a majority of the voters. */
    long quorumIndex() {
        Membership membership = core.membership();
        SortedSet<Long> voters = membership.voters();
        long[] matches = new long[voters.size()];
        int i = 0;
        for (long id : voters) {
            Progress peer = peers.get(id);
            long match = peer == null ? 0 : peer.match();
            matches[i++] = id == core.id() ? core.durability.index() : match;
        }
        Arrays.sort(matches);
        return matches[matches.length - membership.quorum()];
    }

    boolean hasActiveQuorum() {
        return isQuorum(this::isActive);
    }

    boolean isRoundConfirmed(long round) {
        return isQuorum(peer -> peer.confirmedRound() >= round);
    }

    /** Whether a voter that answers heartbeats has yet to confirm that round. */
    boolean awaitsVoter(long round) {
        return otherVoters().anyMatch(peer -> peer.confirmedRound() < round && answers(peer));
    }

    /** The most that any member can have committed when that round began. */
    long commitMaxBefore(long round) {
        return otherVoters().mapToLong(peer -> peer.commitMaxBefore(round)).reduce(core.commit(), Math::max);
    }

    private Stream<Progress> otherVoters() {
        return core.membership().voters().stream().filter(id -> id != core.id()).map(peers::get);
    }

    /** Whether this leader and {@code member} are a quorum. Each counts only if it is a voter. */
    boolean isQuorumWith(long member) {
        Progress other = peers.get(member);
        return isQuorum(peer -> peer == other);
    }

    /** Whether this leader alone is the quorum. */
    boolean isAlone() {
        return isQuorum(peer -> false);
    }

    /** Whether the active voters could commit {@code index} without this leader's disk. */
    boolean isHeldByOthers(long index) {
        int count = 0;
        for (Map.Entry<Long, Progress> peer : peers.entrySet()) {
            boolean isCounted = core.membership().isVoter(peer.getKey()) && isActive(peer.getValue());
            count += isCounted && peer.getValue().match() >= index ? 1 : 0;
        }
        return count >= core.membership().quorum();
    }

    /**
     * The best successor, 0 = no other voter is active and loaded. Prefers voters that answered the latest heartbeats,
     * then the longest log. A member that just died has as long a log as the others, and choosing it would cost an
     * election.
     */
    long heir() {
        long heir = Core.NOBODY;
        Progress best = null;
        for (Map.Entry<Long, Progress> peer : peers.entrySet()) {
            boolean isCounted = core.membership().isVoter(peer.getKey()) && isActive(peer.getValue());
            if (isCounted
                    && !peer.getValue().isLoading()
                    && (best == null || isBetterSuccessor(peer.getValue(), best))) {
                heir = peer.getKey();
                best = peer.getValue();
            }
        }
        return heir;
    }

    /** Like {@link #heir()}, unless a loaded voter of a higher priority has answered the latest heartbeats. */
    long heir(LongToIntFunction priority) {
        long heir = heir();
        for (Map.Entry<Long, Progress> peer : peers.entrySet()) {
            if (heir != Core.NOBODY
                    && core.membership().isVoter(peer.getKey())
                    && answers(peer.getValue())
                    && !peer.getValue().isLoading()
                    && priority.applyAsInt(peer.getKey()) > priority.applyAsInt(heir)) {
                heir = peer.getKey();
            }
        }
        return heir;
    }

    private boolean answers(Progress peer) {
        return peer.isActive(core.ticks(), HEARTBEATS_MISSED_MAX * core.settings.heartbeatTicks() + 1);
    }

    private boolean isBetterSuccessor(Progress peer, Progress than) {
        if (answers(peer) != answers(than)) {
            return answers(peer);
        }
        return peer.match() != than.match() ? peer.match() > than.match() : peer.heardTick() > than.heardTick();
    }

    private boolean isQuorum(Predicate<Progress> test) {
        int count = 0;
        for (long id : core.membership().voters()) {
            Progress peer = peers.get(id);
            if (id == core.id() || peer != null && test.test(peer)) {
                count++;
            }
        }
        return count >= core.membership().quorum();
    }

    private boolean sendEntries(long to, Progress peer) {
        if (peer.next() <= log.baseIndex()) {
            needCompacted(to, peer);
            return false;
        }
        send(to, peer, sliceFrom(peer.next()));
        return true;
    }

    private void send(long to, Progress peer, List<Entry> entries) {
        long prev = peer.next() - 1;
        if (prev < log.baseIndex()) {
            throw violation("append to member %x after index %d, before the log base %d", to, prev, log.baseIndex());
        }
        send(to, peer, log.term(prev), entries);
    }

    private void send(long to, Progress peer, long prevTerm, List<Entry> entries) {
        long prev = peer.next() - 1;
        long announced = announcer.announcementFor(to);
        core.out.send(new AppendRequest(core.term(), core.id(), to, prev, prevTerm, core.commit(), entries, announced));
        long bytes = 0;
        for (Entry entry : entries) {
            bytes += entry.sizeBytes();
        }
        peer.sent(prev + entries.size(), bytes, core.commit(), announced, core.ticks());
        if (peer.state() == State.PROBE && !entries.isEmpty()) {
            peer.pause();
        }
    }

    private List<Entry> sliceFrom(long from) {
        boolean reusable = sharedAtLastIndex == log.lastIndex() && shared.get(0).index() == from;
        if (!reusable) {
            shared = log.slice(from, log.lastIndex(), core.settings.appendBytesMax());
            sharedAtLastIndex = log.lastIndex();
        }
        return shared;
    }

    private void needCompacted(long to, Progress peer) {
        if (peer.next() > core.overflowAfter) {
            core.out.signal(new OverflowNeeded(to, peer.next() - 1));
        } else {
            needSnapshot(to, peer);
        }
    }

    /** Requests a snapshot, unless the peer is inactive; in that case its next response triggers the request. */
    private void needSnapshot(long to, Progress peer) {
        if (isActive(peer)) {
            peer.awaitSnapshot();
            core.out.signal(new SnapshotNeeded(to));
        } else {
            peer.pause();
        }
    }

    /**
     * A removed member keeps voting until its removal is confirmed. After that it gets heartbeats for one more election
     * timeout, so that it learns of the confirmation.
     */
    private boolean hasDeparted(Progress peer) {
        if (core.commit() < peer.departsAt() || !core.isChangeConfirmed()) {
            return false;
        }
        if (!peer.isLeaving()) {
            peer.leaveAt(core.ticks() + core.settings.electionTicks());
        }
        return peer.hasLeft(core.ticks());
    }
}
