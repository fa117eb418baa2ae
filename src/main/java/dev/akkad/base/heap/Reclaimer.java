package dev.akkad.base.heap;

import dev.akkad.base.ByteCounts;
import dev.akkad.base.heap.Reservation.Reason;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Decides who gives way when a budget is at its limit. Thread-safe.
 *
 * <ol>
 *   <li>Reservations whose clients have stalled are reclaimed, the longest stall first. A client that holds far more
 *       than theirs has to wait longer for that.
 *   <li>A client that holds far less than another gets the budget's headroom. Among the connections of one client, the
 *       same holds for a connection.
 *   <li>When that is used up too, the interruptible reservations of that other are reclaimed, down to the limit. It
 *       cannot take the headroom back, so it is not interrupted again until the rest have grown by as much.
 *   <li>Otherwise the request is refused. So a crowd of equal clients does not displace those that came first.
 * </ol>
 */
final class Reclaimer {
    /** A search visits every client and stalled reservation, so each refusal pays for only this many visits. */
    private static final int VISITS_PER_REFUSAL = 64;

    /**
     * Who outweighs a claim. Each kind is paced by itself, so that a flood cannot use up the pace of those it harms.
     */
    private enum Standing {
        NOT_OUTWEIGHED,
        BELOW_OWN_CONNECTION,
        BELOW_OTHER_CLIENT
    }

    private record Search(Budget budget, Standing standing) {}

    final Tally refusals = new Tally();
    final Tally reclaims = new Tally();

    private final HeapPool pool;

    // Guarded by this.
    private final Map<String, Client> clients = new LinkedHashMap<>();

    /** The longest stall first. */
    private final Set<Reservation> stalled = new LinkedHashSet<>();

    /** By budget, the connection that the last search has found. */
    private final Map<Budget, Holder> heaviest = new EnumMap<>(Budget.class);

    /** What is left to pay for the last search of each kind that found nothing. */
    private final Map<Search, Integer> unpaidVisits = new HashMap<>();

    private int holders;

    private long reclaimedBytes;
    private final Map<Standing, Long> reclaimedInSecond = new EnumMap<>(Standing.class);

    Reclaimer(HeapPool pool) {
        this.pool = pool;
    }

    synchronized Holder add(String name, String address) {
        Client client = clients.computeIfAbsent(name, Client::new);
        Holder holder = new Holder(pool, client, address);
        client.holders.add(holder);
        holders++;
        return holder;
    }

    synchronized void remove(Holder holder) {
        if (holder.client.holders.remove(holder)) {
            holders--;
            if (holder.client.holders.isEmpty()) {
                clients.remove(holder.client.name);
            }
        }
    }

    synchronized void onStallChanged(Reservation reservation) {
        if (reservation.isStalled() && !reservation.isClosed()) {
            stalled.add(reservation);
        } else {
            stalled.remove(reservation);
        }
    }

    /** @param asker null = what no connection holds */
    synchronized boolean makeRoom(Budget budget, long bytes, @Nullable Holder asker) {
        Claim claim = new Claim(budget, bytes, asker);
        boolean hasRoom = claim.canEverFit() && (claim.fitsHeadroom() || search(claim));
        if (!hasRoom) {
            refusals.add(budget, 1);
        }
        return hasRoom;
    }

    private boolean search(Claim claim) {
        Search kind = new Search(claim.budget, claim.standing());
        if (unpaidVisits.merge(kind, -VISITS_PER_REFUSAL, Integer::sum) > 0) {
            return false;
        }
        heaviest.compute(claim.budget, (budget, former) -> heaviestFor(claim));
        Standing standing = claim.standing();
        if (reclaimedInSecond.getOrDefault(standing, 0L) < pool.plan().reclaimedBytesPerSecond(pool.dataBytes())) {
            long before = reclaimedBytes;
            reclaimFor(claim);
            reclaimedInSecond.merge(standing, reclaimedBytes - before, Long::sum);
        }
        boolean hasRoom = claim.fits(0) || claim.fitsHeadroom();
        Holder found = heaviest.get(claim.budget);
        int visits = holders + stalled.size() + (found != null && claim.isOutweighed() ? found.reservationCount() : 0);
        unpaidVisits.put(kind, hasRoom ? 0 : visits);
        return hasRoom;
    }

