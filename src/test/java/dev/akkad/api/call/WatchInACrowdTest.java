package dev.akkad.api.call;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.akkad.api.FakeMember;
import dev.akkad.api.ManualLoop;
import dev.akkad.api.Services;
import dev.akkad.api.metrics.Metrics;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.wire.GrpcErrors;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchCreateRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchRequest;
import dev.akkad.member.client.WatchStream;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** One watch stream that is opened while a crowd connects. */
final class WatchInACrowdTest {
    private final FakeMember member = new FakeMember();
    private final ManualLoop thread = new ManualLoop();
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final AdmissionTest.TestTransport transport = new AdmissionTest.TestTransport(channel);
    private final GrpcCall call;

    WatchInACrowdTest() {
        ApiSettings settings = ApiSettings.on(new ListenAddress("127.0.0.1", 0));
        Metrics metrics = new Metrics(settings.version());
        Loop loop = new Loop(thread, member, settings, metrics, AnswerLoss.NONE, Oversight.topOnly());
        GrpcMethod watch = Objects.requireNonNull(Services.table(metrics).find("/etcdserverpb.Watch/Watch"));
        thread.isCrowded = true;
        call = new GrpcCall(loop, watch, transport);
        call.start();
    }

    @AfterEach
    void close() {
        call.onClosed();
        channel.finishAndReleaseAll();
        member.close();
    }

    private void create(String key, long startRevision) {
        WatchCreateRequest.Builder create = WatchCreateRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setStartRevision(startRevision);
        call.onMessage(
                WatchRequest.newBuilder().setCreateRequest(create).build().toByteArray());
    }

    /** The start revisions of the watches that have reached the member. */
    private List<Long> started() {
        return member.watches.stream()
                .flatMap(session -> session.creates.stream())
                .map(WatchStream.Create::startRevision)
                .toList();
    }

    private void passTheLongestDelay() {
        thread.pass(DelayedWatches.STREAM_NANOS_MAX);
        thread.turn();
    }

    @Test
    void aWatchThatResumesWaitsAndKeepsItsRevision() {
        create("k", 7);
        assertThat(member.watches).isEmpty();

        passTheLongestDelay();

        assertThat(started()).containsExactly(7L);
    }

    @Test
    void aWatchFromNowOnStartsAtOnceBehindThoseBeforeIt() {
        create("k", 7);
        create("k", 0);

        assertThat(started()).containsExactly(7L, 0L);
    }

    @Test
    void aWatchOfALongKeyDoesNotWaitOutsideItsBudget() {
        create("k".repeat(100_000), 7);

        assertThat(started()).containsExactly(7L);
    }

    @Test
    void aHalfCloseKeepsTheWatch() {
        create("k", 7);
        call.onRequestEnd();

        assertThat(started()).containsExactly(7L);
        assertThat(call.isEnded()).isFalse();
    }

    @Test
    void aClientThatLeavesMeanwhileLeavesNoSession() {
        create("k", 7);
        call.onClosed();

        passTheLongestDelay();

        assertThat(member.watches).isEmpty();
    }

    @Test
    void aTokenThatExpiresMeanwhileEndsTheStreamSoThatItsClientLogsInAgain() {
        create("k", 7);
        member.permitsWatches = false;

        passTheLongestDelay();

        assertThat(started()).isEmpty();
        assertThat(transport.error()).isEqualTo(GrpcErrors.of(EtcdError.WATCH_INTERRUPTED));
    }

    @Test
    void aWatchThatWillBeRefusedDoesNotWait() {
        member.permitsWatches = false;

        create("k", 7);

        assertThat(started()).containsExactly(7L);
        assertThat(call.isEnded()).isFalse();
    }
}
