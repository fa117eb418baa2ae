package dev.akkad.member.join;

import java.util.List;
import java.util.Objects;

/**
 * What a {@link Joiner} asks each peer, in every round.
 *
 * @param token as in {@code AutopilotSettings}
 * @param clusterId the one that its flags would found
 * @param nonce random, and not older than its loss of data; 0 = it will not found a cluster
 * @param lostId the member to remove, as noted on its disk; 0 = none. So a late request cannot remove a later member
 */
public record JoinRequest(String name, List<String> peerUrls, long token, long clusterId, long nonce, long lostId) {
    public JoinRequest {
        Objects.requireNonNull(name);
        peerUrls = peerUrls.stream().sorted().toList();
    }
}
