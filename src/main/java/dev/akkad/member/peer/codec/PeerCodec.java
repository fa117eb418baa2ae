package dev.akkad.member.peer.codec;

import dev.akkad.base.Bytes;
import dev.akkad.base.CompositeBytes;
import org.jspecify.annotations.Nullable;

/** Encodes messages between members, the same way in production and in the simulation. Thread-safe. */
public final class PeerCodec {
    private PeerCodec() {}

    /** The same bytes as {@link #encode}, but large entries are not copied: that would hold up Raft's thread. */
    public static CompositeBytes encodeBatch(PeerMessage.RaftBatch batch) {
        return CborWriter.writeInParts(batch, DirectPeerMessages::write);
    }

    /** The same bytes as {@link #encode}; the data are copied only if there are tokens. */
    public static CompositeBytes encodeChunk(PeerMessage.SnapshotChunk chunk) {
        return chunk.tokens().isEmpty()
                ? CborWriter.writeInParts(chunk, DirectPeerMessages::writeWithoutTokens)
                : CompositeBytes.of(encode(chunk));
    }

    /** A {@link PeerMessage.ReportResponse}, without Jackson. */
    public static Bytes encodeReport(MemberReport report) {
        return CborWriter.write(report, DirectReports::writeResponse);
    }

    public static Bytes encode(PeerMessage message) {
        return DirectPeerMessages.writes(message)
                ? CborWriter.write(message, DirectPeerMessages::write)
                : JacksonCodec.encode(PeerMessage.class, message);
    }

    /** Whether {@link #encode} uses Jackson, whose loading would hold up an actor for up to seconds. */
    public static boolean needsJackson(PeerMessage message) {
        return !DirectPeerMessages.writes(message);
    }

    /** Safe on Raft's thread. Null if the message is bulky, or if only Jackson can read or refuse it. */
    public static @Nullable PeerMessage decodeQuickly(Bytes bytes) {
        String kind = CborReader.kindOf(bytes);
        return kind == null || DirectPeerMessages.isBulky(kind, bytes.length())
                ? null
                : CborReader.read(bytes, DirectPeerMessages::read);
    }

    /** The message in {@code bytes}; anything but exactly one message is refused. */
    public static PeerMessage decode(Bytes bytes) throws CodecException {
        PeerMessage message = CborReader.read(bytes, DirectPeerMessages::read);
        return message != null ? message : JacksonCodec.decode(PeerMessage.class, bytes, "peer message");
    }
}
