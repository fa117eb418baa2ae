package dev.akkad.member.watch;

import dev.akkad.machine.EtcdError;
import dev.akkad.member.WatchListener;

/** Messages to {@link WatchSessions}. */
public sealed interface SessionsCommand
        permits SessionsCommand.Open,
                SessionsCommand.EndAll,
                SessionsCommand.Recheck,
                SessionsCommand.Crash,
                SessionsCommand.CrashSessions,
                HubStarted {

    /** See {@link WatchStreamHandle#open}. */
    record Open(WatchStreamHandle handle, WatchListener listener) implements SessionsCommand {}

    /** Ends every stream with an error, as when the member is removed. */
    record EndAll(EtcdError error) implements SessionsCommand {}

    /** Rights changed: every session looks at its watches again. */
    enum Recheck implements SessionsCommand {
        INSTANCE
    }

    /** Kills the actor, as a fault would; its supervisor starts it again. For fault injection. */
    record Crash(String reason) implements SessionsCommand {}

    /** Kills every session, as a fault would; each is started again and resumes. For fault injection. */
    record CrashSessions(String reason) implements SessionsCommand {}
}
