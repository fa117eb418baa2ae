package dev.akkad.api.service;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.akkad.api.call.GrpcCall;
import dev.akkad.base.ByteCounts;
import dev.akkad.machine.auth.Tenant;
import dev.akkad.machine.request.Capacity;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Privilege;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.tenant.TenantCosts;
import dev.akkad.machine.tenant.TenantUsage;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.GrpcError;
import dev.akkad.machine.wire.TenantMessages;
import dev.akkad.machine.wire.pb.tenantpb.TenantChange;
import dev.akkad.machine.wire.pb.tenantpb.TenantChanged;
import dev.akkad.machine.wire.pb.tenantpb.TenantList;
import dev.akkad.machine.wire.pb.tenantpb.TenantListRequest;
import dev.akkad.member.client.Occupancy;
import java.util.List;
import java.util.function.Consumer;

/** {@code tenantpb.Tenants}, which etcd does not have. */
public final class TenantCalls {
    private TenantCalls() {}

    public static void change(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        TenantChange asked = TenantChange.parseFrom(message);
        whenCurrent(call, Privilege.ROOT, occupancy -> {
            Request change;
            try {
                change = TenantMessages.of(
                        asked,
                        asked.getForce() ? Capacity.ANY : occupancy.capacity().get());
            } catch (IllegalArgumentException e) {
                call.fail(new GrpcError(GrpcCode.INVALID_ARGUMENT, "akkad: " + e.getMessage()));
                return;
            }
            call.member()
                    .submit(
                            change,
                            call.reply((_, _) -> call.complete(TenantChanged.getDefaultInstance()), Response.class));
        });
    }

    public static void list(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        String name = TenantListRequest.parseFrom(message).getName();
        whenCurrent(call, Privilege.USER, occupancy -> {
            List<TenantUsage> seen = occupancy.tenants();
            call.complete(TenantList.newBuilder()
                    .addAllTenants(seen.stream()
                            .filter(usage ->
                                    name.isEmpty() || usage.tenant().name().equals(name))
                            .map(TenantMessages::of)
                            .toList())
                    .setClaims(
                            occupancy.isRoot()
                                    ? claims(seen, occupancy.capacity().get())
                                    : "")
                    .setPreventsDowngrade(occupancy.preventsDowngrade())
                    .build());
        });
    }

    private static String claims(List<TenantUsage> all, Capacity capacity) {
        List<Tenant> tenants = all.stream().map(TenantUsage::tenant).toList();
        return "The limits claim %s of the store, which has %s for tenants, and %s of the heap, which has %s."
                .formatted(
                        ByteCounts.text(TenantCosts.claimedStoreBytes(tenants)),
                        capacity.storeBytes() == Long.MAX_VALUE ? "no quota" : ByteCounts.text(capacity.storeBytes()),
                        ByteCounts.text(TenantCosts.claimedHeapBytes(tenants)),
                        ByteCounts.text(capacity.heapBytes()));
    }

    /** Goes on once this member has applied all that was acknowledged before, if the caller has the privilege. */
    static void whenCurrent(GrpcCall call, Privilege privilege, Consumer<Occupancy> then) {
        Runnable authorize =
                () -> call.member().authorize(privilege, call.reply((_, _) -> inspect(call, then), Response.class));
        call.member().linearize(call.reply((_, _) -> authorize.run(), Response.class));
    }

    static void inspect(GrpcCall call, Consumer<Occupancy> then) {
        call.loop()
                .member()
                .diagnosis()
                .occupancy(call.record().user())
                .ifPresentOrElse(then, () -> call.refuse(EtcdError.TIMEOUT));
    }
}
