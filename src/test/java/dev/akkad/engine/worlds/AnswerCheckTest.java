package dev.akkad.engine.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.akkad.wire.pb.etcdserverpb.PutRequest;
import dev.akkad.wire.pb.etcdserverpb.PutResponse;
import dev.akkad.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.wire.pb.etcdserverpb.ResponseHeader;
import dev.akkad.wire.pb.etcdserverpb.WatchRequest;
import dev.akkad.wire.pb.etcdserverpb.WatchResponse;
import dev.akkad.wire.pb.mvccpb.Event;
import dev.akkad.wire.pb.mvccpb.KeyValue;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The history is k = a at revision 2, and k = b at revision 3. */
final class AnswerCheckTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("k");

    private final List<String> violations = new ArrayList<>();
    private final AnswerCheck check = new AnswerCheck(
            () -> 3, revision -> revision == 2 || revision == 3 ? List.of(at(revision)) : List.of(), violations::add);

    private static KeyValue at(long revision) {
        return KeyValue.newBuilder()
                .setKey(KEY)
                .setValue(ByteString.copyFromUtf8(revision == 2 ? "a" : "b"))
                .setCreateRevision(2)
                .setModRevision(revision)
                .setVersion(revision - 1)
                .build();
    }

    private static ResponseHeader.Builder header(long revision) {
        return ResponseHeader.newBuilder().setRevision(revision);
    }

    private static PutRequest put(String value) {
        return PutRequest.newBuilder()
                .setKey(KEY)
                .setValue(ByteString.copyFromUtf8(value))
                .build();
    }

    private boolean passes(String method, Message request, Message.Builder response, long floor) {
        violations.clear();
        check.check("etcdserverpb." + method, request, response.build().toByteArray(), floor);
        return violations.isEmpty();
    }

    private boolean reads(boolean serializable, long revision, List<KeyValue> found, long floor) {
        return passes(
                "KV/Range",
                RangeRequest.newBuilder()
                        .setKey(KEY)
                        .setSerializable(serializable)
                        .build(),
                RangeResponse.newBuilder()
                        .setHeader(header(revision))
                        .addAllKvs(found)
                        .setCount(found.size()),
                floor);
    }

    private boolean puts(String value, long revision, long floor) {
        return passes("KV/Put", put(value), PutResponse.newBuilder().setHeader(header(revision)), floor);
    }

    @Test
    void aReadShowsItsRevisionAndIsStaleOnlyIfSerializable() {
        assertThat(reads(false, 3, List.of(at(3)), 3)).isTrue();
        assertThat(reads(true, 2, List.of(at(2)), 3)).isTrue();
        assertThat(reads(false, 2, List.of(at(2)), 3)).as("stale").isFalse();
        assertThat(reads(false, 3, List.of(at(2)), 0))
                .as("another revision's value")
                .isFalse();
        assertThat(reads(false, 3, List.of(), 0)).as("lost").isFalse();
        assertThat(reads(false, 4, List.of(at(3)), 0)).as("never committed").isFalse();
    }

    @Test
    void aWriteIsAtItsRevisionWhichIsNobodyElses() {
        assertThat(puts("a", 2, 2)).as("shown before it was asked for").isFalse();
        assertThat(puts("a", 2, 1)).isTrue();
        assertThat(puts("a", 2, 1)).as("twice").isFalse();
        assertThat(puts("c", 3, 1)).as("another value").isFalse();
    }

    @Test
    void anEventIsOfTheHistory() {
        for (KeyValue kv : List.of(at(2), at(2).toBuilder().setModRevision(3).build())) {
            WatchResponse.Builder event =
                    WatchResponse.newBuilder().addEvents(Event.newBuilder().setKv(kv));
            assertThat(passes("Watch/Watch", WatchRequest.getDefaultInstance(), event, 0))
                    .isEqualTo(kv.equals(at(2)));
        }
    }

    @Test
    void anUnansweredWriteIsFoundUnlessAnAnswerAccountsForIt() {
        assertThat(check.unclaimedAfter(1, put("b"))).isEqualTo(3);
        assertThat(check.unclaimedAfter(3, put("b"))).isZero();
        assertThat(puts("b", 3, 0)).isTrue();
        assertThat(check.unclaimedAfter(1, put("b"))).isZero();
    }
}
