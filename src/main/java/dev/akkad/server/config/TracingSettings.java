package dev.akkad.server.config;

import dev.akkad.server.flags.FlagValues;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Settings of distributed tracing.
 *
 * @param address of the collector, {@code host:port}
 * @param instanceId empty = none
 * @param ratePerMillion of the calls without a {@code traceparent}
 */
public record TracingSettings(String address, String serviceName, String instanceId, int ratePerMillion) {
    public static final int RATE_MAX = 1_000_000;

    private static final int PORT_MAX = 65_535;
    /** gRPC's default, also without TLS. */
    private static final int DEFAULT_PORT = 443;

    /**
     * Null if tracing is off. Invalid values are only warnings, because releases that ignored these flags started with
     * them.
     */
    static @Nullable TracingSettings read(FlagValues values, List<String> warnings) {
        if (!values.bool("enable-distributed-tracing")) {
            return null;
        }
        String target = values.text("distributed-tracing-address");
        String address = address(target);
        if (address == null) {
            warnings.add("--distributed-tracing-address=" + target + " (expected: host:port): tracing is off");
            return null;
        }
        long given = values.number("distributed-tracing-sampling-rate");
        int rate = (int) Math.max(0, Math.min(given, RATE_MAX));
        if (rate != given) {
            warnings.add("--distributed-tracing-sampling-rate=" + given + " (expected: 0.." + RATE_MAX + "): using "
                    + rate + " instead");
        }
        return new TracingSettings(
                address,
                values.text("distributed-tracing-service-name"),
                values.text("distributed-tracing-instance-id"),
                rate);
    }

    /** The TCP address of a gRPC target or an http URL; null if it has none. */
    private static @Nullable String address(String target) {
        Matcher parts = Pattern.compile(
                        "(?:dns:///|passthrough:///|http://)?(?=[^/])([\\w.-]*|\\[[\\p{XDigit}:.]+])(?::(\\d{1,5}))?/?")
                .matcher(target);
        if (!parts.matches()) {
            return null;
        }
        // Go dials loopback for these, Java the address of the machine's name.
        String host = Set.of("", "0.0.0.0", "[::]").contains(parts.group(1)) ? "localhost" : parts.group(1);
        int port = parts.group(2) == null ? DEFAULT_PORT : Integer.parseInt(parts.group(2));
        return port == 0 || port > PORT_MAX ? null : host + ":" + port;
    }
}
