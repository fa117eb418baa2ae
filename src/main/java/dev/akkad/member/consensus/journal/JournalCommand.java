package dev.akkad.member.consensus.journal;

import akka.actor.typed.ActorRef;
import dev.akkad.raft.RaftEvent;
import java.util.List;

/** Messages to {@link RaftJournal}. */
public sealed interface JournalCommand {

    /** Makes {@code events} durable as one record; {@code sequence} is only echoed in the reply. */
    record Persist(long sequence, List<RaftEvent> events, ActorRef<JournalReply> replyTo) implements JournalCommand {}
}
