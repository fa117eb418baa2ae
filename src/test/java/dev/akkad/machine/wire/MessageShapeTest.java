package dev.akkad.machine.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.akkad.Damage;
import dev.akkad.machine.wire.pb.etcdserverpb.Compare;
import dev.akkad.machine.wire.pb.etcdserverpb.PutRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RequestOp;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MessageShapeTest {
    private static final int OPS_MAX = 128;

    private static long weigh(Message message) throws InvalidProtocolBufferException {
        return MessageShape.objectBytes(message.getDescriptorForType(), message.toByteArray(), OPS_MAX);
    }

    private static TxnRequest compares(int count) {
        return TxnRequest.newBuilder()
                .addAllCompare(Collections.nCopies(count, Compare.getDefaultInstance()))
                .build();
    }

    private static TxnRequest around(TxnRequest inner) {
        return TxnRequest.newBuilder()
                .addFailure(RequestOp.newBuilder().setRequestTxn(inner))
                .build();
    }

    @Test
    void eachListOfATransactionIsLimitedAtAnyDepth() throws InvalidProtocolBufferException {
        assertThat(weigh(around(compares(OPS_MAX)))).isGreaterThan(100L * OPS_MAX);
        assertThat(weigh(compares(OPS_MAX + 1))).isEqualTo(MessageShape.TOO_MANY_OPS);
        assertThat(weigh(around(compares(OPS_MAX + 1)))).isEqualTo(MessageShape.TOO_MANY_OPS);
    }

    @Test
    void nestingIsLimited() throws InvalidProtocolBufferException {
        TxnRequest txn = compares(0);
        for (int depth = 0; depth <= Nesting.MESSAGES_MAX; depth += 2) {
            assertThat(weigh(txn)).isNotNegative();
            txn = around(txn);
        }

        assertThat(weigh(txn)).isEqualTo(MessageShape.TOO_MANY_OPS);
    }

    @Test
    void aValueIsOneObjectHoweverLong() throws InvalidProtocolBufferException {
        assertThat(weigh(PutRequest.newBuilder()
                        .setValue(ByteString.copyFrom(new byte[1 << 20]))
                        .build()))
                .isLessThan(100);
    }

    @Test
    void unknownFieldsCountAlsoInAGroup() throws InvalidProtocolBufferException {
        byte[] fields = "x\0".repeat(1000).getBytes(StandardCharsets.US_ASCII);
        byte[] inGroup = ("{" + "x\0".repeat(1000) + "|").getBytes(StandardCharsets.US_ASCII);

        assertThat(MessageShape.objectBytes(PutRequest.getDescriptor(), fields, OPS_MAX))
                .isGreaterThan(100_000);
        assertThat(MessageShape.objectBytes(PutRequest.getDescriptor(), inGroup, OPS_MAX))
                .isGreaterThan(100_000);
    }

    @Test
    void damagedInput() {
        Damage.check(
                List.of(around(compares(2)).toByteArray()),
                input -> MessageShape.objectBytes(TxnRequest.getDescriptor(), input, OPS_MAX),
                InvalidProtocolBufferException.class);
    }

    /** The parser of transactions would read on, and build what follows unpaid. */
    @Test
    void whatCannotBeReadToItsEndIsMalformed() {
        byte[] deepGroups =
                ("{".repeat(101) + "|".repeat(101) + "\n\0".repeat(1000)).getBytes(StandardCharsets.US_ASCII);

        assertThatThrownBy(() -> MessageShape.objectBytes(TxnRequest.getDescriptor(), deepGroups, OPS_MAX))
                .isInstanceOf(InvalidProtocolBufferException.class);
    }
}
