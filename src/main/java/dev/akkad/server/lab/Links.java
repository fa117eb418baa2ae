package dev.akkad.server.lab;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/** The faults on a member's links, by peer id. Thread-safe. */
final class Links {
    /** Relative to this member. */
    enum Direction {
        OUT,
        IN
    }

    private record End(Direction direction, long peer) {}

    private final Map<End, LinkFault> faults = new ConcurrentHashMap<>();

    LinkFault of(Direction direction, long peer) {
        return faults.getOrDefault(new End(direction, peer), LinkFault.NONE);
    }

    void change(Direction direction, long peer, UnaryOperator<LinkFault> change) {
        faults.compute(new End(direction, peer), (end, now) -> {
            LinkFault next = change.apply(now == null ? LinkFault.NONE : now);
            return next.equals(LinkFault.NONE) ? null : next;
        });
    }

    void heal() {
        faults.clear();
    }

    /** The faults in one direction, by peer id. */
    SortedMap<Long, LinkFault> all(Direction direction) {
        SortedMap<Long, LinkFault> all = new TreeMap<>();
        faults.forEach((end, fault) -> {
            if (end.direction() == direction) {
                all.put(end.peer(), fault);
            }
        });
        return all;
    }
}
