package dev.akkad.server.lab;

import java.time.Duration;

/** What happens to a thread that reaches a named point. */
sealed interface Action {
    /** Nothing. */
    record Off() implements Action {}

    /** The operation fails, with this text. */
    record Fail(String text) implements Action {}

    record Sleep(Duration time) implements Action {}

    /** The process halts at once. */
    record Panic(String text) implements Action {}

    /** A line in the log. */
    record Print() implements Action {}
}
