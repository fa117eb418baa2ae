package dev.akkad.differ;

import static dev.akkad.differ.ServerPair.ask;
import static dev.akkad.differ.ServerPair.given;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.akkad.base.SizeLimits;
import dev.akkad.machine.wire.pb.etcdserverpb.DeleteRangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.PutRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.PutResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.RequestOp;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/** Requests at the limits of depth, count, size and memory, which random generation would seldom reach. */
final class ExtremeLoads {
    static final int REQUEST_BYTES_MAX = 1536 * 1024;
    static final int MESSAGE_BYTES_MAX = 2048 * 1024;
    /** More than what a log entry adds to its request. */
    static final int HEADER_BYTES = 100;

    private static final int OPS_MAX = 128;
    private static final int CLIENTS = 200;
    private static final int MEGABYTE = 1_000_000;
    private static final ByteString PREFIX = ByteString.copyFromUtf8("load/");
    private static final ByteString PREFIX_END = ByteString.copyFromUtf8("load0");
    private static final Answer TOO_MANY_OPS =
            new Answer.Refused(Status.Code.INVALID_ARGUMENT, "etcdserver: too many operations in txn request");
    private static final Answer DONE_WITHOUT_ANSWER = new Answer.Refused(
            Status.Code.RESOURCE_EXHAUSTED,
            "akkad: the request was applied, but its response exceeds available memory");

    private final ServerPair pair;
    /** Random, so that the store cannot compress it. */
    private final ByteString noise;

    ExtremeLoads(ServerPair pair, long seed) {
        this.pair = pair;
        byte[] bytes = new byte[MESSAGE_BYTES_MAX];
        new Random(seed).nextBytes(bytes);
        noise = ByteString.copyFrom(bytes);
    }

