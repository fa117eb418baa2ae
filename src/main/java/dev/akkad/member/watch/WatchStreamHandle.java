package dev.akkad.member.watch;

import akka.actor.typed.ActorRef;
import dev.akkad.member.client.WatchListener;
import dev.akkad.member.client.WatchStream;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** The client port's {@link WatchStream}. Thread-safe, and usable at once: it queues calls until the session runs. */
public final class WatchStreamHandle implements WatchStream {
    private final Queue<SessionCommand> early = new ArrayDeque<>();
    private volatile @Nullable ActorRef<SessionCommand> session;

    private WatchStreamHandle() {}

    /** Opens a session under {@code sessions}, whose responses go to {@code listener}. */
    public static WatchStreamHandle open(WatchCommandQueue sessions, WatchListener listener) {
        WatchStreamHandle handle = new WatchStreamHandle();
        sessions.tell(new SessionsCommand.Open(handle, listener));
        return handle;
    }

    @Override
    public void create(Create create) {
        tell(new SessionCommand.Create(create));
    }

    /** @param permit checked before each delivery */
    public void create(Create create, WatchPermit permit) {
        tell(new SessionCommand.Create(create, permit));
    }

    @Override
    public void refuse(Create create, String reason) {
        create(create, () -> reason);
    }

    @Override
    public void cancel(long watchId) {
        tell(new SessionCommand.Cancel(watchId));
    }

    @Override
    public void progress() {
        tell(new SessionCommand.RequestProgress());
    }

    @Override
    public void request(int responses) {
        tell(new SessionCommand.AddCredit(responses));
    }

    @Override
    public void close() {
        tell(SessionCommand.Close.INSTANCE);
    }

    /** Sends any command to the session, such as one that ends the stream with an error. */
    public void tell(SessionCommand command) {
        ActorRef<SessionCommand> to = session;
        if (to == null) {
            tellEarly(command);
        } else {
            to.tell(command);
        }
    }

    private synchronized void tellEarly(SessionCommand command) {
        ActorRef<SessionCommand> to = session;
        if (to == null) {
            early.add(command);
        } else {
            to.tell(command);
        }
    }

    synchronized void attach(ActorRef<SessionCommand> started) {
        early.forEach(started::tell);
        early.clear();
        session = started;
    }
}
