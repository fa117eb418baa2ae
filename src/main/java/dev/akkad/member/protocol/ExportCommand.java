package dev.akkad.member.protocol;

/** Messages to {@code ExportSession}. */
public sealed interface ExportCommand {

    /** The client wants the next piece. */
    enum Next implements ExportCommand {
        INSTANCE
    }

    /** The client is done, or gone. */
    enum Close implements ExportCommand {
        INSTANCE
    }

    /** Timers and other messages that are private to the actor. */
    non-sealed interface Internal extends ExportCommand {}
}
