package dev.akkad.page;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.akkad.base.Bytes;
import dev.akkad.lease.Lease;
import dev.akkad.machine.KeyBrowser;
import dev.akkad.machine.Outcome;
import dev.akkad.machine.Response;
import dev.akkad.member.Member;
import dev.akkad.member.auth.Credentials;
import dev.akkad.member.node.Inspection;
import dev.akkad.mvcc.KeyRange;
import dev.akkad.mvcc.KeyVersion;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The screen Leases: 50 leases at a time, and the locks and elections in which they have seats. Only root gets here.
 */
final class LeaseRoutes {
    private static final int LEASES_SHOWN = 50;
    private static final int KEYS_SHOWN = 5;
    private static final int SEATS_SHOWN = 20;
    /** Only the leader knows the time left. Without one the leases are shown without it. */
    private static final long LEADER_MILLIS = 500;

    private static final long UNKNOWN = -2;
    private static final int LEASES_PER_MILLI_KEPT = 5;

    private final Inspection member;
    private final Workers workers;
    private List<Long> sorted = List.of();
    private long sortedMillis;

    LeaseRoutes(Inspection member, Workers workers) {
        this.member = member;
        this.workers = workers;
    }

    void leases(Exchange exchange) {
        long skip = exchange.number("skip");
        // As the member itself: the caller is root, and checking it against every leased key would read them all.
        Member root = member.member();
        withIds(exchange, all -> {
            Map<Long, CompletableFuture<Long>> left = new LinkedHashMap<>();
            all.stream().skip(skip).limit(LEASES_SHOWN).forEach(id -> left.put(id, secondsLeft(root, id)));
            var unused = CompletableFuture.allOf(left.values().toArray(CompletableFuture<?>[]::new))
                    .thenRun(() -> member.browse(
                            Credentials.SELF,
                            KeyRange.prefixed(Bytes.EMPTY),
                            exchange.then(done -> {}),
                            keys -> workers.brief(
                                    exchange,
                                    () -> exchange.answer(json(keys, left).put("total", all.size())))));
        });
    }

    /** Sorting takes the actor that renews leases some time, so the more there are, the longer their order is kept. */
    private void withIds(Exchange exchange, Consumer<List<Long>> then) {
        if (member.clock().monotonicMillis() - sortedMillis < sorted.size() / LEASES_PER_MILLI_KEPT) {
            then.accept(sorted);
            return;
        }
        member.member().leases(exchange.then(response -> {
            sorted = ((Response.LeaseLeases) response).ids();
            sortedMillis = member.clock().monotonicMillis();
            then.accept(sorted);
        }));
    }

    private static CompletableFuture<Long> secondsLeft(Member root, long id) {
        CompletableFuture<Long> left = new CompletableFuture<>();
        if (root.status().leaderId() != 0) {
            root.timeToLive(
                    id,
                    false,
                    outcome -> left.complete(
                            outcome instanceof Outcome.Done done
                                    ? ((Response.LeaseTimeToLive) done.response()).ttlSeconds()
                                    : UNKNOWN));
        }
        return left.completeOnTimeout(UNKNOWN, LEADER_MILLIS, TimeUnit.MILLISECONDS);
    }

    private static ObjectNode json(KeyBrowser keys, Map<Long, CompletableFuture<Long>> left) {
        ObjectNode json = Json.object();
        ArrayNode rows = json.putArray("leases");
        Set<Bytes> queues = new TreeSet<>();
        for (long id : left.keySet().stream()
                .sorted(Comparator.comparing(
                        id -> Objects.requireNonNull(left.get(id)).join()))
                .toList()) {
            Lease lease = keys.lease(id);
            if (lease != null) {
                Set<Bytes> attached = keys.leaseKeys(id);
                long seconds = Objects.requireNonNull(left.get(id)).join();
                ArrayNode shown = rows.addObject()
                        .put("id", Long.toHexString(id))
                        .put("granted", lease.ttlSeconds())
                        .put("left", seconds < 0 ? null : Long.valueOf(seconds))
                        .put("count", attached.size())
                        .putArray("keys");
                for (Bytes key : attached.stream().limit(KEYS_SHOWN).toList()) {
                    shown.add(Json.key(key));
                    Optional.ofNullable(KeyBrowser.queueOf(key, id)).ifPresent(queues::add);
                }
            }
        }
        ArrayNode named = json.putArray("queues");
        for (Bytes queue : queues) {
            List<KeyVersion> seats = Objects.requireNonNullElse(keys.seats(queue, queues.size()), List.of());
            ArrayNode shown = named.addObject()
                    .put("name", Json.key(queue))
                    .put("count", seats.size())
                    .putArray("seats");
            seats.stream()
                    .limit(SEATS_SHOWN)
                    .forEach(seat ->
                            shown.addObject().put("key", Json.key(seat.key())).put("since", seat.createRevision()));
        }
        return json;
    }
}
