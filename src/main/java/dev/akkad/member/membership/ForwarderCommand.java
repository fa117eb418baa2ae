package dev.akkad.member.membership;

import dev.akkad.member.peer.codec.PeerMessage;

/** Messages to {@code MembershipChangeForwarder}. */
public sealed interface ForwarderCommand {

    /** There is a new request, or time has passed. */
    enum Look implements ForwarderCommand {
        NOW
    }

    /** The leader refused the change. */
    record Refused(PeerMessage.ChangeRefused refusal) implements ForwarderCommand {}
}
