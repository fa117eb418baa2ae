package dev.akkad.member.remote;

import dev.akkad.base.Bytes;

/**
 * One piece of a payload: {@code length} bytes of {@code source}, beginning at {@code start}.
 *
 * <p>On the sender {@code source} is the whole payload, so splitting copies nothing; on the receiver it is only this
 * piece.
 */
public record PeerFrame(Header header, Bytes source, int start, int length) {
    /**
     * @param clusterId frames of another cluster are dropped
     * @param from the sender's member id
     * @param to the receiver's member id; a replacement member at the same address must not read the frame
     * @param fromAddress the sender's {@code host:port} in UTF-8, for a receiver that does not know it yet
     * @param streamId identifies one payload of one sender; never reused
     * @param totalBytes length of the whole payload
     * @param offset position of this piece in the payload
     */
    public record Header(
            long clusterId, long from, long to, Bytes fromAddress, long streamId, int totalBytes, int offset) {}

    public boolean isWhole() {
        return header.offset() == 0 && length == header.totalBytes();
    }
}
