package dev.akkad.member.state;

import dev.akkad.machine.Protocol;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Which {@link Protocol} each other member speaks, as it says with every message of {@code PeerProbe}. Safe from any
 * thread.
 *
 * <p>What may be written follows from two sources. The log says what all members have spoken once ({@code agreed}):
 * that outlives restarts, and holds while a member is away. What was heard since can only forbid: a member that came
 * back with an older release must not get what it cannot read.
 */
public final class PeerProtocols {
    private final Map<Long, Protocol> told = new ConcurrentHashMap<>();

    /** @param number as sent; a newer program speaks ours as well */
    public void told(long member, int number) {
        told.put(member, Protocol.of(number).orElse(Protocol.CURRENT));
    }

    /** Forgets who is no member any more. */
    public void keepOnly(Collection<Long> others) {
        told.keySet().retainAll(others);
    }

    /** Whether a message that belongs to {@code protocol} may be sent to {@code member}; not before it has told. */
    public boolean speaks(long member, Protocol protocol) {
        return told.getOrDefault(member, Protocol.FIRST).includes(protocol);
    }

    /** Whether an entry that belongs to {@code protocol} may be proposed. */
    public boolean allSpeak(Protocol protocol, Protocol agreed) {
        return agreed.includes(protocol) && told.values().stream().allMatch(each -> each.includes(protocol));
    }

    /** What this member and all {@code others} speak; empty until each of them has told. */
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
