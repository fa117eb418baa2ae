package dev.akkad.member.keyspace;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import dev.akkad.member.protocol.ReadWork;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * One reader and what it has to do, in order. It is kept outside of the actor: a reader that dies leaves to the next,
 * of the next actor system even, what it had not begun, for somebody waits for each piece. And whoever knows the lane
 * since the former actor system reaches the reader of this one.
 */
public final class ReaderQueue {
    private final Queue<ReadWork> work = new ConcurrentLinkedQueue<>();
    private volatile @Nullable ActorRef<Reader.Command> reader;

    Behavior<Reader.Command> reader(Reader.Shared shared) {
        return Reader.create(shared, work);
    }

    /** From now on this one is told. Each piece needs its message: one too few, and every read waits for the next. */
    void servedBy(ActorRef<Reader.Command> next) {
        reader = next;
        work.forEach(left -> next.tell(Reader.Next.INSTANCE));
    }

    void add(ReadWork piece) {
        work.add(piece);
        ActorRef<Reader.Command> serving = reader;
        if (serving != null) {
            serving.tell(Reader.Next.INSTANCE);
        }
    }
}
