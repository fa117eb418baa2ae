package dev.akkad.member.watch;

/**
 * A new hub has taken over, and all earlier registrations are void. The hub's owner sends this to {@link WatchSessions}
 * whenever it creates a {@link WatchHub}; from there it goes to every session.
 */
public record HubStarted(HubPort hub, HubToken token) implements SessionCommand, SessionsCommand {}
