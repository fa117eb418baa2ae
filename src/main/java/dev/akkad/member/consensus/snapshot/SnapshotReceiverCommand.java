package dev.akkad.member.consensus.snapshot;

import dev.akkad.member.peer.codec.PeerMessage;

/** Messages to {@code SnapshotReceiver}. */
public sealed interface SnapshotReceiverCommand {

    record Chunk(long from, PeerMessage.SnapshotChunk chunk) implements SnapshotReceiverCommand {}

    /** RaftMember needs no complete snapshot except the one at {@code wanted}, 0 = none. */
    record Discard(long wanted) implements SnapshotReceiverCommand {}

    /** Timers and other messages that are private to the actor. */
    non-sealed interface Internal extends SnapshotReceiverCommand {}
}
