package dev.akkad.raft;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** ReadIndex requests that a follower has sent to its leader. They expire, in case a request or response is lost. */
final class ForwardedReads {
    private final int timeoutTicks;
    // Oldest first; the value is the tick at which the read expires.
    private final Map<Long, Long> deadlines = new LinkedHashMap<>();

    ForwardedReads(int timeoutTicks) {
        this.timeoutTicks = timeoutTicks;
    }

    void add(long context, long nowTicks) {
        deadlines.put(context, nowTicks + timeoutTicks);
    }

    boolean remove(long context) {
        return deadlines.remove(context) != null;
    }

    List<Long> expire(long nowTicks) {
        if (deadlines.isEmpty()) {
            return List.of();
        }
        List<Long> expired = new ArrayList<>();
        Iterator<Map.Entry<Long, Long>> oldest = deadlines.entrySet().iterator();
        while (oldest.hasNext()) {
            Map.Entry<Long, Long> read = oldest.next();
            if (read.getValue() > nowTicks) {
                break;
            }
            expired.add(read.getKey());
            oldest.remove();
        }
        return expired;
    }

    List<Long> drain() {
        List<Long> all = List.copyOf(deadlines.keySet());
        deadlines.clear();
        return all;
    }
}
