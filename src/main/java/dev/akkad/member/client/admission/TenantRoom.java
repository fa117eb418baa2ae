package dev.akkad.member.client.admission;

import dev.akkad.base.LogThrottle;
import dev.akkad.base.heap.Budget;
import dev.akkad.base.heap.HeapPool;
import dev.akkad.machine.Machine;
import dev.akkad.machine.auth.Amounts;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.tenant.TenantTallies;
import dev.akkad.machine.tenant.TenantUsage;
import dev.akkad.member.runtime.settings.QueueLimits;
import dev.akkad.member.runtime.time.Clock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps each tenant within its limits. A write is refused only if it does not fit beside what the tenant uses. Members
 * do not know of each other's writes in flight, so each has only a small share of the limit and of the quota for
 * them. A write that fits, but not into that share, waits until earlier ones are applied. Thread-safe.
 */
public final class TenantRoom {
    private static final Logger LOG = LoggerFactory.getLogger(TenantRoom.class);
    private static final long REFUSAL_KEPT_MILLIS = TimeUnit.MINUTES.toMillis(5);

    /** What the other members have in flight, and so may add beyond a limit, is at most this fraction of it. */
    private static final int UNSEEN_SHARE = 16;

    /** One tenant's waiting writes take at most this fraction of the places and bytes that all requests share. */
    private static final int BACKLOG_SHARE = 8;

    /** Sends an empty entry through the log. Once it is applied here, so is what this member has proposed before. */
    interface Barrier {
        void pass(Runnable onApplied, Runnable onFailed);
    }

    private record Refusal(Amounts growth, long atMillis) {}

    /** One tenant's writes on this member. It exists while some wait or are in flight. */
    private static final class Gate {
        final SequencedSet<Write> waiting = new LinkedHashSet<>();
        long waitingBytes;
        Amounts inFlight = Amounts.ZERO;
        int writes;
    }

    /** A write that grows some tenants. Its fields are guarded by the room. */
    static final class Write {
        private final Request request;
        private final int entryBytes;
        private final Runnable propose;
        private final Consumer<EtcdError> refuse;
        private Map<String, Amounts> growth;
        private State state = State.NEW;

        Write(
                Request request,
                int entryBytes,
                Map<String, Amounts> growth,
                Runnable propose,
                Consumer<EtcdError> refuse) {
            this.request = request;
            this.entryBytes = entryBytes;
            this.growth = growth;
            this.propose = propose;
            this.refuse = refuse;
        }
    }

    private enum State {
        NEW,
        WAITING,
        IN_FLIGHT,
        ENDED
    }

    private final Supplier<@Nullable Machine> machines;
    private final Barrier barrier;
    private final QueueLimits limits;
    private final HeapPool heap;
    private final Clock clock;
    private final LogThrottle lines = LogThrottle.perMinute(6);
    private final Map<String, Refusal> refusals = new ConcurrentHashMap<>();

    // Guarded by this.
    private final Map<String, Gate> gates = new HashMap<>();
    private int waitingWrites;

    /** What writes may still add that have timed out. It counts as one write in flight until a barrier has passed. */
    private Map<String, Amounts> undecided = new HashMap<>();

    TenantRoom(Supplier<@Nullable Machine> machines, Barrier barrier, QueueLimits limits, HeapPool heap, Clock clock) {
        this.heap = heap;
        this.machines = machines;
        this.barrier = barrier;
        this.limits = limits;
        this.clock = clock;
    }

    /** Returns the name of a tenant that has no room for its part of this growth, or null. */
    static @Nullable String exceeded(Machine machine, Map<String, Amounts> growth) {
        for (Map.Entry<String, Amounts> part : growth.entrySet()) {
            TenantUsage usage = machine.tenants().usage(part.getKey());
            if (usage != null && !usage.hasRoomFor(part.getValue())) {
                return part.getKey();
            }
        }
        return null;
    }

    /** Notes the refusal for the verdict and in the log, because etcd's error cannot name the tenant. */
    EtcdError refusal(String tenant, Map<String, Amounts> growth) {
        long now = clock.monotonicMillis();
        refusals.put(tenant, new Refusal(Objects.requireNonNull(growth.get(tenant)), now));
        if (lines.admits(now)) {
            refusals.values().removeIf(old -> now - old.atMillis() > REFUSAL_KEPT_MILLIS);
            LOG.warn("refused a write of the tenant {}, which is at a limit; akkadctl tenant list says more", tenant);
        }
        return EtcdError.NO_SPACE;
    }

