package dev.akkad.member.client.admission;

import dev.akkad.base.LogThrottle;
import dev.akkad.machine.Machine;
import dev.akkad.machine.auth.Amounts;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.tenant.TenantUsage;
import dev.akkad.member.runtime.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps each tenant within its limits. A write is refused only if it does not fit beside what the tenant uses. Members
 * do not know of each other's writes in flight, so each has only a small share of the limit for them. A write that
 * fits, but not into that share, waits until earlier ones are applied. Thread-safe.
 */
public final class TenantRoom {
    private static final Logger LOG = LoggerFactory.getLogger(TenantRoom.class);
    private static final long REFUSAL_KEPT_MILLIS = TimeUnit.MINUTES.toMillis(5);

    /** What the other members have in flight, and so may add beyond a limit, is at most this fraction of it. */
    private static final int UNSEEN_SHARE = 16;

    private record Refusal(Amounts growth, long atMillis) {}

    /** One tenant's writes on this member. It exists while some are in flight, and their end moves the queue. */
    private static final class Gate {
        final SequencedSet<Write> waiting = new LinkedHashSet<>();
        Amounts inFlight = Amounts.ZERO;
        int writes;
    }

    /** A write that grows some tenants. Its fields are guarded by the room. */
    static final class Write {
        private final Map<String, Amounts> growth;
        private final Runnable propose;
        private final Consumer<EtcdError> refuse;
        private @Nullable Gate queue;
        private boolean isInFlight;
        private boolean hasEnded;

        Write(Map<String, Amounts> growth, Runnable propose, Consumer<EtcdError> refuse) {
            this.growth = growth;
            this.propose = propose;
            this.refuse = refuse;
        }
    }

    private final Supplier<@Nullable Machine> machines;
    private final Clock clock;
    private final LogThrottle lines = LogThrottle.perMinute(6);
    private final Map<String, Refusal> refusals = new ConcurrentHashMap<>();

    // Guarded by this.
    private final Map<String, Gate> gates = new HashMap<>();

    TenantRoom(Supplier<@Nullable Machine> machines, Clock clock) {
        this.machines = machines;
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

    public TenantUsage withLastRefusal(TenantUsage usage) {
        Refusal last = refusals.get(usage.tenant().name());
        boolean isRecent = last != null && clock.monotonicMillis() - last.atMillis() <= REFUSAL_KEPT_MILLIS;
        return last != null && isRecent ? usage.afterRefusal(last.growth()) : usage;
    }

    /** Proposes or refuses the write, now or later. {@link #end} must follow. */
    void begin(Write write) {
        Runnable next;
        synchronized (this) {
            next = write.hasEnded ? null : decide(write, null);
        }
        if (next != null) {
            next.run();
        }
    }

    /** Call when the write is applied, refused or given up. Its effect is in the tenant's usage by then. */
    void end(Write write) {
        List<Runnable> next = new ArrayList<>(0);
        synchronized (this) {
            write.hasEnded = true;
            if (write.queue != null) {
                write.queue.waiting.remove(write);
            }
            if (write.isInFlight) {
                count(write, -1);
                write.growth.keySet().forEach(tenant -> advance(tenant, next));
            }
        }
        next.forEach(Runnable::run);
    }

    private void advance(String tenant, List<Runnable> next) {
        Gate gate = Objects.requireNonNull(gates.get(tenant));
        while (!gate.waiting.isEmpty()) {
            Write first = gate.waiting.getFirst();
            Runnable step = decide(first, gate);
            if (first.queue == gate) {
                break;
            }
            gate.waiting.remove(first);
            if (step != null) {
                next.add(step);
            }
        }
        if (gate.writes == 0) {
            gates.remove(tenant);
        }
    }

    /**
     * Returns what to do once the lock is released, or null if the write now waits.
     *
     * @param turn the gate at which the write is the first
     */
    private @Nullable Runnable decide(Write write, @Nullable Gate turn) {
        write.queue = null;
        Machine machine = machines.get();
        if (machine == null) {
            return () -> write.refuse.accept(EtcdError.TIMEOUT); // A snapshot is replacing it.
        }
        String full = exceeded(machine, write.growth);
        if (full != null) {
            return () -> write.refuse.accept(refusal(full, write.growth));
        }
        for (Map.Entry<String, Amounts> part : write.growth.entrySet()) {
            Gate gate = gates.get(part.getKey());
            boolean isBusy = gate != null && gate.writes > 0;
            if (gate != null && isBusy && !(isNext(gate, turn) && fitsShare(machine, gate, part))) {
                write.queue = gate;
                gate.waiting.add(write);
                return null;
            }
        }
        write.isInFlight = true;
        count(write, 1);
        return write.propose;
    }

    private static boolean isNext(Gate gate, @Nullable Gate turn) {
        return gate == turn || gate.waiting.isEmpty();
    }

    private static boolean fitsShare(Machine machine, Gate gate, Map.Entry<String, Amounts> part) {
        TenantUsage usage = machine.tenants().usage(part.getKey());
        if (usage == null) {
            return true;
        }
        Amounts limits = usage.tenant().limits();
        int others = Math.max(0, machine.members().size() - 1);
        return part.getValue().fitsBeside(usage.used().plus(gate.inFlight), limits)
                && part.getValue().fitsBeside(gate.inFlight.times(UNSEEN_SHARE * others), limits);
    }

    private void count(Write write, int sign) {
        write.growth.forEach((tenant, amounts) -> {
            Gate gate = gates.computeIfAbsent(tenant, _ -> new Gate());
            gate.inFlight = gate.inFlight.plus(amounts.times(sign));
            gate.writes += sign;
        });
    }
}
