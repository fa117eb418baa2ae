package dev.akkad.member.peer.port;

import dev.akkad.member.peer.link.Greeting;
import dev.akkad.member.peer.remote.Roster;
import java.util.List;
import java.util.Optional;

/** Asks who runs at peer URLs. Each call blocks for some seconds at most. */
public interface Probe {
    /** @param isOlder whether it opened its peer port before the asker did, which proves that it is not the asker */
    record Responder(Greeting identity, boolean isOlder) {}

    /** The process at one member's URLs. */
    Optional<Responder> responder(List<String> peerUrls);

    /** The membership according to each of these members that answers. */
    List<Roster> rosters(List<List<String>> peerUrlsOfEach);
}