    private void reclaimFor(Claim claim) {
        // As much as the headroom is freed besides, so that the next requests need no search.
        reclaimStalled(claim.rivals, claim::mayTakeFrom, () -> claim.fits(-claim.headroom));
        // A burst of writes passes, so nobody is interrupted for what that has taken.
        long passing = pool.takenByWrites(claim.budget);
        if (claim.isOutweighed() && !claim.fits(claim.headroom + passing)) {
            reclaimHeaviest(
                    claim.rivals,
                    claim::isOutweighedBy,
                    reservation -> reservation.owner().isInterruptible(),
                    () -> claim.fits(passing));
        }
    }

    /** By now other reservations may have stalled, so a search may find more. */
    synchronized void onSecond() {
        unpaidVisits.clear();
        reclaimedInSecond.clear();
    }

    /** The heaviest connection of the heaviest client, or else of the asker's own. */
    private @Nullable Holder heaviestFor(Claim claim) {
        Holder found = heaviestOf(heaviestClient(claim.rivals), claim.rivals);
        return claim.asker == null || (found != null && claim.isOutweighedBy(found))
                ? found
                : heaviestOf(claim.asker.client, claim.rivals);
    }

    /** The last resort. It ends even a download that advances, while {@code downloadsHoldMost}. */
    synchronized void reclaimAny(Set<Budget> budgets, BooleanSupplier downloadsHoldMost, BooleanSupplier isEnough) {
        reclaimStalled(budgets, any -> true, isEnough);
        reclaimHeaviest(
                budgets,
                any -> true,
                reservation -> reservation.owner().isInterruptible()
                        || (reservation.bytes(Budget.SNAPSHOTS) > 0 && downloadsHoldMost.getAsBoolean()),
                isEnough);
    }

    synchronized void reclaimStalled(Set<Budget> budgets, Predicate<Reservation> mayEnd, BooleanSupplier isEnough) {
        for (Reservation reservation : List.copyOf(stalled)) {
            if (isEnough.getAsBoolean()) {
                return;
            }
            if (reservation.bytes(budgets) > 0 && mayEnd.test(reservation)) {
                reclaim(reservation, Reason.STALLED);
            }
        }
    }

    private void reclaimHeaviest(
            Set<Budget> budgets,
            Predicate<Holder> mustGiveWay,
            Predicate<Reservation> mayEnd,
            BooleanSupplier isEnough) {
        for (Client client : heaviestFirst(clients.values(), each -> each.held.of(budgets))) {
            for (Holder holder : heaviestFirst(client.holders, each -> each.held.of(budgets))) {
                if (isEnough.getAsBoolean()) {
                    return;
                }
                for (Reservation reservation :
                        mustGiveWay.test(holder) ? largestFirst(holder, budgets) : List.<Reservation>of()) {
                    boolean isDue = !isEnough.getAsBoolean() && mustGiveWay.test(holder);
                    if (isDue && reservation.bytes(budgets) > 0 && mayEnd.test(reservation)) {
                        reclaim(reservation, Reason.HOLDS_MOST);
                    }
                }
            }
        }
    }

    /**
     * Of equal calls the oldest is first, because a leak has forgotten that one. The connection's own is last.
     */
    private static List<Reservation> largestFirst(Holder holder, Set<Budget> budgets) {
        List<Reservation> oldestFirst = holder.reservations();
        Collections.reverse(oldestFirst);
        return heaviestFirst(oldestFirst, each -> each.bytes(Budget.CONNECTIONS) > 0 ? 0 : each.bytes(budgets));
    }

    private void reclaim(Reservation reservation, Reason reason) {
        Budget largest = reservation.largestBudget();
        long bytes = reservation.bytes(largest);
        if (reservation.closeIfOpen()) {
            reclaimedBytes += bytes;
            reclaims.add(largest, 1);
            reservation.owner().onReclaimed(largest, reason);
        }
    }

