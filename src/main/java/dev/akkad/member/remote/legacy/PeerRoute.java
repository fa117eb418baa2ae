package dev.akkad.member.remote.legacy;

import akka.actor.typed.ActorRef;
import dev.akkad.base.Bytes;
import dev.akkad.member.remote.PeerAddress;
import dev.akkad.member.remote.PeerFrame;
import dev.akkad.member.remote.PeerTransport.Lane;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The addresses of one peer: the one registered in the log, and the one that its last frame came from. Usually they are
 * the same.
 *
 * <p>They differ while a peer's URL changes. The peer and the others apply the change at different times, and Artery
 * drops whatever is sent to the address that the peer is not using. So payloads alternate between the two until a frame
 * comes from the registered one; each takes one route only, because none may arrive twice. The pattern is irregular, so
 * that messages that themselves alternate do not always take the wrong route. A snapshot must not lose any payload, so
 * all of it goes to the address last heard from.
 *
 * @param registered from Raft's membership; null for a peer known only from its frames
 * @param heard null before the first frame
 * @param heardText {@code heard} as frames carry it
 */
record PeerRoute(@Nullable Inboxes registered, @Nullable Inboxes heard, Bytes heardText) {
    private static final PeerRoute NONE = new PeerRoute(null, null, Bytes.EMPTY);

    /** Both lanes of one address. */
    record Inboxes(PeerAddress address, ActorRef<PeerFrame> raft, ActorRef<PeerFrame> bulk) {}

    static PeerRoute orNone(@Nullable PeerRoute known) {
        return known == null ? NONE : known;
    }

    PeerRoute registered(PeerAddress address, Function<PeerAddress, Inboxes> find) {
        return new PeerRoute(known(address, find), heard, heardText);
    }

    PeerRoute heard(PeerAddress address, Bytes text, Function<PeerAddress, Inboxes> find) {
        return new PeerRoute(registered, known(address, find), text);
    }

    /** The same addresses, with the references of another actor system. */
    PeerRoute resolvedAgain(Function<PeerAddress, Inboxes> find) {
        return new PeerRoute(
                registered == null ? null : find.apply(registered.address),
                heard == null ? null : find.apply(heard.address),
                heardText);
    }

    boolean isHeardAt(Bytes text) {
        return heardText.equals(text);
    }

    boolean isMoving() {
        return registered != null && heard != null && !registered.address.equals(heard.address);
    }

    /** The inbox for one payload. */
    ActorRef<PeerFrame> inbox(long streamId, Lane lane) {
        // Parity of the set bits, the Thue-Morse sequence: no pattern in it repeats three times in a row.
        boolean useHeard = isMoving() && (lane == Lane.BULK || Long.bitCount(streamId) % 2 == 0);
        Inboxes inboxes = registered == null || useHeard ? heard : registered;
        if (inboxes == null) {
            throw new IllegalStateException("route without an address");
        }
        return lane == Lane.BULK ? inboxes.bulk : inboxes.raft;
    }

    private Inboxes known(PeerAddress address, Function<PeerAddress, Inboxes> find) {
        if (registered != null && registered.address.equals(address)) {
            return registered;
        }
        return heard != null && heard.address.equals(address) ? heard : find.apply(address);
    }
}
