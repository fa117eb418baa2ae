package dev.akkad.api.console;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.akkad.base.Bytes;
import dev.akkad.machine.browse.LeaseBrowser;
import dev.akkad.machine.lease.Lease;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.mvcc.KeyVersion;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Response;
import dev.akkad.member.client.Reply;
import dev.akkad.member.client.auth.Credentials;
import dev.akkad.member.client.calls.Inspection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The screen Leases: locks and elections, and 50 leases at a time. Only root gets here. */
final class LeaseRoutes {
    private static final int LEASES_SHOWN = 50;
    private static final int KEYS_SHOWN = 5;
    private static final int QUEUES_SHOWN = 50;
    private static final int CANDIDATES_SHOWN = 20;
    private static final int PROPOSAL_BYTES_SHOWN = 256;
    private static final int VISITS_MAX = 200_000;

    /** Only the leader knows the time left. Without its answer the leases are shown by id. */
    private static final long LEADER_MILLIS = 1000;

    private static final long UNKNOWN = -1;

    private final Inspection member;
    private final Workers workers;

    LeaseRoutes(Inspection member, Workers workers) {
        this.member = member;
        this.workers = workers;
    }

    void leases(Exchange exchange) {
        long skip = exchange.number("skip");
        Bytes search = exchange.bytes("search");
        CompletableFuture<Optional<Response>> order = search.isEmpty()
                ? askLeader(reply -> member.leasesByExpiry(skip, LEASES_SHOWN, reply))
                : CompletableFuture.completedFuture(Optional.empty());
        var unused = order.thenAccept(page -> browse(exchange, leases -> {
            LeaseBrowser.Found found = leases.search(search, VISITS_MAX);
            List<Long> ids = page.map(response -> ((Response.LeaseLeases) response).ids())
                    .orElseGet(() ->
                            found.ids().stream().skip(skip).limit(LEASES_SHOWN).toList());
            answer(exchange, search, found, ids, page.isPresent());
        }));
    }

    /** As the member itself: the caller is root, and checking it against every leased key would read them all. */
    private void browse(Exchange exchange, Consumer<LeaseBrowser> read) {
        member.browse(
                Credentials.SELF,
                KeyRange.prefixed(Bytes.EMPTY),
                exchange.then(done -> {}),
                keys -> workers.brief(exchange, () -> read.accept(keys.leases())));
    }

    private record TimeLeft(long id, long seconds) {}

    private void answer(
            Exchange exchange, Bytes search, LeaseBrowser.Found found, List<Long> ids, boolean isLeadersPage) {
        List<CompletableFuture<TimeLeft>> asked =
                ids.stream().map(this::timeLeft).toList();
        CompletableFuture<Void> answered = CompletableFuture.allOf(asked.toArray(CompletableFuture<?>[]::new));
        var unused = answered.thenRun(() -> browse(exchange, leases -> {
            List<TimeLeft> times =
                    new ArrayList<>(asked.stream().map(CompletableFuture::join).toList());
            boolean areKnown = times.stream().allMatch(time -> time.seconds() != UNKNOWN);
            boolean isOrdered = isLeadersPage || areKnown && found.ids().size() <= LEASES_SHOWN;
            if (isOrdered && areKnown) {
                times.sort(Comparator.comparingLong(TimeLeft::seconds));
            }
            exchange.answer(json(leases, search, found, times).put("ordered", isOrdered));
        }));
    }

    private CompletableFuture<TimeLeft> timeLeft(long id) {
        return askLeader(reply -> member.member().as(Credentials.SELF).timeToLive(id, false, reply))
                .thenApply(answer -> answer.map(response -> ((Response.LeaseTimeToLive) response).ttlSeconds()))
                .thenApply(seconds ->
                        new TimeLeft(id, seconds.map(left -> Math.max(0, left)).orElse(UNKNOWN)));
    }

    private CompletableFuture<Optional<Response>> askLeader(Consumer<Reply<Outcome>> call) {
        if (member.member().status().leaderId() == 0) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        CompletableFuture<Optional<Response>> answer = new CompletableFuture<>();
        call.accept(outcome -> answer.complete(
                outcome instanceof Outcome.Done done ? Optional.of(done.response()) : Optional.empty()));
        return answer.completeOnTimeout(Optional.empty(), LEADER_MILLIS, TimeUnit.MILLISECONDS);
    }

    private static ObjectNode json(LeaseBrowser leases, Bytes search, LeaseBrowser.Found found, List<TimeLeft> times) {
        ObjectNode json = Json.object()
                .put("total", found.ids().size())
                .put("totalQueues", found.queues().size())
                .put("partial", found.isPartial());
        ArrayNode rows = json.putArray("leases");
        times.forEach(time -> addLease(rows, leases, search, time));
        ArrayNode queues = json.putArray("queues");
        List<Bytes> names = found.queues().stream().limit(QUEUES_SHOWN).toList();
        names.forEach(name -> addQueue(queues, leases, name, VISITS_MAX / names.size()));
        return json;
    }

    private static void addLease(ArrayNode rows, LeaseBrowser leases, Bytes search, TimeLeft time) {
        Lease lease = leases.lease(time.id());
        if (lease == null) {
            return;
        }
        ArrayNode keys = rows.addObject()
                .put("id", Long.toHexString(lease.id()))
                .put("granted", lease.ttlSeconds())
                .put("left", time.seconds() == UNKNOWN ? null : Long.valueOf(time.seconds()))
                .put("count", leases.keys(lease.id()).size())
                .putArray("keys");
        leases.keys(lease.id(), search, KEYS_SHOWN, VISITS_MAX).forEach(key -> keys.add(Json.key(key)));
    }

    /** A count of 0 means that there are too many candidates to tell the holder. */
    private static void addQueue(ArrayNode rows, LeaseBrowser leases, Bytes name, int visitsMax) {
        List<KeyVersion> candidates = leases.candidates(name, visitsMax);
        if (candidates == null) {
            rows.addObject().put("name", Json.key(name)).put("count", 0).putArray("seats");
        } else if (!candidates.isEmpty()) {
            ArrayNode shown = rows.addObject()
                    .put("name", Json.key(name))
                    .put("count", candidates.size())
                    .put("proposal", Json.bytes(leases.proposal(candidates.get(0)), PROPOSAL_BYTES_SHOWN))
                    .putArray("seats");
            candidates.stream()
                    .limit(CANDIDATES_SHOWN)
                    .forEach(each ->
                            shown.addObject().put("key", Json.key(each.key())).put("since", each.createRevision()));
        }
    }
}
