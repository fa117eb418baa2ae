package dev.akkad.member.keyspace.read;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * The work queue of one {@link Reader}. It lives outside the actor because a client waits for each item: after a
 * restart, the next reader takes over the items not yet started.
 */
public final class ReaderQueue {
    private final Queue<ReadWork> work = new ConcurrentLinkedQueue<>();
    private volatile @Nullable ActorRef<Reader.Command> reader;
    private volatile long nanosPerRead;

    public Behavior<Reader.Command> reader(Reader.Shared shared) {
        return Reader.create(shared, work, nanos -> nanosPerRead = nanos);
    }

    /** The mean of the reader's last batch. */
    long nanosPerRead() {
        return nanosPerRead;
    }

    /** Switches to a new reader and signals each queued item. One signal too few would delay every later read. */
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
