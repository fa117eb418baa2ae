package dev.akkad.api.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.akkad.machine.wire.pb.etcdserverpb.RequestOp;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import java.util.ArrayList;
import java.util.List;

/**
 * Parses nested transactions from JSON. Protobuf's parser allows less depth than etcd does, so each transaction is
 * parsed separately, with empty placeholders for the nested ones.
 */
final class JsonTxn {
    private static final ObjectMapper TREES = new ObjectMapper(JsonCheck.JSON.copy());
    private static final FieldDescriptor NESTED =
            RequestOp.getDescriptor().findFieldByNumber(RequestOp.REQUEST_TXN_FIELD_NUMBER);

    /** A nested transaction and its position in the parent. */
    private record Nested(FieldDescriptor branch, int at, JsonNode txn) {}

    private JsonTxn() {}

    /** Whether {@code json} may contain a nested transaction. */
    static boolean isNested(String json) {
        return json.contains(NESTED.getName()) || json.contains(NESTED.getJsonName());
    }

    static TxnRequest parse(String json) throws InvalidProtocolBufferException {
        try {
            return parse(TREES.readTree(json));
        } catch (JsonProcessingException malformed) {
            throw new InvalidProtocolBufferException(malformed.getOriginalMessage(), malformed);
        }
    }

    private static TxnRequest parse(JsonNode json) throws InvalidProtocolBufferException {
        List<Nested> nested = new ArrayList<>();
        for (int branch : List.of(TxnRequest.SUCCESS_FIELD_NUMBER, TxnRequest.FAILURE_FIELD_NUMBER)) {
            FieldDescriptor field = TxnRequest.getDescriptor().findFieldByNumber(branch);
            JsonNode ops = json.path(field.getName());
            for (int i = 0; i < ops.size(); i++) {
                for (String name : List.of(NESTED.getName(), NESTED.getJsonName())) {
                    if (ops.get(i) instanceof ObjectNode op && op.get(name) instanceof ObjectNode txn) {
                        nested.add(new Nested(field, i, txn));
                        op.putObject(name);
                    }
                }
            }
        }
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        JsonText.merge(json.toString(), txn);
        for (Nested inner : nested) {
            Message op = (Message) txn.getRepeatedField(inner.branch(), inner.at());
            txn.setRepeatedField(
                    inner.branch(),
                    inner.at(),
                    op.toBuilder().setField(NESTED, parse(inner.txn())).build());
        }
        return txn.build();
    }
}
