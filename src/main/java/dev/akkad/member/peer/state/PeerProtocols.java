package dev.akkad.member.peer.state;

import dev.akkad.machine.request.Protocol;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The {@link Protocol} that each peer announces in its {@code PeerProbe} messages. Thread-safe.
 */
public final class PeerProtocols {
    private final Map<Long, Protocol> told = new ConcurrentHashMap<>();

    /** @param number as announced; a newer release also supports our protocol */
    public void told(long member, int number) {
        told.put(member, Protocol.of(number).orElse(Protocol.CURRENT));
    }

    /** Forgets removed members. */
    public void keepOnly(Collection<Long> others) {
        told.keySet().retainAll(others);
    }

    /** Whether the member is refused for its release. One that has announced nothing yet is not. */
    public boolean isTooOld(long member) {
        return !told.getOrDefault(member, Protocol.OLDEST_PEER).includes(Protocol.OLDEST_PEER);
    }

    /** The highest protocol that this member and all {@code others} support; empty until each has announced one. */
    public Optional<Protocol> lowest(Collection<Long> others) {
        Protocol lowest = Protocol.CURRENT;
        for (long other : others) {
            Protocol spoken = told.get(other);
            if (spoken == null) {
                return Optional.empty();
            }
            lowest = spoken.includes(lowest) ? lowest : spoken;
        }
        return Optional.of(lowest);
    }
}
