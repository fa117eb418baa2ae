package dev.akkad.raft;

import java.util.ArrayList;
import java.util.List;

/**
 * Reads that wait for a quorum to confirm the leader (thesis 6.4). One heartbeat round serves all reads that arrived
 * before it started. A read that arrives during a round waits for the next one, because responses to the current round
 * may predate the read.
 */
final class ReadQueue {
    /** @param from the requesting member: a follower, or this leader itself */
    record Read(long from, long context) {}

    private List<Read> waiting = new ArrayList<>();
    private List<Read> asked = List.of();
    private long round;
    private long index;

    void add(long from, long context) {
        waiting.add(new Read(from, context));
    }

    boolean hasWaiting() {
        return !waiting.isEmpty();
    }

    boolean isRoundUnderWay() {
        return !asked.isEmpty();
    }

    /** Number of the last round started; heartbeats carry it. */
    long round() {
        return round;
    }

    /** The commit index when the round started: the read index of its reads. */
    long index() {
        return index;
    }

    void startRound(long commitIndex) {
        asked = waiting;
        waiting = new ArrayList<>();
        index = commitIndex;
        round++;
    }

    /** Ends a confirmed round and returns its reads in arrival order. */
    List<Read> finishRound() {
        List<Read> confirmed = asked;
        asked = List.of();
        return confirmed;
    }

    /** Everything unanswered, oldest first. */
    List<Read> drain() {
        List<Read> all = new ArrayList<>(asked);
        all.addAll(waiting);
        asked = List.of();
        waiting = new ArrayList<>();
        return all;
    }
}
