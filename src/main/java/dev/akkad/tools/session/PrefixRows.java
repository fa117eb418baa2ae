package dev.akkad.tools.session;

import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.pb.tenantpb.PrefixesRequest;
import dev.akkad.machine.wire.pb.tenantpb.PrefixesResponse;
import dev.akkad.tools.client.Client;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.TenantCalls;
import java.util.List;

/** Asks a member which prefixes take the room. Only it knows the size of their history. */
public final class PrefixRows {
    private static final int ROWS_MAX = 1000;

    private PrefixRows() {}

    public static PrefixesRequest.Builder request(String separator, int depth) {
        return PrefixesRequest.newBuilder()
                .setSeparator(Arguments.bytes(separator))
                .setDepth(depth)
                .setLimit(ROWS_MAX);
    }

    /** Lists the largest first. It is empty for etcd, which cannot tell. */
    public static List<PrefixesResponse.Row> of(Client client, PrefixesRequest.Builder request, Deadline deadline)
            throws RpcException, InterruptedException {
        try {
            return client.call(TenantCalls.PREFIXES, request.build(), deadline).getRowsList();
        } catch (RpcException e) {
            if (e.code() != GrpcCode.UNIMPLEMENTED) {
                throw e;
            }
            return List.of();
        }
    }
}
