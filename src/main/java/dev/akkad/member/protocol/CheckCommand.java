package dev.akkad.member.protocol;

import akka.actor.typed.ActorRef;
import dev.akkad.machine.Machine;
import dev.akkad.member.codec.PeerMessage.HashAnswer;
import dev.akkad.member.codec.PeerMessage.HashQuestion;

/** Messages to {@code CorruptionChecks}. */
public sealed interface CheckCommand {

    /** This machine may be served only if it does not differ; then KeyspaceActor is told. It asks until then. */
    record CompareFirst(Machine machine, ActorRef<KeyspaceCommand> keyspace) implements CheckCommand {}

    /** A peer wants to know. */
    record Asked(long from, HashQuestion question) implements CheckCommand {}

    record Answered(long from, HashAnswer answer) implements CheckCommand {}

    /** Timers and other messages that are private to the actor. */
    non-sealed interface Internal extends CheckCommand {}
}