    synchronized String describe(Budget budget) {
        Set<Budget> only = EnumSet.of(budget);
        String total = "%s take %s of %s"
                .formatted(
                        budget.text(),
                        ByteCounts.text(pool.heldBytes(budget)),
                        ByteCounts.text(pool.limitBytes(budget)));
        Client client = heaviestClient(only);
        Holder holder = heaviestOf(client, only);
        if (client == null || holder == null || client.held.of(budget) == 0) {
            return total;
        }
        return "%s. The client %s holds the most, %s; its largest connection, %s, holds %s"
                .formatted(
                        total,
                        client.name,
                        ByteCounts.text(client.held.of(budget)),
                        holder.address,
                        ByteCounts.text(holder.held.of(budget)));
    }

    private @Nullable Client heaviestClient(Set<Budget> budgets) {
        return clients.values().stream()
                .max(Comparator.comparingLong(client -> client.held.of(budgets)))
                .orElse(null);
    }

    private static @Nullable Holder heaviestOf(@Nullable Client client, Set<Budget> budgets) {
        return client == null
                ? null
                : client.holders.stream()
                        .max(Comparator.comparingLong(holder -> holder.held.of(budgets)))
                        .orElse(null);
    }

    /** Each is weighed once, because other threads change the weights. Equal ones keep their order. */
    private static <T> List<T> heaviestFirst(Collection<T> all, ToLongFunction<T> weigh) {
        record Weighed<T>(T item, long bytes) {}
        List<Weighed<T>> weighed = new ArrayList<>();
        all.forEach(item -> weighed.add(new Weighed<>(item, weigh.applyAsLong(item))));
        weighed.sort(Comparator.comparingLong(each -> -each.bytes()));
        return weighed.stream().map(Weighed::item).toList();
    }

    /** A request for more than a budget's limit leaves. */
    private final class Claim {
        final Budget budget;
        final long bytes;
        final @Nullable Holder asker;
        final long headroom;
        final Set<Budget> rivals;

        Claim(Budget budget, long bytes, @Nullable Holder asker) {
            this.budget = budget;
            this.bytes = bytes;
            this.asker = asker;
            this.headroom = pool.headroomBytes(budget);
            this.rivals = pool.rivalsOf(budget);
        }

        /** Nothing is reclaimed for a request that is too large even for an empty pool. */
        boolean canEverFit() {
            return bytes <= pool.plan().maximumBytes(budget, pool.dataBytes()) + headroom;
        }

        boolean fits(long beyondLimit) {
            return pool.heldBytes(budget) + bytes <= pool.limitBytes(budget) + beyondLimit;
        }

        /**
         * A new connection gets the headroom too, because nothing tells yet whether it will hold much. One of a leak
         * gets no stream, so it stays idle, and makes room for the next.
         */
        boolean fitsHeadroom() {
            return (asker == null || budget == Budget.CONNECTIONS || isOutweighed()) && fits(headroom);
        }

        boolean isOutweighed() {
            return standing() != Standing.NOT_OUTWEIGHED;
        }

        Standing standing() {
            Holder heavy = heaviest.get(budget);
            if (heavy == null || !isOutweighedBy(heavy)) {
                return Standing.NOT_OUTWEIGHED;
            }
            boolean isOwn = asker != null && asker.client == heavy.client;
            return isOwn ? Standing.BELOW_OWN_CONNECTION : Standing.BELOW_OTHER_CLIENT;
        }

        /** A leak must not grow at the cost of a client that holds little and has only paused. */
        boolean mayTakeFrom(Reservation stalled) {
            if (asker == null || stalled.isStalledForLong()) {
                return true;
            }
            Holder other = stalled.holder;
            return other.client == asker.client
                    ? !isFarMore(asker.held.of(rivals), other.held.of(rivals))
                    : !isFarMore(asker.client.held.of(rivals), other.client.held.of(rivals));
        }

        /** What no connection holds is weighed as if one client held the whole budget. */
        boolean isOutweighedBy(Holder other) {
            if (asker == null) {
                return isFarMore(other.client.held.of(rivals), pool.heldBytes(budget));
            }
            return other.client == asker.client
                    ? isFarMore(other.held.of(rivals), asker.held.of(rivals))
                    : isFarMore(other.client.held.of(rivals), asker.client.held.of(rivals));
        }

        private boolean isFarMore(long theirs, long own) {
            return theirs > 2 * (own + bytes) + headroom;
        }
    }
}
