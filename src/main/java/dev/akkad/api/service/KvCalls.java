package dev.akkad.api.service;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.akkad.api.call.GrpcCall;
import dev.akkad.api.call.Preconditions;
import dev.akkad.base.heap.Budget;
import dev.akkad.base.heap.ReadPins;
import dev.akkad.machine.Machine;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.Requests;
import dev.akkad.machine.wire.Responses;
import dev.akkad.machine.wire.pb.etcdserverpb.CompactionRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.DeleteRangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;

/** {@code etcdserverpb.KV}: every call is one request to the member and one answer. */
public final class KvCalls {
    private KvCalls() {}

    public static void range(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        RangeRequest range = RangeRequest.parseFrom(message);
        EtcdError refusal = Requests.refusal(range);
        if (refusal != null) {
            call.refuse(refusal);
        } else if (!range.getSerializable()
                && call.loop().member().briefStatus().restricted()) {
            Preconditions.ifPromoted(call, () -> read(call, range));
        } else {
            read(call, range);
        }
    }

    private static void read(GrpcCall call, RangeRequest range) {
        Request.Range request = Requests.of(range).allowingParts();
        if (request.range().isSingle()) {
            call.submit(request, call.reply(KvCalls::sendRange, Response.Range.class));
            return;
        }
        ReadPins.Pin pin = call.loop().member().pin(request);
        call.onEnd(pin::close);
        call.submit(
                request,
                call.reply(
                        (same, response) -> {
                            if (response.parts().isEmpty()) {
                                pin.close();
                            } else {
                                pin.hold(response.parts().request().revision());
                            }
                            sendRange(call, response);
                        },
                        Response.Range.class));
    }

    private static void sendRange(GrpcCall call, Response.Range range) {
        call.complete(Origins.at(call, range.revision()), range);
    }

    public static void put(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        submit(call, Requests.put(message));
    }

    public static void deleteRange(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        DeleteRangeRequest delete = DeleteRangeRequest.parseFrom(message);
        if (delete.getPrevKv() && areResponsesFull(call)) {
            call.refuse(EtcdError.ANSWERS_TOO_LARGE); // after the delete it would be too late
        } else {
            submit(call, Requests.of(delete));
        }
    }

    public static void txn(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        TxnRequest txn = Requests.txn(message);

        EtcdError refusal = Requests.refusal(txn);
        if (refusal != null) {
            call.refuse(refusal);
        } else if (Requests.mayReturnManyKeys(txn) && areResponsesFull(call)) {
            call.refuse(EtcdError.ANSWERS_TOO_LARGE);
        } else {
            Request request = Requests.of(txn);
            if (Machine.isReadOnly(request)) {
                call.countAsReadOnlyTxn();
            }
            submit(call, request);
        }
    }

    private static boolean areResponsesFull(GrpcCall call) {
        return !call.loop().member().heap().hasRoom(Budget.RESPONSES, 1);
    }

    public static void compact(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        submit(call, Requests.of(CompactionRequest.parseFrom(message)));
    }

    /** For every request whose answer is one message. */
    static void submit(GrpcCall call, Request request) {
        call.submit(request, call.reply(KvCalls::answer, Response.class));
    }

    static void answer(GrpcCall call, Response response) {
        call.complete(Responses.of(Origins.at(call, response.revision()), response));
    }
}
