package dev.akkad.api.call;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.akkad.api.FakeMember;
import dev.akkad.api.Services;
import dev.akkad.api.metrics.Metrics;
import dev.akkad.base.Bytes;
import dev.akkad.base.heap.Budget;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.base.heap.Reservation;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.GrpcError;
import dev.akkad.machine.wire.Origin;
import dev.akkad.machine.wire.pb.etcdserverpb.Compare;
import dev.akkad.machine.wire.pb.etcdserverpb.DeleteRangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseKeepAliveRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.PutRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RequestOp;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import dev.akkad.member.client.Reply;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Calls and connections on a heap of 64 MiB, with a clock that the test moves. */
final class AdmissionTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("k");
    private static final PutRequest PUT = PutRequest.newBuilder().setKey(KEY).build();
    private static final RangeRequest GET =
            RangeRequest.newBuilder().setKey(KEY).build();
    private static final DeleteRangeRequest DELETE =
            DeleteRangeRequest.newBuilder().setKey(KEY).build();

    private final FakeMember member = new FakeMember(new HeapPlan(64 << 20));
    private final ClientConnections connections = new ClientConnections(member.heap());
    private final List<EmbeddedChannel> channels = new ArrayList<>();
    private final EmbeddedChannel channel = connect();
    private final ApiSettings settings = ApiSettings.on(new ListenAddress("127.0.0.1", 0));
    private final Metrics metrics = new Metrics(settings.version());
    private final MethodTable methods = Services.table(metrics);
    private final Loop loop = new Loop(new TestLoop(), member, settings, metrics, AnswerLoss.NONE, Oversight.topOnly());

    AdmissionTest() {
        member.silent = true;
        member.keepsRenewals = true;
    }

    @AfterEach
    void close() {
        channels.forEach(EmbeddedChannel::finishAndReleaseAll);
        member.close();
        assertThat(Budget.ALL).allMatch(budget -> member.heap().heldBytes(budget) == 0);
    }

    @Test
    void whileCallsAreRefusedWithTheirCodesLocksAreStillReleased() {
        TestTransport put = fillWithPuts(channel);

        assertThat(put.error).isEqualTo(new GrpcError(GrpcCode.UNKNOWN, "etcdserver: too many requests"));
        assertThat(call(channel, "KV/Range", GET).error)
                .isEqualTo(new GrpcError(GrpcCode.UNAVAILABLE, "etcdserver: too many requests; try again"));
        assertThat(call(channel, "KV/Txn", txn(RequestOp.newBuilder().setRequestPut(PUT))).error)
                .isEqualTo(put.error);
        assertThat(List.of(
                        call(channel, "KV/DeleteRange", DELETE),
                        call(channel, "KV/Txn", txn(RequestOp.newBuilder().setRequestDeleteRange(DELETE))),
                        open(channel, "Lease/LeaseKeepAlive")))
                .allMatch(admitted -> admitted.error == null);
    }

    @Test
    void anOpenKeepAliveStreamRenewsHoweverFullThePoolIs() {
        TestTransport session = open(channel, "Lease/LeaseKeepAlive");
        while (open(channel, "Lease/LeaseKeepAlive").error == null) {
            assertThat(session.error).isNull();
        }

        for (int id = 1; id <= 20; id++) {
            Objects.requireNonNull(session.receiver)
                    .onMessage(
                            LeaseKeepAliveRequest.newBuilder().setID(id).build().toByteArray());
        }

        assertThat(session.error).isNull();
        assertThat(member.keepAlives).hasPositiveValue();
    }

    @Test
    void noWriteThatMayBeInTheLogIsEndedForAnotherClient() {
        fillWithPuts(channel);

        EmbeddedChannel other = connect();
        assertThat(call(other, "KV/Put", PUT).error).isNull();
        fillWithPuts(other);
        pass(60);

        assertThat(member.heap().reclaims(Budget.CALLS)).isZero();
    }

    @Test
    void callsWhoseRequestsNeverArriveGiveWayEvenToTheirOwnConnection() {
        TestTransport oldest = open(channel, "KV/Put");
        while (open(channel, "KV/Put").error == null) {
            assertThat(oldest.error).isNull();
        }

        pass(Reservation.STALL_SECONDS + 1);

        assertThat(call(channel, "KV/Put", PUT).error).isNull();
        assertThat(member.heap().reclaims(Budget.CALLS)).isPositive();
    }

    @Test
    void aCallIsCountedWhileItsAnswerWaitsForTheEventLoop() {
        List<Reply<Outcome>> replies = new ArrayList<>();
        member.first = (request, reply) -> replies.add(reply);
        TestTransport get = call(channel, "KV/Range", GET);
        long whileItWaits = member.heap().heldBytes(Budget.CALLS);

        replies.get(0).complete(new Outcome.Refused(EtcdError.TOO_MANY_REQUESTS));

        assertThat(get.error).isNull();
        assertThat(member.heap().heldBytes(Budget.CALLS)).isPositive().isEqualTo(whileItWaits);
        channel.runPendingTasks();
        assertThat(get.error).isNotNull();
        assertThat(member.heap().heldBytes(Budget.CALLS)).isZero();
    }

    @Test
    void aReadWhoseClientHasGivenUpStaysPaidForWhileItWaits() {
        List<Reservation> kept = new ArrayList<>();
        member.first = (request, reply) ->
                kept.add(Objects.requireNonNull(reply.reservation()).keep());
        RangeRequest longKey =
                GET.toBuilder().setKey(ByteString.copyFrom(new byte[100_000])).build();
        byte[] message = txn(RequestOp.newBuilder().setRequestRange(longKey)).toByteArray();
        Transport.Receiver call = Objects.requireNonNull(open(channel, "KV/Txn").receiver);

        assertThat(call.hasRoomFor(message.length)).isTrue();
        call.onMessage(message);
        call.onRequestEnd();
        call.onClosed();

        assertThat(member.heap().heldBytes(Budget.ARRIVING)).isEqualTo(message.length);

        kept.get(0).letGo();

        assertThat(member.heap().heldBytes(Budget.ARRIVING)).isZero();
    }

    @Test
    void aDownloadIsDroppedOnlyAfterItHasMadeNoProgressForLong() {
        KeyValue large = new KeyValue(Bytes.utf8("k"), 2, 2, 1, Bytes.wrap(new byte[1 << 20]), 0);
        member.first = (request, reply) -> {
            reply.complete(FakeMember.done(new Response.Range(2, List.of(large), false, 1)));
            return true;
        };
        TestTransport download = call(channel, "KV/Range", GET);
        for (int i = 0; i < 3; i++) {
            download.bytesRead++;
            pass(Reservation.DOWNLOAD_PATIENCE_SECONDS);
        }
        assertThat(download.isDropped).isFalse();
        assertThat(member.heap().heldBytes(Budget.RESPONSES)).isPositive();

        pass(1);

        assertThat(download.isDropped).isTrue();
        assertThat(download.error).isNotNull();
        assertThat(member.heap().heldBytes(Budget.RESPONSES)).isZero();
    }

    @Test
    void anIdleConnectionMakesRoomForANewOneAndABusyOneStays() {
        open(channel, "Lease/LeaseKeepAlive");
        EmbeddedChannel idle = connect();
        while (connect().isOpen()) {
            assertThat(channels).hasSizeLessThan(10_000);
        }

        pass(Reservation.STALL_SECONDS + 1);

        assertThat(connect().isOpen()).isTrue();
        idle.runPendingTasks();
        channel.runPendingTasks();
        assertThat(idle.isOpen()).isFalse();
        assertThat(channel.isOpen()).isTrue();
    }

    private static TxnRequest txn(RequestOp.Builder operation) {
        return TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder().setKey(KEY))
                .addSuccess(operation)
                .build();
    }

    /** Returns the one that is refused. */
    private TestTransport fillWithPuts(EmbeddedChannel on) {
        while (true) {
            TestTransport put = call(on, "KV/Put", PUT);
            if (put.error != null) {
                return put;
            }
        }
    }

    private EmbeddedChannel connect() {
        EmbeddedChannel opened = new EmbeddedChannel();
        opened.freezeTime();
        channels.add(opened);
        if (connections.admit(opened)) {
            Objects.requireNonNull(ClientConnection.of(opened)).onRegistered();
        } else {
            var unused = opened.close();
        }
        return opened;
    }

    private void pass(int seconds) {
        for (int second = 0; second < seconds; second++) {
            channels.forEach(each -> {
                each.advanceTimeBy(1, TimeUnit.SECONDS);
                each.runPendingTasks();
            });
            channel.runPendingTasks();
        }
    }

    private TestTransport open(EmbeddedChannel on, String method) {
        TestTransport transport = new TestTransport(on);
        new GrpcCall(loop, Objects.requireNonNull(methods.find("/etcdserverpb." + method)), transport).start();
        return transport;
    }

    private TestTransport call(EmbeddedChannel on, String method, MessageLite request) {
        TestTransport transport = open(on, method);
        Transport.Receiver call = Objects.requireNonNull(transport.receiver);
        call.onMessage(request.toByteArray());
        call.onRequestEnd();
        channel.runPendingTasks();
        return transport;
    }

    /** A client that reads only errors. */
    static final class TestTransport implements Transport {
        private final EmbeddedChannel channel;
        private @Nullable Receiver receiver;
        private @Nullable GrpcError error;
        private boolean hasUnread;
        private long bytesRead;
        private boolean isDropped;

        TestTransport(EmbeddedChannel channel) {
            this.channel = channel;
        }

        @Nullable
        GrpcError error() {
            return error;
        }

        @Override
        public @Nullable ClientConnection connection() {
            return ClientConnection.of(channel);
        }

        @Override
        public int headBytes() {
            return 600;
        }

        @Override
        public long progress(boolean awaitsRequest) {
            return hasUnread || awaitsRequest ? bytesRead : Reservation.Owner.NOT_WAITING;
        }

        @Override
        public void drop() {
            isDropped = true;
        }

        @Override
        public void fail(GrpcError status) {
            error = status;
            Objects.requireNonNull(receiver).onClosed();
        }

        @Override
        public void answer(GrpcCall call, Origin origin, Response.Range range) {
            hasUnread = true;
        }

        @Override
        public void answer(MessageLite message) {
            hasUnread = true;
        }

        @Override
        public boolean isWritable() {
            return !hasUnread;
        }

        @Override
        public void receiver(Receiver first) {
            receiver = first;
        }

        @Override
        public @Nullable String header(CharSequence name) {
            return null;
        }

        @Override
        public @Nullable String peerCommonName() {
            return null;
        }

        @Override
        public void pause() {}

        @Override
        public void resume() {}

        @Override
        public void onRoom(Runnable task) {}

        @Override
        public void send(MessageLite message) {}

        @Override
        public void send(Piece piece) {}

        @Override
        public void end() {}
    }

    /** Runs on the first channel's loop, and has no timers. */
    private final class TestLoop implements EventLoop {
        @Override
        public void execute(Runnable task) {
            channel.eventLoop().execute(task);
        }

        @Override
        public void afterReading(Runnable task) {
            execute(task);
        }

        @Override
        public void offload(Runnable task) {
            execute(task);
        }

        @Override
        public long after(long millis, Runnable task) {
            throw new UnsupportedOperationException("these calls have no deadline");
        }

        @Override
        public boolean cancel(long timer) {
            return false;
        }

        @Override
        public long nanos() {
            return 0;
        }
    }
}
