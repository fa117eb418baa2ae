package dev.akkad.member.peer.state;

import dev.akkad.base.SizeLimits;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The {@link SizeLimits} that each peer last announced in its {@code PeerProbe} messages. Thread-safe. */
public final class PeerSizes {
    private final Map<Long, SizeLimits> told = new ConcurrentHashMap<>();

    public void told(long member, int entryBytesMax) {
        told.put(member, SizeLimits.nearest(entryBytesMax));
    }

    /** Forgets removed members. */
    public void keepOnly(Collection<Long> others) {
        told.keySet().retainAll(others);
    }

    /** Whether a payload is worth sending to {@code member}; one that has announced nothing yet may take it. */
    public boolean mayTake(long member, int payloadBytes) {
        SizeLimits sizes = told.get(member);
        return sizes == null || payloadBytes <= sizes.payloadBytesMax();
    }

    /** Empty if the member has not been heard since this one started. */
    public Optional<SizeLimits> of(long member) {
        return Optional.ofNullable(told.get(member));
    }
}
