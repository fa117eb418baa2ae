package dev.akkad.member.peer.state;

import dev.akkad.member.peer.codec.Candidacy;
import dev.akkad.member.peer.codec.PeerCodec;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.peer.remote.PeerTransport;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The transport to the other members, and what is known of them. Thread-safe; outlives every actor. */
public final class PeerState {
    public final Connections connections = new Connections();
    public final Distances distances = new Distances();

    public final PeerReports reports = new PeerReports();
    public final DeleteRoom deleteRoom = new DeleteRoom(reports);

    public final PeerProtocols protocols = new PeerProtocols();
    public final PeerHistories histories = new PeerHistories();

    public final PeerSizes sizes = new PeerSizes();
    public final PeerReplicas replicas = new PeerReplicas();
    public final PairState pair = new PairState();
    public final RecoveryState recovery = new RecoveryState();
    public final LeaderPriorities priorities;

    private final LongSupplier fitIndex;

    private volatile @Nullable PeerTransport transport;
    private volatile Executor codecThread = Runnable::run;

    /** @param fitIndex this member's applied index, or 0 while it is unfit to lead */
    public PeerState(int leaderPriority, LongSupplier fitIndex) {
        this.priorities = new LeaderPriorities(leaderPriority, distances);
        this.fitIndex = fitIndex;
    }

    /** What this member announces so that the right one leads. */
    public Candidacy candidacy(long nowMillis) {
        return priorities.candidacy(fitIndex.getAsLong(), nowMillis);
    }

    /** Set before the first actor starts. */
    public PeerTransport transport() {
        PeerTransport current = transport;
        if (current == null) {
            throw new IllegalStateException("no transport before the actor system");
        }
        return current;
    }

    public void transport(PeerTransport started) {
        transport = started;
    }

    /** Encodes and decodes, in order, the messages that are bulky or need Jackson. */
    public Executor codecThread() {
        return codecThread;
    }

    public void codecThread(Executor thread) {
        codecThread = thread;
    }

    /** Sends a small message without waiting for Jackson to load, so frequent messages may overtake a rare one. */
    public void send(long to, PeerMessage message) {
        if (PeerCodec.needsJackson(message)) {
            codecThread.execute(() -> encodeAndSend(to, message));
        } else {
            encodeAndSend(to, message);
        }
    }

    private void encodeAndSend(long to, PeerMessage message) {
        transport().send(to, PeerTransport.Lane.RAFT, PeerCodec.encode(message));
    }
}
