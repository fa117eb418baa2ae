package dev.akkad.api.limit;

import dev.akkad.member.runtime.settings.QueueLimits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The rules of one member, with their buckets and the open watches. Thread-safe. */
public final class ClientLimits {
    /** The least recently used one is forgotten, and begins again with full buckets. */
    private static final int THROTTLES_MAX = 16_384;

    private final WaitingRoom room;
    private final LimitMeter meter = new LimitMeter();
    private final Map<Scope, Throttle> throttles = new LinkedHashMap<>(16, 0.75f, true);
    /** Kept so that a new rule counts the watches that are open already. */
    private final Map<Demand, Integer> openWatches = new HashMap<>();

    private final Map<Scope, Integer> watchCounts = new HashMap<>();
    private volatile List<LimitRule> rules = List.of();

    /** @param client empty if all share the rule's limits */
    private record Scope(LimitRule rule, String client) {}

    public enum WatchDecision {
        ALLOWED,
        OVER_A_DRY_RUN,
        REFUSED
    }

    public ClientLimits(QueueLimits queues) {
        this.room = new WaitingRoom(queues);
    }

    public WaitingRoom room() {
        return room;
    }

    public LimitMeter meter() {
        return meter;
    }

    public boolean hasRules() {
        return !rules.isEmpty();
    }

    public boolean isInForce(LimitRule rule) {
        return rules.contains(rule);
    }

    /** An unchanged rule keeps its buckets. No open watch is cancelled. */
    public synchronized void setRules(List<LimitRule> changed) {
        rules = List.copyOf(changed);
        Set<LimitRule> kept = Set.copyOf(changed);
        throttles.keySet().removeIf(scope -> !kept.contains(scope.rule()));
        watchCounts.clear();
        openWatches.forEach((watch, count) -> scopes(watch).forEach(scope -> add(watchCounts, scope, count)));
    }

    /** One for each rule that applies, in their order. */
    public List<Throttle.Ticket> tickets(Demand call, long nowNanos) {
        List<Throttle.Ticket> tickets = new ArrayList<>();
        for (Scope scope : scopes(call)) {
            tickets.add(throttle(scope, nowNanos).new Ticket(call));
        }
        return tickets;
    }

    private List<Scope> scopes(Demand demand) {
        List<Scope> scopes = new ArrayList<>();
        for (LimitRule rule : rules) {
            if (rule.appliesTo(demand)) {
                scopes.add(new Scope(rule, rule.client().isEmpty() ? "" : demand.client()));
                if (rule.isFinalFor(demand)) {
                    break;
                }
            }
        }
        return scopes;
    }

    private synchronized Throttle throttle(Scope scope, long nowNanos) {
        Throttle throttle = throttles.computeIfAbsent(scope, absent -> new Throttle(scope.rule(), nowNanos));
        if (throttles.size() > THROTTLES_MAX) {
            throttles.remove(throttles.keySet().iterator().next());
        }
        return throttle;
    }

    /** Unless it is refused, the watch counts until {@link #closeWatch}. */
    public synchronized WatchDecision openWatch(Demand watch, long nowNanos) {
        WatchDecision decision = WatchDecision.ALLOWED;
        for (Scope scope : scopes(watch)) {
            LimitRule rule = scope.rule();
            if (watchCounts.getOrDefault(scope, 0) >= rule.watches()) {
                meter.count(
                        rule,
                        rule.isDryRun() ? LimitMeter.Action.DRY_RUN : LimitMeter.Action.REFUSED,
                        watch.client(),
                        nowNanos);
                if (!rule.isDryRun()) {
                    return WatchDecision.REFUSED;
                }
                decision = WatchDecision.OVER_A_DRY_RUN;
            }
        }
        countWatch(watch, 1);
        return decision;
    }

    public synchronized void closeWatch(Demand watch) {
        countWatch(watch, -1);
    }

    private void countWatch(Demand watch, int change) {
        add(openWatches, watch, change);
        scopes(watch).forEach(scope -> add(watchCounts, scope, change));
    }

    private static <K> void add(Map<K, Integer> counts, K key, int change) {
        if (counts.merge(key, change, Integer::sum) == 0) {
            counts.remove(key);
        }
    }
}
