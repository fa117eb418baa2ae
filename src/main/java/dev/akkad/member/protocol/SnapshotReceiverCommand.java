package dev.akkad.member.protocol;

import dev.akkad.member.codec.PeerMessage;

/** Messages to {@code SnapshotReceiver}. */
public sealed interface SnapshotReceiverCommand {

    record Chunk(long from, PeerMessage.SnapshotChunk chunk) implements SnapshotReceiverCommand {}

    /** Whole snapshots other than the one at {@code wanted}, 0 = none, are of no use to RaftMember. */
    record Discard(long wanted) implements SnapshotReceiverCommand {}

    /** Timers and other messages that are private to the actor. */
    non-sealed interface Internal extends SnapshotReceiverCommand {}
}