    EtcdError refusalAtQuota(Set<String> tenants) {
        if (lines.admits("quota", clock.monotonicMillis())) {
            LOG.warn(
                    "refused a write of the tenants {}, because the store is in the last sixteenth of its quota",
                    tenants);
        }
        return EtcdError.NO_SPACE;
    }

    public TenantUsage withLastRefusal(TenantUsage usage) {
        Refusal last = refusals.get(usage.tenant().name());
        boolean isRecent = last != null && clock.monotonicMillis() - last.atMillis() <= REFUSAL_KEPT_MILLIS;
        return last != null && isRecent ? usage.afterRefusal(last.growth()) : usage;
    }

    /** Proposes or refuses the write, now or later. {@link #end} must follow. */
    void begin(Write write) {
        List<Runnable> next = new ArrayList<>(1);
        synchronized (this) {
            if (!undecided.isEmpty()) {
                next.add(barrierForUndecided());
            }
            if (write.state == State.NEW) {
                decideOrQueue(write, next);
            }
        }
        next.forEach(Runnable::run);
    }

    private void decideOrQueue(Write write, List<Runnable> next) {
        Runnable step = decide(write);
        if (step != null) {
            next.add(step);
        } else if (isBacklogFull(write)) {
            next.add(() -> write.refuse.accept(EtcdError.TOO_MANY_REQUESTS));
        } else {
            queue(write);
        }
    }

    /** @param mayStillCommit is false if the write was never proposed, or its effect is in the tenant's usage */
    void end(Write write, boolean mayStillCommit) {
        List<Runnable> next = new ArrayList<>(0);
        synchronized (this) {
            if (write.state == State.IN_FLIGHT) {
                land(write.growth, mayStillCommit);
            }
            leave(write);
            advance(write.growth, next);
            if (undecidedHoldUpOthers()) {
                next.add(barrierForUndecided());
            }
        }
        next.forEach(Runnable::run);
    }

    private boolean undecidedHoldUpOthers() {
        for (String tenant : undecided.keySet()) {
            if (!gate(tenant).waiting.isEmpty()) {
                return true;
            }
        }
        return false;
    }

    private Runnable barrierForUndecided() {
        Map<String, Amounts> before = undecided;
        undecided = new HashMap<>();
        return () -> barrier.pass(() -> settle(before, false), () -> settle(before, true));
    }

    private void settle(Map<String, Amounts> growth, boolean mayStillCommit) {
        List<Runnable> next = new ArrayList<>(0);
        synchronized (this) {
            land(growth, mayStillCommit);
            advance(growth, next);
        }
        next.forEach(Runnable::run);
    }

    private void land(Map<String, Amounts> growth, boolean mayStillCommit) {
        growth.forEach((tenant, amounts) -> {
            Gate gate = gate(tenant);
            if (!mayStillCommit || undecided.containsKey(tenant)) {
                gate.writes--;
            }
            if (mayStillCommit) {
                undecided.merge(tenant, amounts, Amounts::plus);
            } else {
                gate.inFlight = gate.inFlight.plus(amounts.times(-1));
            }
            closeIfIdle(tenant, gate);
        });
    }

    private boolean isBacklogFull(Write write) {
        for (String tenant : write.growth.keySet()) {
            Gate gate = gates.get(tenant);
            if (gate != null && !gate.waiting.isEmpty() && isFull(gate)) {
                return true;
            }
        }
        return false;
    }

    private boolean isFull(Gate gate) {
        long sharedBytes = Math.min(limits.proposalBytes(), heap.limitBytes(Budget.WRITES));
        return gate.waiting.size() > limits.requests() / BACKLOG_SHARE
                || gate.waitingBytes > sharedBytes / BACKLOG_SHARE;
    }

    /** A write takes its place at all its tenants at once, so that their queues agree on who is the oldest. */
    private void queue(Write write) {
        write.state = State.WAITING;
        waitingWrites++;
        for (String tenant : write.growth.keySet()) {
            Gate gate = gate(tenant);
            gate.waiting.add(write);
            gate.waitingBytes += write.entryBytes;
        }
    }

