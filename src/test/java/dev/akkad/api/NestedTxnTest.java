package dev.akkad.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Empty;
import dev.akkad.RawHttp;
import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.EntryCodec;
import dev.akkad.machine.wire.pb.etcdserverpb.PutRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RequestOp;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import io.grpc.Status;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nested transactions, over gRPC and JSON: as many levels as etcd accepts, and its error for more. */
@Timeout(60)
final class NestedTxnTest {
    private static final int LEVELS_MAX = 128;
    private static final String TXN = "etcdserverpb.KV/Txn";
    private static final String REFUSAL = "etcdserver: too many operations in txn request";

    private final MachineMember member = new MachineMember();
    private final PortFixture fixture = new PortFixture(member, settings -> settings);
    private final GrpcClient client = fixture.grpc();

    @AfterEach
    void close() {
        client.close();
        fixture.close();
        member.close();
    }

    /** One put nested in the given number of transactions, as bytes: the generated code cannot write that deep. */
    private static Empty nested(int levels) throws IOException {
        ByteString message = RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("key"))
                        .setValue(ByteString.copyFromUtf8("grpc" + levels)))
                .build()
                .toByteString();
        message = field(TxnRequest.SUCCESS_FIELD_NUMBER, message);
        for (int level = 1; level < levels; level++) {
            message = field(TxnRequest.SUCCESS_FIELD_NUMBER, field(RequestOp.REQUEST_TXN_FIELD_NUMBER, message));
        }
        return Empty.parseFrom(message);
    }

    private static ByteString field(int number, ByteString message) throws IOException {
        ByteString.Output out = ByteString.newOutput();
        CodedOutputStream coded = CodedOutputStream.newInstance(out);
        coded.writeBytes(number, message);
        coded.flush();
        return out.toByteString();
    }

    private static String nestedJson(int levels) {
        String value = "\"request_put\":{\"key\":\"a2V5\",\"value\":\"anNvbg==\"}";
        return "{\"success\":[{\"request_txn\":".repeat(levels - 1)
                + "{\"success\":[{" + value + "}]}"
                + "}]}".repeat(levels - 1);
    }

    private String value() {
        Request.Range range =
                new Request.Range(KeyRange.single(Bytes.utf8("key")), 0, false, Request.RangeOptions.DEFAULT);
        return ((Response.Range) member.done(range)).kvs().get(0).value().utf8();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 49, 50, LEVELS_MAX})
    void acceptedRequestsCanBeReadBackFromTheLog(int levels) throws IOException {
        client.unary(TXN, nested(levels), Empty.getDefaultInstance());

        Request accepted = member.submitted.element();
        assertThat(value()).isEqualTo("grpc" + levels);
        assertThat(EntryCodec.decode(EntryCodec.encode(7, accepted)).request()).isEqualTo(accepted);
    }

    @ParameterizedTest
    @ValueSource(ints = {LEVELS_MAX + 1, 1_000, 5_000})
    void oneLevelMoreGetsEtcdsError(int levels) throws IOException {
        Status refusal = client.refusal(TXN, nested(levels), Empty.getDefaultInstance());

        assertThat(refusal.getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT);
        assertThat(refusal.getDescription()).isEqualTo(REFUSAL);
    }

    @Test
    void jsonNestsAsDeeply() {
        try (RawHttp http = new RawHttp(fixture.number())) {
            RawHttp.Head head = http.post("/v3/kv/txn", nestedJson(LEVELS_MAX)).head();
            assertThat(http.body(head)).contains("response_put");
            assertThat(head.status()).isEqualTo(200);
        }
        assertThat(value()).isEqualTo("json");
        try (RawHttp http = new RawHttp(fixture.number())) {
            RawHttp.Head head =
                    http.post("/v3/kv/txn", nestedJson(LEVELS_MAX + 1)).head();
            assertThat(http.body(head)).contains(REFUSAL);
            assertThat(head.status()).isEqualTo(400);
        }
    }
}
