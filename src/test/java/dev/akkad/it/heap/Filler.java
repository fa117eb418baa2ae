package dev.akkad.it.heap;

import com.google.protobuf.ByteString;
import dev.akkad.machine.request.EtcdError;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.TxnRequest;
import java.util.BitSet;
import java.util.List;

/** Writes data of one shape until a write is refused for lack of heap. */
final class Filler {
    private final Shape shape;
    private final ByteString value;
    private final BitSet live = new BitSet();
    private final int step;
    private int round;
    private long leases;

    Filler(Shape shape) {
        this.shape = shape;
        this.value = ByteString.copyFrom(new byte[shape.valueBytes()]);
        this.step = Math.min(shape.churn() == Shape.Churn.HOT_KEYS ? 200 : 1000, shape.keysIn(300_000));
    }

    /** @param clients take turns, one for each member */
    void fill(List<HeapClient> clients) {
        while (HeapClient.passes(EtcdError.NO_SPACE, () -> write(clients.get(round % clients.size())))) {
            round++;
        }
    }

    long liveKeys() {
        return live.cardinality();
    }

    /** Their ids are from 1 to this. */
    long leases() {
        return leases;
    }

    private void write(HeapClient client) {
        int first = step
                * switch (shape.churn()) {
                    case NONE -> round;
                    case OVERWRITES -> round % 2 == 0 ? round / 2 : round / 4;
                    case HOT_KEYS -> 0;
                    case RECREATIONS -> round / 5;
                };
        long needed = leaseOf(first + step - 1);
        client.forLeases(
                leases + 1,
                needed + 1,
                (stub, id) -> stub.leaseGrant(
                        LeaseGrantRequest.newBuilder().setID(id).setTTL(3600).build()));
        leases = Math.max(leases, needed);

        boolean deletes = shape.churn() == Shape.Churn.RECREATIONS && live.get(first);
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (int number = first; number < first + step; number++) {
            if (deletes) {
                txn.addSuccessBuilder().getRequestDeleteRangeBuilder().setKey(shape.key(number));
            } else {
                txn.addSuccessBuilder()
                        .getRequestPutBuilder()
                        .setKey(shape.key(number))
                        .setValue(value)
                        .setLease(leaseOf(number));
            }
        }
        client.kv().txn(txn.build());
        live.set(first, first + step, !deletes);
    }

    private long leaseOf(int key) {
        return shape.keysPerLease() == 0 ? 0 : 1 + key / shape.keysPerLease();
    }
}
