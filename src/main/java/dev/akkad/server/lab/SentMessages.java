package dev.akkad.server.lab;

import dev.akkad.base.Bytes;
import dev.akkad.member.peer.codec.RaftLabel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The last Raft messages that a member has sent. They are kept only while a playground asks for them. Thread-safe. */
final class SentMessages {
    static final int KEPT_MAX = 64;
    static final long KEPT_MILLIS = 2_000;
    private static final int PAYLOAD_BYTES_MAX = 16 << 10;

    /** @param number counts from 1 */
    record Sent(long number, long ageMillis, long to, String kind) {}

    /** @param payload null if it is too large to keep, which only entries make it */
    private record Kept(
            long number, long at, long to, @Nullable Bytes payload) {}

    private final LongSupplier clockMillis;
    private final Deque<Kept> kept = new ArrayDeque<>();
    private long keepUntil = Long.MIN_VALUE;
    private long count;

    SentMessages(LongSupplier clockMillis) {
        this.clockMillis = clockMillis;
    }

    /** Runs on Raft's thread, so it leaves the decoding to {@link #recent}. */
    synchronized void add(long to, Bytes payload) {
        long now = clockMillis.getAsLong();
        if (now < keepUntil) {
            if (kept.size() == KEPT_MAX) {
                kept.remove();
            }
            kept.add(new Kept(++count, now, to, payload.length() > PAYLOAD_BYTES_MAX ? null : payload));
        }
    }

    List<Sent> recent(boolean isLeader) {
        long now = clockMillis.getAsLong();
        List<Sent> recent = new ArrayList<>();
        for (Kept each : keepFrom(now)) {
            Optional<String> kind = each.payload() == null
                    ? Optional.of(isLeader ? "AppendRequest" : "ForwardedProposal")
                    : RaftLabel.of(each.payload()).map(RaftLabel::kind);
            kind.ifPresent(name -> recent.add(new Sent(each.number(), now - each.at(), each.to(), name)));
        }
        return recent;
    }

    private synchronized List<Kept> keepFrom(long now) {
        keepUntil = now + KEPT_MILLIS;
        kept.removeIf(each -> each.at() < now - KEPT_MILLIS);
        return List.copyOf(kept);
    }
}
