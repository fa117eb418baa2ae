package dev.akkad.member.watch;

import dev.akkad.base.heap.WatchMemory;
import dev.akkad.member.client.WatchListener.WatchEvent;
import java.util.IdentityHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Counts the events that wait in one queue of a stream in {@link WatchMemory}. An event counts once, however many
 * responses and streams hold it. Thread-safe.
 */
public final class HeldEvents {
    /** A response and its places in the queues. */
    private static final int RESPONSE_BYTES = 160;

    private static final int REFERENCE_BYTES = 4;
    private static final int FEW_LISTS = 4;
    private static final int FEW_RESPONSES = 2;
    private static final int BLOCK = 16;

    private static final class Held {
        private final List<WatchEvent> events;
        private int responses;

        Held(List<WatchEvent> events) {
            this.events = events;
        }
    }

    private final WatchMemory.Share memory;
    private IdentityHashMap<List<WatchEvent>, Held> lists = new IdentityHashMap<>(FEW_LISTS);

    /** The list that was used last, if it is still held. The watchers of one range come in a row, and share a list. */
    private @Nullable Held last;

    private boolean hasGrown;

    private long responses;
    private boolean isClosed;

    public HeldEvents(WatchMemory.Share memory) {
        this.memory = memory;
    }

    /** @param events of one response; the list must not change */
    public synchronized void hold(List<WatchEvent> events) {
        if (!isClosed && !events.isEmpty()) {
            addResponses(1);
            Held held = find(events);
            if (held == null) {
                held = new Held(events);
                lists.put(events, held);
                count(events, 1);
                hasGrown |= lists.size() > FEW_LISTS;
            }
            held.responses++;
        }
    }

    @SuppressWarnings("ReferenceEquality") // as in the map
    private @Nullable Held find(List<WatchEvent> events) {
        if (last == null || last.events != events) {
            last = lists.get(events);
        }
        return last;
    }

    /** @param events the same instance that is held */
    public synchronized void release(List<WatchEvent> events) {
        Held held = find(events);
        if (held == null) {
            return;
        }
        addResponses(-1);
        if (--held.responses == 0) {
            lists.remove(events);
            last = null;
            count(events, -1);
        }
        if (hasGrown && lists.isEmpty()) { // or thousands of idle streams would keep the tables of their last burst
            lists = new IdentityHashMap<>(FEW_LISTS);
            hasGrown = false;
        }
    }

    /** Releases all, and holds nothing from now on. */
    public synchronized void close() {
        isClosed = true;
        lists.keySet().forEach(events -> count(events, -1));
        lists.clear();
        last = null;
        addResponses(-responses);
    }

    private void addResponses(long change) {
        long added = counted(responses + change) - counted(responses);
        responses += change;
        if (added != 0) {
            memory.addEvents(added * RESPONSE_BYTES);
        }
    }

    /** Many responses are rounded up to whole blocks, because each change takes locks that other threads need. */
    private static long counted(long responses) {
        return responses <= FEW_RESPONSES ? responses : (responses + BLOCK - 1) / BLOCK * BLOCK;
    }

    private void count(List<WatchEvent> events, int change) {
        int holdersIfAlone = Math.max(change, 0);
        long bytes = 0;
        long aloneBytes = 0;
        for (WatchEvent event : events) {
            bytes += event.heapBytes();
            aloneBytes += event.addHolders(change) == holdersIfAlone ? event.heapBytes() : 0;
        }
        memory.addShared(change * bytes, change * (aloneBytes + (long) REFERENCE_BYTES * events.size()));
    }
}
