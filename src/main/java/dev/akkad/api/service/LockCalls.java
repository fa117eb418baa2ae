package dev.akkad.api.service;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.akkad.api.call.GrpcCall;
import dev.akkad.base.Bytes;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.GrpcError;
import dev.akkad.machine.wire.pb.v3lockpb.LockRequest;
import dev.akkad.machine.wire.pb.v3lockpb.LockResponse;
import dev.akkad.machine.wire.pb.v3lockpb.UnlockRequest;
import dev.akkad.machine.wire.pb.v3lockpb.UnlockResponse;

/** {@code v3lockpb.Lock}: the oldest seat in the {@link CandidateQueue} holds the lock. */
public final class LockCalls {
    private LockCalls() {}

    public static void lock(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        LockRequest request = LockRequest.parseFrom(message);
        QueueSeat.Candidacy candidacy = new QueueSeat.Candidacy(
                CandidateQueue.named(request.getName()), QueueSeat.Kind.LOCK, request.getLease(), Bytes.EMPTY);
        QueueSeat seat = QueueSeat.take(call, candidacy, new Locker(call));
        call.onEnd(seat::leave);
    }

    private record Locker(GrpcCall call) implements QueueSeat.Listener {
        @Override
        public void onHeld(QueueSeat seat, long revision) {
            call.complete(LockResponse.newBuilder()
                    .setHeader(Origins.of(call).header(revision))
                    .setKey(ByteString.copyFrom(seat.key().unsafeArray()))
                    .build());
        }

        @Override
        public void onRefused(GrpcError error) {
            call.fail(error);
        }
    }

    public static void unlock(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        Bytes key = Bytes.wrap(UnlockRequest.parseFrom(message).getKey().toByteArray());
        InnerCalls.submit(
                call,
                CandidateQueue.delete(key),
                Response.DeleteRange.class,
                deleted -> call.complete(UnlockResponse.newBuilder()
                        .setHeader(Origins.of(call).header(deleted.revision()))
                        .build()));
    }
}
