package dev.akkad.member;

import dev.akkad.heap.WatchMemory;
import dev.akkad.member.WatchListener.WatchEvent;
import java.util.IdentityHashMap;
import java.util.List;

/**
 * Counts the events that wait in one queue of a stream in {@link WatchMemory}. An event counts once, however many
 * responses and streams hold it. Thread-safe.
 */
public final class HeldEvents {
    /** A response and its places in the queues. */
    private static final int RESPONSE_BYTES = 160;

    private static final int REFERENCE_BYTES = 4;
    private static final int FEW_LISTS = 4;

    private final WatchMemory.Share memory;
    /** By how many responses each list is held. */
    private IdentityHashMap<List<WatchEvent>, Integer> lists = new IdentityHashMap<>(FEW_LISTS);

    private boolean hasGrown;

    private long responses;
    private boolean isClosed;

    public HeldEvents(WatchMemory.Share memory) {
        this.memory = memory;
    }

    /** @param events of one response; the list must not change */
    public synchronized void hold(List<WatchEvent> events) {
        if (!isClosed && !events.isEmpty()) {
            responses++;
            memory.addEvents(RESPONSE_BYTES);
            if (lists.merge(events, 1, Integer::sum) == 1) {
                count(events, 1);
                hasGrown |= lists.size() > FEW_LISTS;
            }
        }
    }

    /** @param events the same instance that is held */
    public synchronized void release(List<WatchEvent> events) {
        Integer holders = lists.remove(events);
        if (holders == null) {
            return;
        }
        responses--;
        memory.addEvents(-RESPONSE_BYTES);
        if (holders == 1) {
            count(events, -1);
        } else {
            lists.put(events, holders - 1);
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
        memory.addEvents(-RESPONSE_BYTES * responses);
        responses = 0;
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
