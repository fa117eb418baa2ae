package dev.akkad.api.service;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.akkad.api.call.GrpcCall;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.Requests;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseGrantRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseRevokeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseTimeToLiveRequest;

/** {@code etcdserverpb.Lease} except the keep-alive stream. */
public final class LeaseCalls {
    private LeaseCalls() {}

    public static void grant(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        KvCalls.submit(call, Requests.of(LeaseGrantRequest.parseFrom(message)));
    }

    public static void revoke(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        KvCalls.submit(call, Requests.of(LeaseRevokeRequest.parseFrom(message)));
    }

    public static void timeToLive(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        LeaseTimeToLiveRequest request = LeaseTimeToLiveRequest.parseFrom(message);
        call.member().timeToLive(request.getID(), request.getKeys(), call.reply(KvCalls::answer, Response.class));
    }

    public static void leases(GrpcCall call, byte[] emptyMessage) {
        call.member().leases(call.reply(KvCalls::answer, Response.class));
    }
}
