package dev.akkad.member.state;

import dev.akkad.machine.request.Protocol;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The {@link Protocol} that each peer announces in its {@code PeerProbe} messages. Thread-safe.
 *
 * <p>Two sources decide what may be proposed. The log records the protocol that all members have supported
 * ({@code agreed}), which survives restarts and holds while a member is down. Later announcements can only restrict
 * that: a member that returns with an older release must not be sent what it cannot read.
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

    /**
     * Whether a message that belongs to {@code protocol} may be sent to {@code member}; a peer that has announced
     * nothing counts as {@link Protocol#FIRST}.
     */
    public boolean speaks(long member, Protocol protocol) {
        return told.getOrDefault(member, Protocol.FIRST).includes(protocol);
    }

    /** Unlike {@code !speaks}, false for a peer that has announced nothing. */
    public boolean predates(long member, Protocol protocol) {
        return !told.getOrDefault(member, protocol).includes(protocol);
    }

    /** Whether an entry that belongs to {@code protocol} may be proposed. */
    public boolean allSpeak(Protocol protocol, Protocol agreed) {
        return agreed.includes(protocol) && told.values().stream().allMatch(each -> each.includes(protocol));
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
