package dev.akkad.bench;

import dev.akkad.machine.wire.pb.etcdserverpb.LeaseGrantRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseGrantResponse;
import dev.akkad.tools.client.Connection;
import dev.akkad.tools.client.OneCall;
import dev.akkad.tools.client.Rpcs.LeaseCalls;
import dev.akkad.tools.load.Lane;
import dev.akkad.tools.load.LoadClient;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/** Keep-alives: each client has a lease of its own, and the clients of a connection share one stream. */
public final class LeaseLoad implements Workload {
    private static final int TTL_SECONDS = 60;
    private static final long TIMEOUT_SECONDS = 30;

    private final int clients;
    private final Queue<Long> leases = new ArrayDeque<>();
    private final Map<Connection, KeepAliveStream> streams = new HashMap<>();

    public LeaseLoad(int clients) {
        this.clients = clients;
    }

    @Override
    public String name() {
        return "lease";
    }

    @Override
    public String unit() {
        return "keep-alives";
    }

    @Override
    public void prepare(List<Connection> connections, List<Lane> lanes) throws BenchException, InterruptedException {
        LeaseGrantRequest grant =
                LeaseGrantRequest.newBuilder().setTTL(TTL_SECONDS).build();
        List<CompletableFuture<LeaseGrantResponse>> answers = new ArrayList<>();
        for (int i = 0; i < clients; i++) {
            answers.add(OneCall.make(connections.get(i % connections.size()), LeaseCalls.GRANT, grant));
        }
        for (CompletableFuture<LeaseGrantResponse> answer : answers) {
            leases.add(Futures.await(answer, TIMEOUT_SECONDS, "grant a lease").getID());
        }
    }

    @Override
    public LoadClient client(int number, Connection connection, Lane lane) {
        return streams.computeIfAbsent(connection, key -> new KeepAliveStream(key, lane))
                .client(leases.remove());
    }
}