    /** The deepest, the widest and the largest request are accepted, and the next beyond each is refused. */
    void atTheLimits() {
        TxnRequest.Builder deep = txn(put(0, 1));
        TxnRequest.Builder wide = txn(put(0, 1));
        for (int i = 1; i <= OPS_MAX; i++) {
            if (i == OPS_MAX) {
                pair.done("KV/Txn", deep);
                pair.done("KV/Txn", wide);
            }
            deep = TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestTxn(deep));
            wide.addSuccess(RequestOp.newBuilder().setRequestPut(put(i, 1)));
        }
        assertThat(pair.both(RawCall.of("KV/Txn", deep))).isEqualTo(TOO_MANY_OPS);
        assertThat(pair.both(RawCall.of("KV/Txn", wide))).isEqualTo(TOO_MANY_OPS);
        int largest = REQUEST_BYTES_MAX - HEADER_BYTES;
        pair.done("KV/Put", put(0, largest));
        pair.done("KV/Put", PutRequest.newBuilder().setKey(PREFIX.concat(noise.substring(0, largest))));
        for (int size : List.of(REQUEST_BYTES_MAX, MESSAGE_BYTES_MAX)) {
            assertThat(pair.both(RawCall.of("KV/Put", put(0, size)))).isInstanceOf(Answer.Refused.class);
        }
        pair.done("KV/DeleteRange", deleteAll().setPrevKv(true));
    }

    /** Puts one key and reads 8 MB 127 times. etcd gets the put alone: it would build an answer of a gigabyte. */
    void writeThatReadsMuch() {
        // Longer values would be shared, and the answer would fit.
        int values = 8 * MEGABYTE / SizeLimits.COPIED_VALUE_BYTES_MAX;
        for (int i = 0; i < values; i++) {
            pair.done("KV/Put", put(i, SizeLimits.COPIED_VALUE_BYTES_MAX - HEADER_BYTES));
        }
        TxnRequest.Builder txn = txn(put(values, 1));
        given(ask(pair.etcd(), RawCall.of("KV/Txn", txn)));
        while (txn.getSuccessCount() < OPS_MAX) {
            txn.addSuccess(RequestOp.newBuilder().setRequestRange(readAll()));
        }
        assertThat(ask(pair.akkad(), RawCall.of("KV/Txn", txn))).isEqualTo(DONE_WITHOUT_ANSWER);
        pair.done("KV/DeleteRange", deleteAll().setPrevKv(true));
    }

    /** 200 clients put 1 MB each at once. etcd then gets the puts in the order in which akkad applied them. */
    void manyLargePuts() {
        Map<ByteString, Long> acknowledged = putAtOnce();
        // A put that timed out is applied before this one, or never.
        RawCall last = RawCall.of("KV/Put", put(CLIENTS, MEGABYTE));
        given(ask(pair.akkad(), last));
        RangeRequest.Builder inOrder = readAll().setKeysOnly(true).setSortTarget(RangeRequest.SortTarget.MOD);
        Map<ByteString, Long> applied = new HashMap<>();
        for (KeyValue kv : ((RangeResponse) given(ask(pair.akkad(), RawCall.of("KV/Range", inOrder)))).getKvsList()) {
            int client = Integer.parseInt(kv.getKey().substring(PREFIX.size()).toStringUtf8());
            given(ask(pair.etcd(), RawCall.of("KV/Put", put(client, MEGABYTE))));
            applied.put(kv.getKey(), kv.getModRevision());
        }
        assertThat(applied).containsAllEntriesOf(acknowledged);
    }

    /** The revisions of the puts that were acknowledged; on a slow disk the others time out. */
    private Map<ByteString, Long> putAtOnce() {
        List<ManagedChannel> clients =
                Stream.generate(pair.akkad()::connect).limit(CLIENTS).toList();
        try {
            List<Future<Message>> answers = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                answers.add(RawCall.of("KV/Put", put(i, MEGABYTE)).send(clients.get(i)));
            }
            Map<ByteString, Long> revisions = new HashMap<>();
            for (int i = 0; i < CLIENTS; i++) {
                Answer answer = pair.akkad().await(answers.get(i));
                if (answer instanceof Answer.Refused refused) {
                    assertThat(refused.text()).startsWith("etcdserver: request timed out");
                } else {
                    revisions.put(
                            key(i), ((PutResponse) given(answer)).getHeader().getRevision());
                }
            }
            return revisions;
        } finally {
            clients.forEach(ManagedChannel::shutdownNow);
        }
    }

    /** {@code del --prefix --prev-kv} of what {@link #manyLargePuts} left. etcd is not asked for the values. */
    void deleteThatReadsMuch() {
        // With these the values exceed the two fifths of the heap that responses may take, even if some puts timed out.
        for (int i = 0;
                pair.done("KV/Range", readAll().setCountOnly(true)) instanceof RangeResponse all
                        && all.getCount() < 220;
                i++) {
            pair.done("KV/Put", put(CLIENTS + 1 + i, MEGABYTE));
        }
        assertThat(ask(pair.akkad(), RawCall.of("KV/DeleteRange", deleteAll().setPrevKv(true))))
                .isEqualTo(DONE_WITHOUT_ANSWER);
        given(ask(pair.etcd(), RawCall.of("KV/DeleteRange", deleteAll())));
    }

    private static ByteString key(int number) {
        return PREFIX.concat(ByteString.copyFromUtf8(Integer.toString(number)));
    }

    private PutRequest.Builder put(int number, int size) {
        return PutRequest.newBuilder().setKey(key(number)).setValue(noise.substring(number, number + size));
    }

    private static TxnRequest.Builder txn(PutRequest.Builder put) {
        return TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestPut(put));
    }

    private static RangeRequest.Builder readAll() {
        return RangeRequest.newBuilder().setKey(PREFIX).setRangeEnd(PREFIX_END);
    }

    private static DeleteRangeRequest.Builder deleteAll() {
        return DeleteRangeRequest.newBuilder().setKey(PREFIX).setRangeEnd(PREFIX_END);
    }
}
