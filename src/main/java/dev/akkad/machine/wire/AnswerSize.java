package dev.akkad.machine.wire;

import dev.akkad.base.ProtoFields;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.KeyValueCodec;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.pb.etcdserverpb.DeleteRangeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.PutResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.ResponseHeader;
import dev.akkad.machine.wire.pb.etcdserverpb.ResponseOp;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnResponse;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Computes a response's wire size without building the message, which may be too large for the heap. */
public final class AnswerSize {
    private AnswerSize() {}

    public static long of(Origin origin, Response response) {
        return size(origin.header(response.revision()), response);
    }

    private static long size(ResponseHeader header, Response response) {
        if (response instanceof Response.Range range) {
            return new RangeWriter(header, range).size();
        }
        if (response instanceof Response.Put put) {
            return header(header) + kvs(PutResponse.PREV_KV_FIELD_NUMBER, listOf(put.prevKv()));
        }
        if (response instanceof Response.DeleteRange delete) {
            return header(header)
                    + ProtoFields.int64Size(DeleteRangeResponse.DELETED_FIELD_NUMBER, delete.deleted())
                    + kvs(DeleteRangeResponse.PREV_KVS_FIELD_NUMBER, delete.prevKvs());
        }
        if (response instanceof Response.Txn txn) {
            long size = header(header) + ProtoFields.boolSize(TxnResponse.SUCCEEDED_FIELD_NUMBER, txn.succeeded());
            for (Response inner : txn.responses()) {
                boolean isTxn = inner instanceof Response.Txn;
                long op = size(isTxn ? ResponseHeader.getDefaultInstance() : Responses.inner(inner), inner);
                size += message(TxnResponse.RESPONSES_FIELD_NUMBER, message(ResponseOp.RESPONSE_TXN_FIELD_NUMBER, op));
            }
            return size;
        }
        return Responses.of(header, response).getSerializedSize();
    }

    private static long header(ResponseHeader header) {
        return message(TxnResponse.HEADER_FIELD_NUMBER, header.getSerializedSize());
    }

    private static List<KeyValue> listOf(@Nullable KeyValue kv) {
        return kv == null ? List.of() : List.of(kv);
    }

    private static long kvs(int field, List<KeyValue> kvs) {
        long size = 0;
        for (KeyValue kv : kvs) {
            size += message(field, KeyValueCodec.encodedSize(kv));
        }
        return size;
    }

    /** Assumes a one-byte tag, which all these fields have. */
    private static long message(int field, long size) {
        return ProtoFields.messageSize(field, 0) - 1 + lengthSize(size) + size;
    }

    private static int lengthSize(long length) {
        return (Long.SIZE - 1 - Long.numberOfLeadingZeros(length | 1)) / 7 + 1;
    }
}
