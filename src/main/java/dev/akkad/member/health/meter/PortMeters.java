package dev.akkad.member.health.meter;

import dev.akkad.base.tls.Validity;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Figures of the client and peer ports, which the host binds. Thread-safe. */
public final class PortMeters {
    /**
     * Totals of client calls.
     *
     * @param failed ended with an error other than the client's own cancellation
     * @param timed requests that do not wait by design, as locks and streams do
     * @param nanos the sum of their durations
     * @param latencies how many of them took how long
     */
    public record Calls(long ended, long failed, long timed, long nanos, Latencies latencies) {}

    public enum Port {
        CLIENT,
        PEER;

        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final Map<Port, Supplier<Optional<Validity>>> certificates = new ConcurrentHashMap<>();
    private final Map<Guard, BooleanSupplier> guards = new ConcurrentHashMap<>();
    private volatile @Nullable Supplier<Calls> calls;

    public void bindCalls(Supplier<Calls> totals) {
        calls = totals;
    }

    public Calls calls() {
        Supplier<Calls> totals = calls;
        return totals == null ? new Calls(0, 0, 0, 0, Latencies.of(Latencies.distribution())) : totals.get();
    }

    public void bindCertificate(Port port, Supplier<Optional<Validity>> validity) {
        certificates.put(port, validity);
    }

    /** Of the port's certificate that must be renewed first; empty without TLS. */
    public Optional<Validity> certificate(Port port) {
        Supplier<Optional<Validity>> validity = certificates.get(port);
        return validity == null ? Optional.empty() : validity.get();
    }

    public void bindGuard(Guard guard, BooleanSupplier hasFailed) {
        guards.put(guard, hasFailed);
    }

    /** A {@link Guard#bit} for each. */
    public long failedGuards() {
        return guards.entrySet().stream()
                .filter(guard -> guard.getValue().getAsBoolean())
                .mapToLong(guard -> guard.getKey().bit())
                .sum();
    }
}
