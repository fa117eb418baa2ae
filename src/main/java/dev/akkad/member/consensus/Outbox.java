package dev.akkad.member.consensus;

import dev.akkad.base.Bytes;
import dev.akkad.base.CompositeBytes;
import dev.akkad.member.health.meter.Drops;
import dev.akkad.member.peer.codec.PeerCodec;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.peer.remote.PeerTransport;
import dev.akkad.member.peer.state.PeerHistories;
import dev.akkad.member.peer.state.PeerSizes;
import dev.akkad.member.peer.state.PeerState;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.time.Clock;
import dev.akkad.raft.Entry;
import dev.akkad.raft.Message;
import dev.akkad.raft.Message.AppendRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Batches the Raft messages of one actor turn into one payload per peer and lane, or into several if it would be
 * large.
 *
 * <p>An append without entries is a commit notice: it only carries the commit index. While appends follow each other
 * closely, the notice waits for the next one, which carries that index too; a separate payload would wake
 * the follower. This delays only the follower's watchers and serializable reads. A peer that recently forwarded a
 * proposal or a read gets the notice at once, because its clients are waiting for it.
 */
final class Outbox {
    /** How long a commit notice may wait for {@link #sendCommitNotices}; the next append usually comes much sooner. */
    static final Duration COMMIT_NOTICE_DELAY = Duration.ofMillis(5);

    /**
     * Entries follow closely if they come this soon after the previous append or commit notice. Counted from the append
     * alone, a single writer on a slow disk would never qualify.
     */
    private static final long CLOSE_NANOS = 3_000_000;

    /** A payload arrives whole or not at all, so it must be short beside the time for which a slow link stays up. */
    private static final int PAYLOAD_ENTRY_BYTES = 1 << 20;

    private static final long RECENT_NANOS = 1_000_000_000;

    private final PeerTransport transport;
    private final PeerSizes sizes;
    private final Drops drops;
    private final Clock clock;
    private final PeerHistories histories;
    private final SortedMap<Long, Peer> peers = new TreeMap<>();
    private long undeliverable;

    private static final class Peer {
        private final List<Message> due = new ArrayList<>();
        private @Nullable AppendRequest commitNotice;
        private long lastAppendNanos;
        private boolean isClose;
        private long askedNanos;
        private boolean hasAsked;
        private long undeliverable;

        boolean mayWait(long nowNanos) {
            boolean asksToo = hasAsked && nowNanos - askedNanos < RECENT_NANOS;
            return isClose && !asksToo;
        }

        /**
         * The position for a commit notice: after the queued appends, because the follower would reject it before them.
         */
        int afterAppends() {
            int at = due.size();
            while (at > 0 && !(due.get(at - 1) instanceof AppendRequest)) {
                at--;
            }
            return at;
        }
    }

    Outbox(PeerTransport transport, PeerSizes sizes, Drops drops, Clock clock, PeerHistories histories) {
        this.transport = transport;
        this.sizes = sizes;
        this.drops = drops;
        this.clock = clock;
        this.histories = histories;
    }

    static Outbox of(MemberEnvironment env, PeerState peers) {
        return new Outbox(peers.transport(), peers.sizes, env.meters().peers().drops, env.clock(), peers.histories);
    }

    /** Notes a received message: forwarded proposals and reads show that the peer has waiting clients. */
    void heard(Message message) {
        Peer peer = peers.get(message.from());
        boolean asks = message instanceof Message.ForwardedProposal || message instanceof Message.ReadIndexRequest;
        if (asks && peer != null) {
            peer.askedNanos = clock.monotonicNanos();
            peer.hasAsked = true;
        }
    }

    void addAll(List<Message> messages) {
        for (Message message : messages) {
            Peer peer = peers.computeIfAbsent(message.to(), to -> new Peer());
            if (!(message instanceof AppendRequest append)) {
                peer.due.add(message);
            } else {
                add(peer, append);
            }
        }
    }

    private void add(Peer peer, AppendRequest append) {
        long now = clock.monotonicNanos();
        boolean isNotice = append.entries().isEmpty();
        if (!isNotice) {
            peer.isClose = now - peer.lastAppendNanos < CLOSE_NANOS;
        }
        peer.lastAppendNanos = now;
        if (isNotice && peer.mayWait(now)) {
            peer.commitNotice = append;
        } else {
            peer.commitNotice = null; // this append carries the same or a later commit index
            peer.due.add(append);
        }
    }

