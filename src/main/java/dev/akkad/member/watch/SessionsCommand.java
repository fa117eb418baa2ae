package dev.akkad.member.watch;

import dev.akkad.member.client.WatchListener;
import java.util.function.Consumer;

/** Messages to {@link WatchSessions}. */
public sealed interface SessionsCommand
        permits SessionsCommand.Open, SessionsCommand.Recheck, SessionsCommand.Describe, HubStarted {

    /** See {@link WatchStreamHandle#open}. */
    record Open(WatchStreamHandle handle, WatchListener listener) implements SessionsCommand {}

    /** Permissions changed: every session rechecks its watches. */
    enum Recheck implements SessionsCommand {
        INSTANCE
    }

    /** Every session describes its stream to {@code to}. */
    record Describe(Consumer<StreamSummary> to) implements SessionsCommand {}
}
