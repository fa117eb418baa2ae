package dev.akkad.member.state;

import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/** The id of this member's history, and those that its peers have announced lately; 0 = none. Thread-safe. */
public final class PeerHistories {
    /** Peers announce theirs once a second. */
    private static final long CURRENT_MILLIS = 5_000;

    private record Announcement(long history, long atMillis) {}

    private final Map<Long, Announcement> announcements = new ConcurrentHashMap<>();
    private volatile LongSupplier applied = () -> 0;
    private volatile long own;

    /** @param history reads the id from the open state machine */
    public void follow(LongSupplier history) {
        applied = history;
    }

    /** Call before the first actor starts: Raft runs while the state machine is still being opened. */
    public void stored(long history) {
        own = history;
    }

    public long own() {
        long stored = own;
        return stored != 0 ? stored : applied.getAsLong();
    }

    /** A member without an id may be of any history: it is new, behind, or of an older release. */
    public boolean isForeign(long history) {
        return history != 0 && history != own() && own() != 0;
    }

    public void told(long peer, long history, long nowMillis) {
        announcements.put(peer, new Announcement(history, nowMillis));
    }

    /** Call once a second. */
    public void expire(long nowMillis) {
        announcements.values().removeIf(last -> nowMillis - last.atMillis() > CURRENT_MILLIS);
    }

    /** Empty if the peer is silent. */
    public OptionalLong of(long peer) {
        Announcement last = announcements.get(peer);
        return last == null ? OptionalLong.empty() : OptionalLong.of(last.history());
    }

    /** The peers of other histories, with their ids. */
    public SortedMap<Long, Long> foreign() {
        SortedMap<Long, Long> foreign = new TreeMap<>();
        announcements.forEach((peer, last) -> foreign.put(peer, last.history()));
        foreign.values().removeIf(history -> !isForeign(history));
        return foreign;
    }
}
