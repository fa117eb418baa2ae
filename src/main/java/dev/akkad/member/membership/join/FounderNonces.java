package dev.akkad.member.membership.join;

import dev.akkad.member.membership.belonging.JoinAnswer;
import dev.akkad.member.membership.belonging.JoinRequest;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The process that a founder has last found at each other founder's URL, while it was new. Only that one may found
 * with it, because a founder's id follows from its name. Founders do not finish their rounds together, so the first two
 * may have elected a leader when the third asks again. Thread-safe.
 */
public final class FounderNonces {
    private final Map<String, Long> nonces = new TreeMap<>();

    public synchronized void found(String founder, long nonce) {
        nonces.put(founder, nonce);
    }

    public synchronized boolean hasFound(JoinRequest request) {
        return request.disk().state() == JoinRequest.State.MAY_FOUND
                && Objects.equals(nonces.get(request.name()), request.nonce());
    }

    public synchronized Map<String, Long> nonces() {
        return new TreeMap<>(nonces);
    }

    /** The answer of a founder that is new now. */
    public JoinAnswer answer(JoinRequest request, long clusterId) {
        if (request.clusterId() != clusterId) {
            return JoinAnswer.undecided("it has another --initial-cluster or --initial-cluster-token");
        } else if (request.disk().state() != JoinRequest.State.MAY_FOUND) {
            return JoinAnswer.undecided("it is new");
        }
        return hasFound(request)
                ? JoinAnswer.of(JoinAnswer.Kind.NEW, clusterId, 0)
                : JoinAnswer.undecided("it has not found this process at its peer URL");
    }
}
