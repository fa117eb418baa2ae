package dev.akkad.member.protocol;

import akka.actor.typed.ActorRef;
import dev.akkad.machine.EtcdError;
import dev.akkad.member.SnapshotStream;
import dev.akkad.member.SnapshotStreamListener;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What a client holds of its copy, before the actor that reads is there and after it is gone. */
public final class SnapshotStreamHandle implements SnapshotStream {
    private final SnapshotStreamListener listener;
    private final Consumer<SnapshotStreamHandle> whenClosed;
    private final AtomicReference<@Nullable ActorRef<SnapshotStreamCommand>> session = new AtomicReference<>();
    private final AtomicBoolean closed = new AtomicBoolean();

    /** @param whenClosed told once, when nobody waits for the copy any more */
    public SnapshotStreamHandle(SnapshotStreamListener listener, Consumer<SnapshotStreamHandle> whenClosed) {
        this.listener = listener;
        this.whenClosed = whenClosed;
    }

    public SnapshotStreamListener listener() {
        return listener;
    }

    public boolean isClosed() {
        return closed.get();
    }

    /** From the session itself, before it does anything: who asks for a piece of a copy that is open is heard. */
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
