package dev.akkad.member.watch;

/** Sends to the actor that owns the {@link WatchHub}. Never blocks, and keeps the order of each sender. */
@FunctionalInterface
public interface HubPort {
    void tell(HubCommand command);
}
