package dev.akkad.member.watch;

import dev.akkad.machine.mvcc.Event;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.KeyValueCodec;
import dev.akkad.member.client.WatchListener.WatchEvent;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One event in {@link RecentRevisions}, shared by all its watchers. */
final class SharedEvent {
    final long position;
    final Event event;

    /** Made on demand, because each young collection copies the recent events. Sessions may race to make it. */
    private @Nullable WatchEvent plain;

    /** The hub sets it before it tells any session that needs it. */
    private @Nullable WatchEvent withPrevKv;

    /** The group that had no event for the longest before this one, and for how many positions. */
    private long gapGroup = WatcherGroup.NONE;

    private int gap;

    SharedEvent(long position, Event event) {
        this.position = position;
        this.event = event;
    }

    /** The hub notes, before it tells any session, that a group's last event lay before {@code start}. */
    void noteGap(long group, long start) {
        if (position - start > gap) {
            gapGroup = group;
            gap = (int) Math.min(Integer.MAX_VALUE, position - start);
        }
    }

    /** From there up to this event, the group is known to have none. */
    long gapStartOf(long group) {
        return group == gapGroup ? position - gap : position;
    }

    long revision() {
        return event.revision().main();
    }

    /** The memory that it retains, including the previous value once that is loaded. */
    long bytes() {
        KeyValue prevKv = withPrevKv == null ? null : withPrevKv.prevKv();
        return (long) KeyValueCodec.encodedSize(event.kv()) + (prevKv == null ? 0 : KeyValueCodec.encodedSize(prevKv));
    }

    /** Looks the previous value up, unless that is done. Returns by how much {@link #bytes} has grown. */
    long loadPrevKv(Function<Event, @Nullable KeyValue> prevKvs) {
        if (withPrevKv != null || event.isCreate()) {
            return 0;
        }
        long before = bytes();
        withPrevKv = new WatchEvent(event, prevKvs.apply(event));
        return bytes() - before;
    }

    /** The event with as much as has been loaded. */
    WatchEvent retained() {
        return withPrevKv == null ? new WatchEvent(event, null) : withPrevKv;
    }

    /** The same instance for all watchers. */
    WatchEvent watched(boolean prevKv) {
        if (prevKv && !event.isCreate()) {
            return Objects.requireNonNull(withPrevKv, "the hub has loaded the previous value");
        }
        WatchEvent known = plain;
        if (known == null) {
            known = new WatchEvent(event, null);
            plain = known;
        }
        return known;
    }
}
