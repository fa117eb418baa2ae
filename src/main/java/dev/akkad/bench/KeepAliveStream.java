package dev.akkad.bench;

import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseKeepAliveRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseKeepAliveResponse;
import dev.akkad.tools.client.Connection;
import dev.akkad.tools.client.Exchange;
import dev.akkad.tools.client.Rpcs.LeaseCalls;
import dev.akkad.tools.load.Lane;
import dev.akkad.tools.load.LoadClient;
import io.netty.buffer.ByteBuf;
import io.netty.util.collection.LongObjectHashMap;
import java.util.ArrayDeque;
import java.util.List;

/** One stream of keep-alives for several leases, each with one keep-alive in flight. */
final class KeepAliveStream extends Exchange {
    private final Connection connection;
    private final Lane lane;
    private final LongObjectHashMap<Lease> leases = new LongObjectHashMap<>();
    /** Leases whose keep-alive is not written yet, in order. */
    private final ArrayDeque<Lease> unsent = new ArrayDeque<>();

    KeepAliveStream(Connection connection, Lane lane) {
        this.connection = connection;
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
            return leases.containsKey(id) && connection.isOpen();
        }

        @Override
        public void send(long dueNanos) {
            startNanos = dueNanos;
            waiting = true;
            unsent.add(this);
            connection.send(KeepAliveStream.this);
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
    protected String path() {
        return LeaseCalls.KEEP_ALIVE.path();
    }

    @Override
    protected boolean unary() {
        return false;
    }

    @Override
    protected int requestLength() {
        return unsent.element().request.length;
    }

    @Override
    protected void writeRequest(ByteBuf out) {
        out.writeBytes(unsent.remove().request);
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
        unsent.clear();
        for (Lease orphan : orphans) {
            lane.failed(status, text.isEmpty() ? "a stream of keep-alives has ended" : text);
            lane.next(orphan, System.nanoTime());
        }
    }
}
