package dev.akkad.sim.engine.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.akkad.machine.wire.pb.etcdserverpb.Compare;
import dev.akkad.machine.wire.pb.etcdserverpb.PutRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.PutResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.ResponseHeader;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchCreateRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse;
import dev.akkad.machine.wire.pb.mvccpb.Event;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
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

    /** @param floor a revision that another answer has shown before this call */
    private boolean passes(String method, Message request, Message.Builder response, long floor) {
        if (floor > 1) {
            check.ofCall("etcdserverpb.KV/Range")
                    .answered(
                            RangeRequest.newBuilder()
                                    .setKey(ByteString.copyFromUtf8("absent"))
                                    .build(),
                            RangeResponse.newBuilder().setHeader(header(floor)).build());
        }
        violations.clear();
        check.ofCall("etcdserverpb." + method).answered(request, response.build());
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
    void aWriteIsAtItsRevisionAndAfterWhatWasShown() {
        assertThat(puts("a", 2, 1)).isTrue();
        assertThat(puts("a", 2, 1)).as("twice").isFalse();
        assertThat(puts("c", 3, 1)).as("another value").isFalse();
        assertThat(puts("b", 3, 3)).as("shown before it was asked for").isFalse();
    }

    @Test
    void aTransactionTakesTheBranchOfItsCondition() {
        TxnRequest txn = TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(KEY)
                        .setTarget(Compare.CompareTarget.MOD)
                        .setModRevision(2))
                .build();

        assertThat(passes(
                        "KV/Txn",
                        txn,
                        TxnResponse.newBuilder().setHeader(header(2)).setSucceeded(true),
                        0))
                .isTrue();
        assertThat(passes(
                        "KV/Txn",
                        txn,
                        TxnResponse.newBuilder().setHeader(header(3)).setSucceeded(true),
                        0))
                .isFalse();
        assertThat(passes("KV/Txn", txn, TxnResponse.newBuilder().setHeader(header(3)), 0))
                .isTrue();
    }

    private boolean delivers(long... revisions) {
        WatchRequest watch = WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY).setStartRevision(1))
                .build();
        WatchResponse.Builder response = WatchResponse.newBuilder().setCreated(true);
        LongStream.of(revisions)
                .forEach(revision -> response.addEvents(Event.newBuilder().setKv(at(revision))));
        return passes("Watch/Watch", watch, response, 0);
    }

    @Test
    void aWatchDeliversEachChangeOnceAndInOrder() {
        assertThat(delivers(2, 3)).isTrue();
        assertThat(delivers(3)).as("a gap").isFalse();
        assertThat(delivers(2, 2, 3)).as("twice").isFalse();
        assertThat(delivers(3, 2)).as("backwards").isFalse();
    }

    @Test
    void anUnansweredWriteIsFoundUnlessAnAnswerAccountsForIt() {
        assertThat(check.unclaimedAfter(1, put("b"))).isEqualTo(3);
        assertThat(check.unclaimedAfter(3, put("b"))).isZero();
        assertThat(puts("b", 3, 0)).isTrue();
        assertThat(check.unclaimedAfter(1, put("b"))).isZero();
    }

    @Test
    void aTransactionThatChangesNothingHadNothingToDelete() {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        txn.addSuccessBuilder().getRequestDeleteRangeBuilder().setKey(KEY);
        TxnResponse.Builder done = TxnResponse.newBuilder().setSucceeded(true);
        done.addResponsesBuilder().getResponseDeleteRangeBuilder();

        assertThat(passes("KV/Txn", txn.build(), done.setHeader(header(1)), 0)).isTrue();
        assertThat(passes("KV/Txn", txn.build(), done.setHeader(header(2)), 0)).isFalse();
    }

    @Test
    void aPutThatIgnoresItsValueKeepsTheOldOne() {
        assertThat(check.unclaimedAfter(
                        2, put("").toBuilder().setIgnoreValue(true).build()))
                .isZero();
        AnswerCheck ofKept = withThirdRevision(
                at(2).toBuilder().setModRevision(3).setVersion(2).build());
        assertThat(ofKept.unclaimedAfter(
                        2, put("").toBuilder().setIgnoreValue(true).build()))
                .isEqualTo(3);
    }

    @Test
    void aDeleteSeesWhatItsTransactionHasChanged() {
        ByteString other = ByteString.copyFrom(new byte[] {(byte) 0xff});
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        txn.addSuccessBuilder().setRequestPut(put("v").toBuilder().setKey(other));
        txn.addSuccessBuilder().getRequestDeleteRangeBuilder().setKey(KEY);
        txn.addSuccessBuilder()
                .getRequestDeleteRangeBuilder()
                .setKey(KEY)
                .setRangeEnd(ByteString.copyFrom(new byte[1]));
        KeyValue written = KeyValue.newBuilder()
                .setKey(other)
                .setValue(ByteString.copyFromUtf8("v"))
                .setVersion(1)
                .build();
        KeyValue deleted = KeyValue.newBuilder().setKey(KEY).build();
        KeyValue otherDeleted = KeyValue.newBuilder().setKey(other).build();

        assertThat(withThirdRevision(written, deleted, otherDeleted).unclaimedAfter(2, txn.build()))
                .isEqualTo(3);
        assertThat(withThirdRevision(written, deleted).unclaimedAfter(2, txn.build()))
                .isZero();
    }

    private AnswerCheck withThirdRevision(KeyValue... changes) {
        return new AnswerCheck(() -> 3, revision -> revision == 2 ? List.of(at(2)) : List.of(changes), violations::add);
    }
}
