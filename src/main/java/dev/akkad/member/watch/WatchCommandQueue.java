package dev.akkad.member.watch;

import akka.actor.typed.ActorRef;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * The command queue of {@link WatchSessions}. It is kept outside the actor, so that unprocessed commands pass to the
 * next incarnation: a client waits for each stream, and a session that missed a {@link HubStarted} would wait
 * forever.
 */
public final class WatchCommandQueue {
    private final Queue<SessionsCommand> work = new ConcurrentLinkedQueue<>();
    private volatile @Nullable ActorRef<WatchSessions.Next> actor;

    public void tell(SessionsCommand command) {
        work.add(command);
        ActorRef<WatchSessions.Next> serving = actor;
        if (serving != null) {
            serving.tell(WatchSessions.Next.INSTANCE);
        }
    }

    Queue<SessionsCommand> work() {
        return work;
    }

    /** Makes {@code next} the consumer, beginning with the commands already queued. */
    void servedBy(ActorRef<WatchSessions.Next> next) {
        actor = next;
        next.tell(WatchSessions.Next.INSTANCE);
    }
}
