package dev.akkad.api.service;

import dev.akkad.api.call.GrpcCall;
import dev.akkad.heap.WatchMemory;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.member.WatchListener.WatchResponse;
import dev.akkad.member.watch.HeldEvents;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts what a stream's client has not read in {@link WatchMemory}, and ends a stream that keeps it from others. On
 * the loop.
 */
final class WatchBacklog {
    private static final Logger LOG = LoggerFactory.getLogger(WatchBacklog.class);
    private static final long CHECK_MILLIS = 1000;

    /** A response may wait for the client as a whole. A shorter one is covered by what each stream counts anyway. */
    private static final int LONG_BYTES = 4 << 10;

    private final GrpcCall call;
    private final WatchMemory.Share memory;
    private final HeldEvents held;
    private boolean holdsFrames;
    private boolean isTimerSet;

    WatchBacklog(GrpcCall call, WatchMemory.Share memory) {
        this.call = call;
        this.memory = memory;
        this.held = new HeldEvents(memory);
    }

    /** On the session's thread, so that the response counts on its way to the loop too. */
    void onResponse(WatchResponse response) {
        held.hold(response.events());
    }

    /** Whether so much may be encoded now. Call it only while the call is writable. */
    boolean admits(long bytes) {
        onWritable();
        holdsFrames = bytes >= LONG_BYTES && memory.takeFrame(bytes);
        return bytes < LONG_BYTES || holdsFrames;
    }

    void onSent(WatchResponse response) {
        held.release(response.events());
    }

    void close() {
        held.close();
    }

    private void onWritable() {
        if (holdsFrames) {
            holdsFrames = false;
            memory.releaseFrames();
        }
    }

    /** Returns whether the client has room. If not, it runs {@code onRoom} when there is some. */
    boolean hasRoomOrAwait(Runnable onRoom) {
        if (call.isWritable()) {
            onWritable();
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
