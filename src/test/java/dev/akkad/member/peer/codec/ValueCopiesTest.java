package dev.akkad.member.peer.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.akkad.Allocations;
import dev.akkad.base.Bytes;
import dev.akkad.machine.MemoryStore;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.Keyspace;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.wire.EntryCodec;
import dev.akkad.machine.wire.Requests;
import dev.akkad.machine.wire.pb.etcdserverpb.PutRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RequestOp;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import dev.akkad.raft.Entry;
import dev.akkad.raft.Message;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How often each stage between the client port and the store copies a value. */
final class ValueCopiesTest {
    private static final Bytes KEY = Bytes.utf8("key");

    private final Bytes value = randomBytes(60_000);
    private final PutRequest put = PutRequest.newBuilder()
            .setKey(ByteString.copyFrom(KEY.toByteArray()))
            .setValue(ByteString.copyFrom(value.toByteArray()))
            .setLease(7)
            .build();

    @ParameterizedTest
    @ValueSource(strings = {"", "root"})
    void aPutIsCopiedOnlyIntoItsEntry(String user) {
        byte[] message = put.toByteArray();

        Request request = copying(0, () -> Requests.put(message));

        assertThat(((Request.Put) request).value()).isEqualTo(value);
        assertThat(replicated(user.isEmpty() ? Principal.NOBODY : new Principal(user, 1), request))
                .isEqualTo(request);
    }

    @Test
    void aTransactionIsCopiedOnlyIntoItsEntry() {
        byte[] message = TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestPut(put))
                .build()
                .toByteArray();

        Request.Txn txn = copying(0, () -> Requests.of(Requests.txn(message)));

        assertThat(txn.success()).containsExactly(new Request.Put(KEY, value, 7, false, false, false));
        assertThat(replicated(Principal.NOBODY, txn)).isEqualTo(txn);
    }

    /** The request as a follower applies it. */
    private Request replicated(Principal principal, Request request) {
        Bytes data = copying(1, () -> EntryCodec.encode(1, principal, request));
        List<Entry> entries = List.of(new Entry(1, 1, Entry.Kind.COMMAND, data));
        var sent = new PeerMessage.RaftBatch(List.of(new Message.AppendRequest(1, 1, 2, 0, 0, 0, entries)), 0);
        Bytes payload = copying(0, () -> PeerCodec.encodeBatch(sent)).joined();
        var received = (PeerMessage.RaftBatch) copying(0, () -> PeerCodec.decode(payload));
        Entry entry =
                ((Message.AppendRequest) received.messages().get(0)).entries().get(0);
        assertThat(EntryCodec.requestId(entry.data())).isEqualTo(1);
        return copying(0, () -> EntryCodec.decode(entry.data())).request();
    }

    @Test
    void storeEventAndReaderShareOneCopyThatRetainsNoBatch() {
        Keyspace keyspace = Keyspace.open(new MemoryStore(), Keyspace.Compacted.NEVER, (key, lease) -> {});
        Bytes inBatch = randomBytes(1 << 20).slice(9, 9 + value.length());

        KeyValue published = copying(1, () -> {
            keyspace.put(KEY, inBatch, -7);
            return keyspace.end().get(0).kv();
        });
        KeyValue read = copying(0, () -> keyspace.get(KEY, keyspace.revision()));

        assertThat(published).isEqualTo(read).extracting(KeyValue::value).isEqualTo(inBatch);
        assertThat(published.value().unsafeBacking()).isSameAs(read.value().unsafeBacking());
    }

    private <T> T copying(int copies, Callable<T> stage) {
        AtomicReference<T> result = new AtomicReference<>();
        long allocated = Allocations.of(() -> {
            try {
                result.set(stage.call());
            } catch (Exception e) {
                throw new AssertionError(e);
            }
        });
        assertThat(allocated / value.length()).as("copies").isEqualTo(copies);
        return result.get();
    }

    private static Bytes randomBytes(int length) {
        byte[] array = new byte[length];
        new Random(1).nextBytes(array);
        return Bytes.wrap(array);
    }
}
