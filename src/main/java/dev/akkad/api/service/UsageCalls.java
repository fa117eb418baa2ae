package dev.akkad.api.service;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import dev.akkad.api.call.GrpcCall;
import dev.akkad.base.Bytes;
import dev.akkad.machine.browse.LeaseBrowser;
import dev.akkad.machine.browse.PrefixSizes;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Privilege;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.ByteStrings;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.GrpcError;
import dev.akkad.machine.wire.pb.tenantpb.LeaseOwnersRequest;
import dev.akkad.machine.wire.pb.tenantpb.LeaseOwnersResponse;
import dev.akkad.machine.wire.pb.tenantpb.PrefixesRequest;
import dev.akkad.machine.wire.pb.tenantpb.PrefixesResponse;
import dev.akkad.member.runtime.system.SpareThreads;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@code tenantpb.Usage}, which etcd does not have. Its calls may walk all keys or leases, so they take turns. */
public final class UsageCalls {
    private static final Logger LOG = LoggerFactory.getLogger(UsageCalls.class);
    private static final int DEPTH_MAX = 64;
    private static final int SEPARATOR_BYTES_MAX = 64;
    private static final int ROWS_MAX = 1000;
    private static final int LEASES_MAX = 10_000;
    private static final int WAITING_MAX = 32;
    private static final Executor SCANS = SpareThreads.of("akkad-usage-scan", 1, WAITING_MAX);

    private static final Request.RangeOptions COUNT_ONLY = new Request.RangeOptions(
            0, Request.SortOrder.NONE, Request.SortTarget.KEY, true, true, Request.RevisionFilter.NONE);

    private UsageCalls() {}

    public static void prefixes(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        PrefixesRequest request = PrefixesRequest.parseFrom(message);
        if (request.getSeparator().isEmpty() || request.getSeparator().size() > SEPARATOR_BYTES_MAX) {
            call.fail(new GrpcError(GrpcCode.INVALID_ARGUMENT, "akkad: a separator has 1 to 64 bytes"));
            return;
        }
        PrefixSizes.Query query = new PrefixSizes.Query(
                Bytes.wrap(request.getPrefix().toByteArray()),
                Bytes.wrap(request.getSeparator().toByteArray()),
                (int) Math.min(Integer.toUnsignedLong(request.getDepth()), DEPTH_MAX),
                request.getNested(),
                request.getHistoryOnly(),
                (int) Math.min(Integer.toUnsignedLong(request.getLimit()), ROWS_MAX));
        // Counting the keys first has the call authorized and audited as the read that it is.
        call.member()
                .submit(
                        new Request.Range(KeyRange.prefixed(query.prefix()), 0, true, COUNT_ONLY),
                        call.reply((_, _) -> prefixes(call, query), Response.class));
    }

    private static void prefixes(GrpcCall call, PrefixSizes.Query query) {
        TenantCalls.inspect(
                call, occupancy -> scan(call, () -> rows(occupancy.browser().sizes(query))));
    }

    private static PrefixesResponse rows(List<PrefixSizes.Row> rows) {
        PrefixesResponse.Builder response = PrefixesResponse.newBuilder();
        rows.forEach(row -> response.addRowsBuilder()
                .setName(ByteStrings.of(row.name()))
                .setKeys(row.keys())
                .setLiveBytes(row.liveBytes())
                .setHistoryBytes(row.historyBytes()));
        return response.build();
    }

    public static void leaseOwners(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        LeaseOwnersRequest request = LeaseOwnersRequest.parseFrom(message);
        TenantCalls.whenCurrent(
                call,
                Privilege.ROOT,
                occupancy -> scan(call, () -> owners(occupancy.browser().leases(), request)));
    }

    private static LeaseOwnersResponse owners(LeaseBrowser leases, LeaseOwnersRequest request) {
        LeaseOwnersResponse.Builder response = LeaseOwnersResponse.newBuilder().setTotal(leases.count());
        if (request.hasOwner()) {
            leases.heldBy(request.getOwner(), request.hasFirst() ? request.getFirst() : Long.MIN_VALUE, LEASES_MAX)
                    .forEach(id -> response.addLeasesBuilder()
                            .setId(id)
                            .setKeys(leases.keys(id).size()));
        } else {
            leases.largestOwners(ROWS_MAX)
                    .forEach(owner ->
                            response.addOwnersBuilder().setName(owner.name()).setLeases(owner.leases()));
        }
        return response.build();
    }

    private static void scan(GrpcCall call, Supplier<MessageLite> work) {
        try {
            SCANS.execute(() -> {
                if (!call.isEnded()) {
                    call.loop().inbox().execute(answer(call, work));
                }
            });
        } catch (RejectedExecutionException _) {
            call.refuse(EtcdError.TOO_MANY_REQUESTS);
        }
    }

    private static Runnable answer(GrpcCall call, Supplier<MessageLite> work) {
        try {
            MessageLite response = work.get();
            return () -> call.complete(response);
        } catch (RuntimeException e) { // A snapshot may have replaced the store meanwhile.
            LOG.warn("a scan for the usage failed", e);
            return () -> call.fail(new GrpcError(GrpcCode.UNAVAILABLE, "akkad: the scan failed; see the member's log"));
        }
    }
}
