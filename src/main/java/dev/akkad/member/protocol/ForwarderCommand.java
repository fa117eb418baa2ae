package dev.akkad.member.protocol;

import dev.akkad.member.codec.PeerMessage;

/** Messages to {@code MembershipChangeForwarder}. */
public sealed interface ForwarderCommand {

    /** There is a new request, or time has passed. */
    enum Look implements ForwarderCommand {
        NOW
    }

    /** The leader refused the change. */
    record Refused(PeerMessage.ChangeRefused refusal) implements ForwarderCommand {}
}
