package dev.akkad.member.watch;

/**
 * The hub's ordered channel to one session. It must be the same object for the whole stream, because the hub identifies
 * sessions by it.
 */
@FunctionalInterface
public interface HubSubscriber {
    void tell(HubReply reply);
}