    /** @return whether a commit notice is held: call {@link #sendCommitNotices} after {@link #COMMIT_NOTICE_DELAY} */
    boolean flush() {
        boolean waits = false;
        for (Map.Entry<Long, Peer> entry : peers.entrySet()) {
            Peer peer = entry.getValue();
            if (!peer.due.isEmpty()) {
                send(entry.getKey(), peer);
            }
            waits |= peer.commitNotice != null;
        }
        return waits;
    }

    /** Sends the commit notices that are still held. */
    void sendCommitNotices() {
        peers.forEach((id, peer) -> {
            if (peer.commitNotice != null) {
                send(id, peer);
            }
        });
    }

    private void send(long to, Peer peer) {
        AppendRequest commitNotice = peer.commitNotice;
        if (commitNotice != null) {
            peer.commitNotice = null;
            peer.due.add(peer.afterAppends(), commitNotice);
        }
        List<Message> entries = new ArrayList<>();
        List<Message> others = new ArrayList<>();
        peer.due.forEach(message -> (goesWithEntries(message) ? entries : others).add(message));
        peer.due.clear();
        sendEntries(to, entries);
        send(to, PeerTransport.Lane.RAFT, others);
    }

    /** What may be large, and what must not overtake it. Heartbeats, votes and answers wait behind none of it. */
    private static boolean goesWithEntries(Message message) {
        return message instanceof AppendRequest
                || message instanceof Message.InstallSnapshot
                || message instanceof Message.ForwardedProposal
                || message instanceof Message.TimeoutNow;
    }

    private void send(long to, PeerTransport.Lane lane, List<Message> messages) {
        if (messages.isEmpty() || !histories.mayAddress(to)) {
            return;
        }
        CompositeBytes payload = PeerCodec.encodeBatch(new PeerMessage.RaftBatch(messages, histories.own()));
        if (sizes.mayTake(to, payload.length())) {
            transport.send(to, lane, payload);
            return;
        }
        drops.add(Drops.Reason.TOO_LARGE, to, messages.size(), clock.monotonicMillis());
        if (messages.get(0) instanceof AppendRequest append) {
            Objects.requireNonNull(peers.get(to)).undeliverable = append.prevIndex() + 1;
            undeliverable = Math.max(undeliverable, append.prevIndex() + 1);
        }
    }

    /** The index of the last entry that was too large for {@code to}, 0 = none. Only a snapshot gets it past that. */
    long undeliverable(long to) {
        Peer peer = peers.get(to);
        return peer == null ? 0 : peer.undeliverable;
    }

    /** The highest such index of all peers. */
    long undeliverable() {
        return undeliverable;
    }

    /** The highest such index of the peers that are not {@code excluded}. */
    long undeliverableExcept(LongPredicate excluded) {
        return undeliverable == 0
                ? 0
                : peers.keySet().stream()
                        .filter(id -> !excluded.test(id))
                        .mapToLong(this::undeliverable)
                        .max()
                        .orElse(0);
    }

    /** A message that is larger than {@link #PAYLOAD_ENTRY_BYTES} goes alone. */
    private void sendEntries(long to, List<Message> messages) {
        int first = 0;
        long bytes = 0;
        for (int i = 0; i < messages.size(); i++) {
            long more = entryBytes(messages.get(i));
            if (bytes + more > PAYLOAD_ENTRY_BYTES) {
                send(to, PeerTransport.Lane.ENTRIES, messages.subList(first, i));
                first = i;
                bytes = 0;
            }
            bytes += more;
        }
        send(to, PeerTransport.Lane.ENTRIES, messages.subList(first, messages.size()));
    }

    private static long entryBytes(Message message) {
        long bytes = 0;
        if (message instanceof AppendRequest append) {
            for (Entry entry : append.entries()) {
                bytes += entry.sizeBytes();
            }
        } else if (message instanceof Message.ForwardedProposal proposal) {
            for (Bytes payload : proposal.payloads()) {
                bytes += Entry.OVERHEAD_BYTES + payload.length();
            }
        }
        return bytes;
    }
}
