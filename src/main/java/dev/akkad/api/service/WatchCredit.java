package dev.akkad.api.service;

import dev.akkad.api.call.GrpcCall;
import dev.akkad.base.heap.WatchMemory;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.member.client.WatchListener.WatchResponse;
import dev.akkad.member.client.WatchStream;
import dev.akkad.member.watch.HeldEvents;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The credit of one watch stream. Its session sends only against it, and gets it back only for responses that have left
 * for the client. Until then their events count in {@link WatchMemory}, and a stream that keeps that from others is
 * ended. On the call's loop, unless a method says otherwise.
 */
final class WatchCredit {
    private static final Logger LOG = LoggerFactory.getLogger(WatchCredit.class);
    private static final long CHECK_MILLIS = 1000;

    /** A shorter response never waits for memory. */
    private static final int LONG_BYTES = 4 << 10;

    private final GrpcCall call;
    private final WatchMemory.Share memory;
    private final HeldEvents held;

    /** What the session could get now. */
    private int unspent;

    private boolean isTimerSet;

    WatchCredit(GrpcCall call, WatchMemory.Share memory, int credit) {
        this.call = call;
        this.memory = memory;
        this.held = new HeldEvents(memory);
        this.unspent = credit;
    }

    /** On the session's thread, so that the response counts on its way to the loop too. */
    void onResponse(WatchResponse response) {
        held.hold(response.events());
    }

    /** Whether so much may be encoded now. */
    boolean admits(long bytes) {
        return bytes < LONG_BYTES || memory.hasRoomForFrames();
    }

    /** Returns what the response has cost. */
    int onSent(WatchResponse response) {
        held.release(response.events());
        int cost = response.credit();
        unspent += cost;
        return cost;
    }

    int unspent() {
        return unspent;
    }

    void grant(WatchStream session, int credit) {
        unspent -= credit;
        session.request(credit);
    }

    void close() {
        held.close();
    }

    /** Returns whether the client has room. If not, it runs {@code onRoom} when there is some. */
    boolean hasRoomOrAwait(Runnable onRoom) {
        if (call.isWritable()) {
            return true;
        }
        call.onWritable(onRoom);
        if (!isTimerSet) {
            setTimer();
        }
        return false;
    }

    private void setTimer() {
        isTimerSet = true;
        call.loop().after(CHECK_MILLIS, this::onTimer);
    }

    private void onTimer() {
        isTimerSet = false;
        if (call.isEnded() || call.isWritable()) {
            return;
        }
        if (!memory.isStalled() || !memory.blocksOthers()) {
            setTimer();
        } else {
            LOG.warn(
                    "ended a watch stream of {}: it does not read, and others need its memory",
                    call.record().remote());
            call.abort(EtcdError.WATCH_INTERRUPTED);
        }
    }
}
