package dev.akkad.api.call;

import com.google.protobuf.InvalidProtocolBufferException;

/** The server's half of a stream of messages; called on the loop. */
public interface GrpcStream {
    void onMessage(byte[] message) throws InvalidProtocolBufferException;

    /** The client will send nothing more. */
    void onHalfClose();

    /** The call has ended, for any reason: release all resources. Called exactly once. */
    void onEnd();
}
