package dev.akkad.base.net.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelPromise;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Both directions of an exchange or a websocket, with backpressure: the input can be paused, and the output says when
 * it has room. Input that nobody listens to is read and discarded, so that the connection can serve its next request.
 */
public abstract class Duplex {
    /** A client that sends more than this in vain is cut off. */
    private static final long DISCARDED_BYTES_MAX = 64L << 20;

    /** A listener that pauses inside a chunk retains it, and only the chunks that follow are counted. */
    private static final int CHUNK_BYTES_MAX = 4 << 10;

    /** What a chunk of input takes while it waits, beside its bytes. */
    public static final int HELD_CHUNK_BYTES = 64;

    /** Counts what an exchange holds. */
    public interface Meter {
        Meter NONE = new Meter() {};

        /** So many more bytes wait for the socket, or fewer if it is negative. */
        default void onUnsent(int change) {}

        /** Both directions have ended. */
        default void onGone() {}
    }

    /** Receives what the client sends. */
    public interface Listener {
        /** The listener may keep the array. */
        void onData(byte[] data);

        /** The client will send nothing more. */
        void onDataEnd();

        /** The input that waits during a pause has grown or shrunk by so many bytes. */
        default void onBuffered(int change) {}

        /** A decoder holds so many bytes of a frame that has arrived in part. */
        default void onUnfinishedFrame(int bytes) {}
    }

    private final RequestHead head;
    private final Queue<byte[]> held = new ArrayDeque<>(0);
    private @Nullable Listener listener;
    private @Nullable Runnable onRoom;
    private @Nullable Runnable onClosed;
    Meter meter = Meter.NONE;
    private boolean isPaused;
    private boolean isEndHeld;
    private boolean isClosed;
    private long discardedBytes;
    private long writesBegun;
    private long writesTaken;

    Duplex(RequestHead head) {
        this.head = head;
    }

    public final RequestHead head() {
        return head;
    }

    final Channel channel() {
        return head.channel();
    }

    public final void countIn(Meter only) {
        meter = only;
    }

    // Input

    /** Call before the handler of the request returns, or the beginning of the input is lost. */
    public final void listen(Listener only) {
        listener = only;
    }

    /** Has no effect once the input is discarded. */
    public final void pause() {
        if (listener != null && !isPaused) {
            isPaused = true;
            onPauseChanged();
        }
    }

    public final void resume() {
        if (!isPaused) {
            return;
        }
        isPaused = false;
        while (!isPaused && !held.isEmpty()) {
            byte[] data = held.remove();
            if (listener != null) {
                listener.onBuffered(-HELD_CHUNK_BYTES - data.length);
            }
            deliver(data);
        }
        if (!isPaused && isEndHeld) {
            isEndHeld = false;
            receiveEnd();
        }
        onPauseChanged();
    }

    final boolean isPaused() {
        return isPaused;
    }

    public final void discardInput() {
        if (listener != null) {
            for (byte[] dropped : held) {
                listener.onBuffered(-HELD_CHUNK_BYTES - dropped.length);
            }
        }
        listener = null;
        resume();
    }

    final Optional<Listener> listener() {
        return Optional.ofNullable(listener);
    }

    final void receive(ByteBuf data) {
        for (int at = data.readerIndex(); at < data.writerIndex(); at += CHUNK_BYTES_MAX) {
            receive(ByteBufUtil.getBytes(data, at, Math.min(CHUNK_BYTES_MAX, data.writerIndex() - at)));
        }
    }

    final void receive(byte[] data) {
        if (isPaused && listener != null) {
            held.add(data);
            listener.onBuffered(HELD_CHUNK_BYTES + data.length);
        } else {
            deliver(data);
        }
    }

    private void deliver(byte[] data) {
        if (listener != null) {
            listener.onData(data);
        } else {
            discardedBytes += data.length;
        }
        onConsumed(data.length);
        if (discardedBytes > DISCARDED_BYTES_MAX) {
            var unused = channel().close();
        }
    }

    final void receiveEnd() {
        if (isPaused) {
            isEndHeld = true;
        } else if (listener != null) {
            listener.onDataEnd();
        }
    }

    /** For a protocol that slows the client by not reading. */
    void onPauseChanged() {}

    /** For a protocol that slows the client by a window. */
    void onConsumed(int bytes) {}

    // Output

    /** Whether the output has room. What is written beyond it waits in memory. */
    public boolean isWritable() {
        return channel().isWritable();
    }

    /** Runs {@code task} once when the output has room again. It replaces an earlier task. */
    public final void onRoom(Runnable task) {
        boolean wasWaiting = onRoom != null;
        onRoom = task;
        if (!wasWaiting) {
            awaitRoom();
        }
    }

    /** For a protocol that calls {@link #offerRoom} only for those that wait. */
    void awaitRoom() {}

    /** Returns false if a task still waits. */
    final boolean offerRoom() {
        Runnable task = onRoom;
        if (task != null && !isWritable()) {
            return false;
        }
        onRoom = null;
        if (task != null) {
            task.run();
        }
        return true;
    }

    /** While the socket has not taken all writes, the number that it has taken. Otherwise it is empty. */
    public final OptionalLong writesTaken() {
        return writesTaken < writesBegun ? OptionalLong.of(writesTaken) : OptionalLong.empty();
    }

    /** For a write that counts in {@link #writesTaken}. */
    final ChannelPromise countedPromise(int bytes) {
        writesBegun++;
        meter.onUnsent(bytes);
        return channel().newPromise().addListener(done -> {
            writesTaken++;
            meter.onUnsent(-bytes);
        });
    }

    /** Frees what the client has not read. Where the protocol cannot take that back, the connection is closed. */
    public void drop() {
        Connections.closeAtOnce(channel());
    }

    // The end

    /** Adds a task that runs once: when the socket has taken the whole response, or when the client is gone. */
    public final void onClosed(Runnable task) {
        Runnable earlier = onClosed;
        if (isClosed) {
            task.run();
        } else if (earlier == null) {
            onClosed = task;
        } else {
            onClosed = () -> {
                earlier.run();
                task.run();
            };
        }
    }

    public final boolean isClosed() {
        return isClosed;
    }

    final void closed() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        onRoom = null;
        discardInput();
        Runnable tasks = onClosed;
        onClosed = null;
        if (tasks != null) {
            tasks.run();
        }
        onOver();
    }

    /** For a protocol in which the client may keep its side open afterwards. */
    void onOver() {
        meter.onGone();
    }
}
