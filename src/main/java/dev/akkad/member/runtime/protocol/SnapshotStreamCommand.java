package dev.akkad.member.runtime.protocol;

/** Messages to {@code SnapshotStreamSession}. */
public sealed interface SnapshotStreamCommand {

    /** The client wants the next piece. */
    enum Next implements SnapshotStreamCommand {
        INSTANCE
    }

    /** The client is done, or gone. */
    enum Close implements SnapshotStreamCommand {
        INSTANCE
    }

    /** Timers and other messages that are private to the actor. */
    non-sealed interface Internal extends SnapshotStreamCommand {}
}
