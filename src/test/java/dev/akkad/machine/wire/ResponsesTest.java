package dev.akkad.machine.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.KeyValueCodec;
import dev.akkad.machine.mvcc.StoredKeyValues;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.pb.etcdserverpb.AlarmResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AlarmType;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseLeasesResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseTimeToLiveResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.ResponseHeader;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnResponse;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ResponsesTest {
    private static final Origin ORIGIN = new Origin(-1, 2, 3);
    private static final KeyValue KV = new KeyValue(Bytes.utf8("k"), 2, 3, 4, Bytes.utf8("v"), 5);

    @Test
    void onlyTheTopLevelHeaderNamesTheMember() {
        Response.Txn inner = new Response.Txn(8, false, List.of(new Response.DeleteRange(8, 1, List.of(KV))));
        Response.Txn outer = new Response.Txn(
                8, true, List.of(new Response.Range(7, List.of(KV), true, 9), new Response.Put(8, KV), inner));

        TxnResponse txn = (TxnResponse) Responses.of(ORIGIN, outer);

        ResponseHeader onlyRevision = ResponseHeader.newBuilder().setRevision(7).build();
        assertThat(AnswerSize.of(ORIGIN, outer)).isEqualTo(txn.getSerializedSize());
        assertThat(txn.getHeader()).isEqualTo(ORIGIN.header(8));
        assertThat(txn.getSucceeded()).isTrue();
        assertThat(txn.getResponses(0).getResponseRange().getHeader()).isEqualTo(onlyRevision);
        assertThat(txn.getResponses(0).getResponseRange().getCount()).isEqualTo(9);
        assertThat(txn.getResponses(1).getResponsePut().getPrevKv()).isEqualTo(KeyValues.proto(KV));
        TxnResponse nested = txn.getResponses(2).getResponseTxn();
        assertThat(nested.hasHeader()).isTrue();
        assertThat(nested.getHeader()).isEqualTo(ResponseHeader.getDefaultInstance());
        assertThat(nested.getResponses(0).getResponseDeleteRange().getHeader().getMemberId())
                .isZero();
    }

    @Test
    void leasesAndAlarmsKeepTheirOrderAndNames() {
        var ttl = (LeaseTimeToLiveResponse)
                Responses.of(ORIGIN, new Response.LeaseTimeToLive(4, 7, -1, 0, List.of(Bytes.utf8("a"))));
        var leases = (LeaseLeasesResponse) Responses.of(ORIGIN, new Response.LeaseLeases(4, List.of(9L, 1L)));
        var alarms = (AlarmResponse) Responses.of(
                ORIGIN, new Response.Alarm(4, List.of(new Response.AlarmMember(-8, Request.AlarmType.CORRUPT))));

        assertThat(ttl.getTTL()).isEqualTo(-1);
        assertThat(ttl.getKeys(0).toStringUtf8()).isEqualTo("a");
        assertThat(leases.getLeases(0).getID()).isEqualTo(9);
        assertThat(alarms.getAlarms(0).getAlarm()).isEqualTo(AlarmType.CORRUPT);
        assertThat(alarms.getHeader().getRaftTerm()).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 90, 127, 128, 20_000, 3_000_000})
    void theSizeOfAnAnswerIsKnownWithoutMakingIt(int valueBytes) {
        KeyValue kv = new KeyValue(Bytes.utf8("k"), 2, 3, 4, Bytes.wrap(new byte[valueBytes]), 5);
        Response txn = new Response.Put(8, kv);
        for (int level = 0; level < 20; level++) {
            txn = new Response.Txn(8, level % 2 == 0, List.of(txn, new Response.DeleteRange(8, 300, List.of(KV, kv))));
            assertThat(AnswerSize.of(ORIGIN, txn))
                    .isEqualTo(Responses.of(ORIGIN, txn).getSerializedSize());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 64, 1_000_000})
    void aRangeInPiecesIsTheSameMessage(int bytesMax) {
        List<KeyValue> kvs = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            kvs.add(new KeyValue(Bytes.utf8("key" + i), i, i + 1, i * 1_000L, Bytes.wrap(new byte[i * 7]), -i));
        }
        StoredKeyValues.Builder stored = new StoredKeyValues.Builder();
        kvs.forEach(kv -> stored.add(KeyValueCodec.encode(kv)));

        byte[] expected =
                Responses.of(ORIGIN, new Response.Range(60, kvs, true, 77)).toByteArray();
        assertThat(inPieces(new Response.Range(60, kvs, true, 77), bytesMax)).isEqualTo(expected);
        assertThat(inPieces(new Response.Range(60, stored.build(), true, 77), bytesMax))
                .isEqualTo(expected);
    }

    private static byte[] inPieces(Response.Range range, int bytesMax) {
        RangeWriter writer = new RangeWriter(ORIGIN, range);
        ByteArrayOutputStream pieces = new ByteArrayOutputStream();
        while (!writer.isFinished()) {
            pieces.writeBytes(next(writer, bytesMax));
        }
        assertThat(pieces.size()).isEqualTo((int) writer.size());
        return pieces.toByteArray();
    }

    private static byte[] next(RangeWriter writer, int bytesMax) {
        byte[] piece = new byte[writer.measureNext(bytesMax)];
        CodedOutputStream out = CodedOutputStream.newInstance(piece);
        assertThatCode(() -> writer.writeNext(out)).doesNotThrowAnyException();
        out.checkNoSpaceLeft();
        return piece;
    }

    @Test
    void anEmptyRangeIsOnePiece() throws InvalidProtocolBufferException {
        RangeWriter writer = new RangeWriter(ORIGIN, new Response.Range(1, List.of(), false, 0));

        RangeResponse response = RangeResponse.parseFrom(next(writer, 10));

        assertThat(writer.isFinished()).isTrue();
        assertThat(response)
                .isEqualTo(
                        RangeResponse.newBuilder().setHeader(ORIGIN.header(1)).build());
    }

    @Test
    void aKeyValueComesBackAsItWas() {
        assertThat(KeyValueCodec.decode(Bytes.wrap(KeyValues.proto(KV).toByteArray())))
                .isEqualTo(KV);
    }
}
