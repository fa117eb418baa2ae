package dev.akkad.member.watch;

import org.jspecify.annotations.Nullable;

/** The authorization of one watch. Checked when the watch is created and before each delivery. */
@FunctionalInterface
public interface WatchPermit {
    /** For watches without authorization. */
    WatchPermit ALWAYS = () -> null;

    /** The reason for refusal, or null. Called on the session's thread for each delivery, so it must be cheap. */
    @Nullable
    String refusal();
}
