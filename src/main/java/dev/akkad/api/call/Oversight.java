package dev.akkad.api.call;

import dev.akkad.api.audit.AuditLog;
import dev.akkad.api.limit.ClientLimits;
import dev.akkad.api.usage.TopClients;
import org.jspecify.annotations.Nullable;

/**
 * What a member knows about its clients, and how it restrains them. Shared by its event loops.
 *
 * @param limits like the next two, null if it is switched off
 */
public record Oversight(
        TopClients top,
        @Nullable ClientLimits limits,
        @Nullable AuditLog audit,
        @Nullable CallTracer tracer) {
    /** Only what is always on. */
    public static Oversight topOnly() {
        return new Oversight(new TopClients(System.nanoTime()), null, null, null);
    }
}
