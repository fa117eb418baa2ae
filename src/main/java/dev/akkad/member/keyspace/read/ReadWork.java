package dev.akkad.member.keyspace.read;

import akka.actor.typed.ActorRef;
import dev.akkad.machine.Machine;
import dev.akkad.machine.request.Outcome;
import dev.akkad.member.client.Reply;
import dev.akkad.member.client.pending.PendingRead;
import dev.akkad.member.runtime.protocol.KeyspaceCommand;
import java.util.List;

/** Work for a {@code Reader}. */
public sealed interface ReadWork {

    record Reads(List<PendingRead> reads) implements ReadWork {}

    /** Hash of the keys at {@code revision}, 0 = current. */
    record HashKv(long id, long revision) implements ReadWork {}

    record Hash(long id) implements ReadWork {}

    /** The hash of what a compaction is about to remove; always answered, so that the removal begins. */
    record HashCompaction(Machine machine, long previous, long revision, ActorRef<KeyspaceCommand> replyTo)
            implements ReadWork {}

    /**
     * {@code Response.HashKv} for the corruption check, or an error; STOPPED when the store cannot be read now.
     *
     * @param revision 0 = current
     * @param compactRevision the preferred compaction revision, if hashes for several exist
     */
    record HashToCompare(long revision, long compactRevision, Reply<Outcome> reply) implements ReadWork {}

    /** A history read for a watch session that is catching up; the task delivers its own result. */
    record History(Runnable read) implements ReadWork {}
}
