package dev.akkad.member.join;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The nonces that a founder has seen while it was new. Founders do not finish their rounds together, so the first two
 * may have elected a leader when the third asks again. Thread-safe.
 */
public final class Witness {
    private static final int NONCES_MAX = 256;

    private final Set<Long> nonces = new LinkedHashSet<>();

    public synchronized void saw(long nonce) {
        if (nonce != 0 && nonces.add(nonce) && nonces.size() > NONCES_MAX) {
            nonces.remove(nonces.iterator().next());
        }
    }

    public synchronized boolean hasSeen(long nonce) {
        return nonces.contains(nonce);
    }

    public synchronized List<Long> nonces() {
        return List.copyOf(nonces);
    }

    /** The answer of a founder that is new now. */
    public JoinAnswer testify(JoinRequest request, long clusterId, long ownNonce) {
        if (request.clusterId() != clusterId) {
            return JoinAnswer.undecided("it has another --initial-cluster or --initial-cluster-token");
        }
        saw(request.nonce());
        return JoinAnswer.of(JoinAnswer.Kind.NEW, clusterId, ownNonce);
    }
}