    private void leave(Write write) {
        if (write.state == State.WAITING) {
            unqueue(write);
        }
        write.state = State.ENDED;
    }

    private void unqueue(Write write) {
        waitingWrites--;
        for (String tenant : write.growth.keySet()) {
            Gate gate = gate(tenant);
            gate.waiting.remove(write);
            gate.waitingBytes -= write.entryBytes;
            closeIfIdle(tenant, gate);
        }
    }

    private Gate gate(String tenant) {
        return gates.computeIfAbsent(tenant, _ -> new Gate());
    }

    private void closeIfIdle(String tenant, Gate gate) {
        if (gate.writes == 0 && gate.waiting.isEmpty()) {
            gates.remove(tenant);
        }
    }

    /** Decides the writes whose turn has come. It adds to {@code next} what to do once the lock is released. */
    private void advance(Map<String, Amounts> changed, List<Runnable> next) {
        if (waitingWrites == 0) {
            return;
        }
        Queue<String> moved = new ArrayDeque<>(changed.keySet());
        for (String tenant = moved.poll(); tenant != null; tenant = moved.poll()) {
            Gate gate = gates.get(tenant);
            if (gate != null && !gate.waiting.isEmpty()) {
                Write first = gate.waiting.getFirst();
                Set<String> queues = first.growth.keySet();
                Runnable step = decide(first);
                if (step != null) {
                    next.add(step);
                    moved.addAll(queues);
                }
            }
        }
    }

    /** Returns null if the write must wait. */
    private @Nullable Runnable decide(Write write) {
        Machine machine = Objects.requireNonNull(machines.get());
        try {
            return hasItsTurn(machine, write) ? admitOrRefuse(machine, write) : null;
        } catch (IllegalStateException e) {
            if (!machine.isReleased()) {
                throw e;
            }
            leave(write);
            return () -> write.refuse.accept(EtcdError.TIMEOUT); // A snapshot is replacing the machine.
        }
    }

    private Runnable admitOrRefuse(Machine machine, Write write) {
        leave(write);
        if (machine.quota().leavesNoMargin(write.request)) {
            return () -> write.refuse.accept(refusalAtQuota(write.growth.keySet()));
        }
        if (TenantTallies.keepsValue(write.request) || exceeded(machine, write.growth) != null) {
            write.growth = machine.tenants().growth(write.request); // The estimate is from before it waited.
            String full = exceeded(machine, write.growth);
            if (full != null) {
                return () -> write.refuse.accept(refusal(full, write.growth));
            }
        }
        write.state = State.IN_FLIGHT;
        write.growth.forEach((tenant, amounts) -> {
            Gate gate = gate(tenant);
            gate.inFlight = gate.inFlight.plus(amounts);
            gate.writes++;
        });
        return write.propose;
    }

    /** A put that keeps a value waits for all earlier writes, because they decide how large that value is. */
    private boolean hasItsTurn(Machine machine, Write write) {
        for (Map.Entry<String, Amounts> part : write.growth.entrySet()) {
            Gate gate = gates.get(part.getKey());
            if (gate == null) {
                continue;
            }
            boolean isFirst = gate.waiting.isEmpty() || gate.waiting.getFirst() == write;
            boolean mayJoin =
                    gate.writes == 0 || (!TenantTallies.keepsValue(write.request) && fitsShare(machine, gate, part));
            if (!isFirst || !mayJoin) {
                return false;
            }
        }
        return true;
    }

    private static boolean fitsShare(Machine machine, Gate gate, Map.Entry<String, Amounts> part) {
        TenantUsage usage = machine.tenants().usage(part.getKey());
        if (usage == null) {
            return true;
        }
        Amounts limits = usage.tenant().limits();
        int others = Math.max(0, machine.members().size() - 1);
        return gate.inFlight.bytes() + part.getValue().bytes()
                        <= machine.quota().marginBytes() / (others + 1)
                && part.getValue().fitsBeside(usage.used().plus(gate.inFlight), limits)
                && part.getValue().fitsBeside(gate.inFlight.times(UNSEEN_SHARE * others), limits);
    }
}
