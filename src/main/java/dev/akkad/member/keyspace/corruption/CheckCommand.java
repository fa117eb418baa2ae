package dev.akkad.member.keyspace.corruption;

import akka.actor.typed.ActorRef;
import dev.akkad.machine.Machine;
import dev.akkad.member.peer.codec.PeerMessage.HashAnswer;
import dev.akkad.member.peer.codec.PeerMessage.HashQuestion;
import dev.akkad.member.runtime.protocol.KeyspaceCommand;

/** Messages to {@code CorruptionChecks}. */
public sealed interface CheckCommand {

    /** Compares this state machine with the peers' before it is served; KeyspaceActor repeats this until answered. */
    record CompareFirst(Machine machine, ActorRef<KeyspaceCommand> keyspace) implements CheckCommand {}

    /** Unless a comparison is running. @param ifAgreed runs if most voters confirm this hash, and nobody another */
    record CompareNow(Runnable ifAgreed) implements CheckCommand {}

    /** A peer requests this member's hash. */
    record Asked(long from, HashQuestion question) implements CheckCommand {}

    record Answered(long from, HashAnswer answer) implements CheckCommand {}

    /** Timers and other messages that are private to the actor. */
    non-sealed interface Internal extends CheckCommand {}
}
