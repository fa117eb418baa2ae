package dev.akkad.bench;

import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseKeepAliveRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseKeepAliveResponse;
import dev.akkad.tools.client.Connection;
import dev.akkad.tools.client.QueuedExchange;
import dev.akkad.tools.client.Rpcs.LeaseCalls;
import dev.akkad.tools.load.Lane;
import dev.akkad.tools.load.LoadClient;
import io.netty.buffer.ByteBuf;
import io.netty.util.collection.LongObjectHashMap;
import java.util.List;

/** One stream of keep-alives for several leases, each with one keep-alive in flight. */
final class KeepAliveStream extends QueuedExchange {
    private final Lane lane;
    private final LongObjectHashMap<Lease> leases = new LongObjectHashMap<>();

    KeepAliveStream(Connection connection, Lane lane) {
        super(connection, LeaseCalls.KEEP_ALIVE.path(), false, List.of());
        this.lane = lane;
    }

    private final class Lease implements LoadClient {
        private final long id;
        private final byte[] request;
        private long startNanos;
        private boolean waiting;

        private Lease(long id) {
            this.id = id;
            this.request = LeaseKeepAliveRequest.newBuilder().setID(id).build().toByteArray();
        }

        @Override
        public boolean canSend() {
            return leases.containsKey(id) && connection().isOpen();
        }

        @Override
        public void send(long dueNanos) {
            startNanos = dueNanos;
            waiting = true;
            KeepAliveStream.this.send(request);
        }

        private void answered(long ttlSeconds) {
            long nowNanos = System.nanoTime();
            waiting = false;
            boolean alive = ttlSeconds > 0;
            lane.ended(startNanos, nowNanos, alive ? GrpcCode.OK : GrpcCode.NOT_FOUND, alive ? "" : "no such lease");
            lane.next(this, nowNanos);
        }
    }

    LoadClient client(long leaseId) {
        Lease lease = new Lease(leaseId);
        leases.put(leaseId, lease);
        return lease;
    }

    @Override
    protected void message(ByteBuf buffer, int length) {
        LeaseKeepAliveResponse response = Responses.read(buffer, length, LeaseKeepAliveResponse::parseFrom);
        Lease lease = leases.get(response.getID());
        if (lease == null) {
            lane.failed(GrpcCode.UNKNOWN, "a response for an unknown lease");
        } else {
            lease.answered(response.getTTL());
        }
    }

    /** The stream is not reopened: its leases stop. */
    @Override
    protected void ended(GrpcCode status, String text) {
        List<Lease> orphans =
                leases.values().stream().filter(lease -> lease.waiting).toList();
        leases.clear();
        for (Lease orphan : orphans) {
            lane.failed(status, text.isEmpty() ? "a stream of keep-alives has ended" : text);
            lane.next(orphan, System.nanoTime());
        }
    }
}
