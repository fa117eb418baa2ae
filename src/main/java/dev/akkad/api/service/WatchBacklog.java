package dev.akkad.api.service;

import dev.akkad.api.call.GrpcCall;
import dev.akkad.heap.WatchMemory;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.member.WatchListener;
import dev.akkad.member.WatchListener.WatchEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts what a stream's client has not read in {@link WatchMemory}, and ends a stream that keeps it from others. On
 * the loop.
 */
final class WatchBacklog {
    private static final Logger LOG = LoggerFactory.getLogger(WatchBacklog.class);
    private static final long STALL_MILLIS = 5000;

    /** A response may wait for the client as a whole. A shorter one is covered by what each stream counts anyway. */
    private static final int LONG_BYTES = 4 << 10;

    private final GrpcCall call;
    private final WatchMemory.Share memory;
    private long waitingBytes;
    private long countedBytes;
    private boolean holdsFrames;
    private boolean hasMoved;
    private boolean isTimerSet;

    WatchBacklog(GrpcCall call, WatchMemory.Share memory) {
        this.call = call;
        this.memory = memory;
    }

    /** Returns what the response takes of the heap, to pass to {@link #admits} and {@link #onSent}. */
    long onWaiting(WatchListener.WatchResponse response) {
        long bytes = 0;
        for (WatchEvent event : response.events()) {
            bytes += WatchEvent.OBJECT_BYTES + event.bytes();
        }
        waitingBytes += bytes;
        return bytes;
    }

    /** Whether so much may be encoded now. Call it only while the call is writable. */
    boolean admits(long bytes) {
        onWritable();
        holdsFrames = bytes >= LONG_BYTES && memory.takeFrame(bytes);
        return bytes < LONG_BYTES || holdsFrames;
    }

    void onSent(long bytes) {
        waitingBytes -= bytes;
    }

    private void onWritable() {
        hasMoved = true;
        if (holdsFrames) {
            holdsFrames = false;
            memory.releaseFrames();
        }
    }

    /**
     * Call when all is sent that can be. Only what remains then is counted, so a client that keeps up costs nothing.
     */
    void count() {
        if (waitingBytes != countedBytes) {
            memory.addEvents(waitingBytes - countedBytes);
            countedBytes = waitingBytes;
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
        hasMoved = false;
        call.loop().after(STALL_MILLIS, this::onTimer);
    }

    private void onTimer() {
        isTimerSet = false;
        if (call.isEnded() || call.isWritable()) {
            return;
        }
        if (hasMoved || !memory.blocksOthers()) {
            setTimer();
        } else {
            LOG.warn(
                    "ended a watch stream of {}: it does not read, and others need its memory",
                    call.record().remote());
            call.abort(EtcdError.WATCH_INTERRUPTED);
        }
    }
}
