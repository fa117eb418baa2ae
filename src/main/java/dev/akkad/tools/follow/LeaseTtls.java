package dev.akkad.tools.follow;

import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.parser.Failure;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A cache of the TTLs with which the source has granted its leases. Thread-safe. */
final class LeaseTtls {
    private static final int CACHED_MAX = 1_000_000;

    private final Map<Long, Long> known = new ConcurrentHashMap<>();

    /** 0 for a lease that has ended. */
    Map<Long, Long> of(Collection<Long> leases, Cluster source) throws RpcException, Failure, InterruptedException {
        Map<Long, Long> ttls = new HashMap<>();
        leases.forEach(id -> ttls.put(id, known.getOrDefault(id, 0L)));
        List<Long> unknown =
                leases.stream().filter(id -> ttls.getOrDefault(id, 0L) == 0).toList();
        if (!unknown.isEmpty()) {
            Map<Long, Long> found = source.currentMember().ttls(unknown);
            if (known.size() < CACHED_MAX) {
                known.putAll(found);
            }
            ttls.putAll(found);
        }
        return ttls;
    }

    int size() {
        return known.size();
    }

    /** An id can be granted again, with another TTL. */
    void keepOnly(Set<Long> leases) {
        known.keySet().retainAll(leases);
    }
}
