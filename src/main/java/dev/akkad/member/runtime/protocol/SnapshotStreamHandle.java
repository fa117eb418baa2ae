package dev.akkad.member.runtime.protocol;

import akka.actor.typed.ActorRef;
import dev.akkad.base.heap.Reservation;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.member.client.SnapshotStream;
import dev.akkad.member.client.SnapshotStreamListener;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A client's handle on a snapshot stream. It is valid before the session actor starts and after it stops. */
public final class SnapshotStreamHandle implements SnapshotStream {
    private final SnapshotStreamListener listener;
    private final Reservation memory;
    private final Consumer<SnapshotStreamHandle> whenClosed;
    private final AtomicReference<@Nullable ActorRef<SnapshotStreamCommand>> session = new AtomicReference<>();
    private final AtomicBoolean closed = new AtomicBoolean();

    /** @param whenClosed called once, when the stream is closed or fails */
    public SnapshotStreamHandle(SnapshotStreamListener listener, Consumer<SnapshotStreamHandle> whenClosed) {
        this.listener = listener;
        this.memory = listener.memory();
        this.whenClosed = whenClosed;
    }

    public SnapshotStreamListener listener() {
        return listener;
    }

    public Reservation memory() {
        return memory;
    }

    public boolean isClosed() {
        return closed.get();
    }

    /** The session calls this first, so that no request for a piece of an opened stream is lost. */
    public void connect(ActorRef<SnapshotStreamCommand> started) {
        session.set(started);
        if (closed.get()) {
            started.tell(SnapshotStreamCommand.Close.INSTANCE);
        }
    }

    public void fail(EtcdError error) {
        if (!closed.getAndSet(true)) {
            whenClosed.accept(this);
            listener.onFailed(error);
        }
    }

    @Override
    public void next() {
        ActorRef<SnapshotStreamCommand> reader = session.get();
        if (reader != null) {
            reader.tell(SnapshotStreamCommand.Next.INSTANCE);
        }
    }

    @Override
    public void close() {
        if (!closed.getAndSet(true)) {
            whenClosed.accept(this);
        }
        ActorRef<SnapshotStreamCommand> reader = session.get();
        if (reader != null) {
            reader.tell(SnapshotStreamCommand.Close.INSTANCE);
        }
    }
}
