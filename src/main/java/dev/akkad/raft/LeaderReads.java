package dev.akkad.raft;

import dev.akkad.raft.Message.ReadIndexRequest;
import dev.akkad.raft.Message.ReadIndexResponse;
import dev.akkad.raft.Step.ReadDropped;
import dev.akkad.raft.Step.ReadReady;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * The leader's side of linearizable reads (thesis 6.4). A read gets its index once a majority is known to have been in
 * this term after the read had arrived. No read is answered before an entry of this term is committed, because until
 * then the leader does not know what its predecessors have committed.
 *
 * <p>A round of heartbeats finds such a majority for all reads that arrived before it began. A read that arrives during
 * a round needs a later one, because the responses to this round may predate it.
 *
 * <p>The index covers what is announced. If that is stuck, every read takes a round, and the round waits for all
 * voters. Their durable indexes then show how much of it anybody can have committed.
 */
final class LeaderReads {
    /** So many requests of one follower wait for a commit. That is more than arrive within a round trip. */
    static final int HELD_MAX = 1024;

    /**
     * @param from the member that asks, which is a follower or this leader
     * @param awaitsCommit whether that member can wait for an index that is only announced
     */
    private record Read(long from, long context, boolean awaitsCommit) {}

    private record Round(long number, long index, List<Read> reads) {}

    private record Held(Read read, long index) {}

    private final Core core;
    private final Replication replication;
    private final Announcer announcer;
    private final BooleanSupplier hasCommittedInTerm;
    private final Deque<Round> open = new ArrayDeque<>();
    private final SortedMap<Long, Deque<Held>> held = new TreeMap<>();
    private List<Read> waiting = new ArrayList<>();
    private long round;

    LeaderReads(Core core, Replication replication, Announcer announcer, BooleanSupplier hasCommittedInTerm) {
        this.core = core;
        this.replication = replication;
        this.announcer = announcer;
        this.hasCommittedInTerm = hasCommittedInTerm;
    }

    /** The number of the last round that has begun, which heartbeats carry. */
    long round() {
        return round;
    }

    /** Nothing beyond this index is committed anywhere, although a follower may have committed more than the leader. */
    long index() {
        return Math.max(core.commit(), announcer.highest());
    }

    /**
     * Whether a request that {@code asker} sent in this term needs no round. The asker was in this term after its own
     * clients had called, and this leader still is. The request confirms no other reads, because it may be old.
     * A stuck announcement needs a round all the same, which brings the followers' durable indexes.
     */
    boolean isConfirmedBy(long asker) {
        return hasCommittedInTerm.getAsBoolean() && !announcer.isStuck() && replication.isQuorumWith(asker);
    }

    void onOwnRead(long context) {
        waiting.add(new Read(core.id(), context, true));
        advance();
    }

    void onRequest(ReadIndexRequest request) {
        Read read = new Read(request.from(), request.context(), request.awaitsCommit());
        if (isConfirmedBy(request.from())) {
            answer(read, index());
        } else {
            waiting.add(read);
            advance();
        }
    }

    /** Call when a heartbeat is answered, and when the commit index has advanced. */
    void advance() {
        answerHeld();
        finishRounds();
        if (open.isEmpty()) {
            beginRound();
        }
    }

    /** Whether reads wait that {@link #beginRound} would take. */
    boolean needRound() {
        return !waiting.isEmpty() && hasCommittedInTerm.getAsBoolean();
    }

    /** Rounds may overlap, because each has its own index. */
    void beginRound() {
        if (!needRound()) {
            return;
        }
        round++;
        open.add(new Round(round, index(), waiting));
        waiting = new ArrayList<>();
        if (replication.isAlone()) {
            finishRounds();
        } else {
            replication.heartbeat(round, true);
        }
    }

    private void finishRounds() {
        while (!open.isEmpty() && isFinished(open.element())) {
            Round finished = open.remove();
            long index = finished.index() > core.commit()
                    ? Math.min(finished.index(), replication.commitMaxBefore(finished.number()))
                    : finished.index();
            finished.reads().forEach(read -> answer(read, index));
        }
    }

    private boolean isFinished(Round oldest) {
        boolean awaitsAll = announcer.isStuck() && replication.awaitsVoter(oldest.number());
        return replication.isRoundConfirmed(oldest.number()) && !awaitsAll;
    }

    private void answer(Read read, long index) {
        long committed = Math.min(index, core.commit());
        if (read.from() == core.id()) {
            core.out.read(new ReadReady(read.context(), index, committed));
        } else if (index == committed || read.awaitsCommit()) {
            long announced = index == committed ? 0 : index;
            core.out.send(
                    new ReadIndexResponse(core.term(), core.id(), read.from(), read.context(), committed, announced));
        } else {
            hold(new Held(read, index));
        }
    }

    /**
     * A response also serves the follower's earlier rounds. So beyond the limit, a request takes the place of the one
     * before it, and the older ones are answered however many follow.
     */
    private void hold(Held newest) {
        Deque<Held> own = held.computeIfAbsent(newest.read().from(), _ -> new ArrayDeque<>());
        if (own.size() == HELD_MAX) {
            own.removeLast();
        }
        own.add(newest);
    }

    private void answerHeld() {
        for (Deque<Held> own : held.values()) {
            while (!own.isEmpty() && own.element().index() <= core.commit()) {
                Held oldest = own.remove();
                answer(oldest.read(), oldest.index());
            }
        }
    }

    /** The leader steps down. Followers drop their own reads when they learn of it. */
    void dropAll() {
        open.forEach(each -> each.reads().forEach(this::drop));
        waiting.forEach(this::drop);
    }

    private void drop(Read read) {
        if (read.from() == core.id()) {
            core.out.signal(new ReadDropped(read.context()));
        }
    }
}
