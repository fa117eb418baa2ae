package dev.akkad.machine.wire;

import dev.akkad.base.Bytes;
import dev.akkad.base.Checks;
import dev.akkad.machine.auth.Amounts;
import dev.akkad.machine.auth.User;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.Capacity;
import dev.akkad.machine.tenant.TenantUsage;
import dev.akkad.machine.wire.pb.tenantpb.TenantAmounts;
import dev.akkad.machine.wire.pb.tenantpb.TenantChange;
import dev.akkad.machine.wire.pb.tenantpb.TenantList;
import java.util.regex.Pattern;

/** Converts the messages of the Tenants service. A change is the same message in a call and in a log entry. */
public final class TenantMessages {
    /** Of {@code InternalRaftRequest}. etcd's schema has no such field, so it is written as an unknown one. */
    static final int ENTRY_FIELD = 20_001;

    /** A name is also that of a certificate, a folder and a label, and needs no quoting in a command. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");

    private static final int PREFIX_BYTES_MAX = 1024;

    // With these bounds, the limits of all tenants add up without an overflow.
    private static final long BYTES_MAX = 1L << 48;
    private static final long COUNT_MAX = 1L << 36;

    private TenantMessages() {}

    static TenantChange of(AuthRequest.TenantChange change) {
        TenantChange.Builder message = TenantChange.newBuilder().setName(change.name());
        return (switch (change) {
                    case AuthRequest.TenantAdd add ->
                        message.setPrefix(ByteStrings.of(add.prefix()))
                                .setLimits(of(add.limits()))
                                .setWantsUser(add.wantsUser())
                                .setCapacity(of(add.capacity()));
                    case AuthRequest.TenantUpdate update ->
                        message.setKind(TenantChange.Kind.UPDATE)
                                .setLimits(of(update.limits()))
                                .setCapacity(of(update.capacity()));
                    case AuthRequest.TenantRemove _ -> message.setKind(TenantChange.Kind.REMOVE);
                })
                .build();
    }

    private static TenantChange.Capacity of(Capacity capacity) {
        return TenantChange.Capacity.newBuilder()
                .setStoreBytes(capacity.storeBytes())
                .setHeapBytes(capacity.heapBytes())
                .setIsCompacted(capacity.isCompacted())
                .build();
    }

    static AuthRequest.TenantChange ofEntry(TenantChange change) {
        TenantChange.Capacity logged = change.getCapacity();
        return of(change, new Capacity(logged.getStoreBytes(), logged.getHeapBytes(), logged.getIsCompacted()));
    }

    /** @throws IllegalArgumentException if a member could not apply the change */
    public static AuthRequest.TenantChange of(TenantChange change, Capacity capacity) {
        String name = change.getName();
        Checks.require(
                NAME.matcher(name).matches() && !name.equals(User.ROOT),
                "a tenant's name has up to 63 letters, digits, dots, hyphens and underscores, begins with a letter or a"
                        + " digit, and is not root");
        return switch (change.getKind()) {
            case ADD ->
                new AuthRequest.TenantAdd(name, prefix(change), limits(change, 0), change.getWantsUser(), capacity);
            case UPDATE -> new AuthRequest.TenantUpdate(name, limits(change, Amounts.UNCHANGED), capacity);
            case REMOVE -> new AuthRequest.TenantRemove(name);
            case UNRECOGNIZED -> throw new IllegalArgumentException("the kind of change is unknown");
        };
    }

    private static Bytes prefix(TenantChange change) {
        int length = change.getPrefix().size();
        Checks.require(length > 0 && length <= PREFIX_BYTES_MAX, "a prefix has 1 to %d bytes", PREFIX_BYTES_MAX);
        return Bytes.wrap(change.getPrefix().toByteArray());
    }

    private static Amounts limits(TenantChange change, long min) {
        TenantAmounts limits = change.getLimits();
        return new Amounts(
                limit("bytes", limits.getBytes(), min, BYTES_MAX),
                limit("keys", limits.getKeys(), min, COUNT_MAX),
                limit("leases", limits.getLeases(), min, COUNT_MAX));
    }

    private static long limit(String what, long limit, long min, long max) {
        boolean isValid = limit == Amounts.UNLIMITED || (limit >= min && limit <= max);
        Checks.require(isValid, "%s: %d (expected: 0 to %d, or none)", what, limit, max);
        return limit;
    }

    private static TenantAmounts of(Amounts amounts) {
        return TenantAmounts.newBuilder()
                .setBytes(amounts.bytes())
                .setKeys(amounts.keys())
                .setLeases(amounts.leases())
                .build();
    }

    public static TenantList.Row of(TenantUsage usage) {
        return TenantList.Row.newBuilder()
                .setName(usage.tenant().name())
                .setPrefix(ByteStrings.of(usage.tenant().prefix()))
                .setLimits(of(usage.tenant().limits()))
                .setUsed(of(usage.used()))
                .setHistoryBytes(usage.historyBytes())
                .setHasUser(usage.tenant().hasUser())
                .addAllWarnings(usage.warnings())
                .build();
    }
}
