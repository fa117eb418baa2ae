package dev.akkad.machine.request;

import dev.akkad.base.Bytes;
import dev.akkad.base.ProtoReader;
import dev.akkad.base.ProtoWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * A membership change as the machine records it. Raft tracks the voters separately.
 *
 * @param memberId the affected member
 * @param peerUrls of a new member, or the new URLs for UPDATE; for a removal by autopilot, those of the successor
 */
public record MemberChange(Kind kind, long memberId, List<String> peerUrls) {
    private static final int PEER_URL = 1;
    private static final int REQUEST_ID = 2;

    /** Mirrors {@code raft.ConfigChange.Type}; the two packages do not depend on each other. */
    public enum Kind {
        ADD,
        ADD_LEARNER,
        PROMOTE,
        REMOVE,
        UPDATE
    }

    public MemberChange {
        peerUrls = List.copyOf(peerUrls);
    }

    /** Whether autopilot removes the member to make way for a successor. An operator's removal is meant to last. */
    public boolean isReplacement() {
        return kind == Kind.REMOVE && !peerUrls.isEmpty();
    }

    /**
     * Encodes the rest of the log entry, besides kind and id: a protobuf message with repeated string 1 and int64 2.
     *
     * @param requestId links the entry to the waiting request, 0 = none
     */
    public Bytes context(long requestId) {
        ProtoWriter writer = new ProtoWriter(64);
        peerUrls.forEach(url -> writer.stringElement(PEER_URL, url));
        return writer.varint(REQUEST_ID, requestId).toBytes();
    }

    /** Extracts the request id from a {@link #context}. */
    public static long requestId(Bytes context) {
        ProtoReader reader = new ProtoReader(context);
        while (reader.next()) {
            if (reader.field() == REQUEST_ID) {
                return reader.varint();
            }
            reader.skip();
        }
        return 0;
    }

    /**
     * The inverse of {@link #context}.
     *
     * @throws NewerProtocolException if the context has a field that this release does not know
     */
    public static MemberChange of(Kind kind, long memberId, Bytes context) {
        List<String> peerUrls = new ArrayList<>();
        ProtoReader reader = new ProtoReader(context);
        while (reader.next()) {
            switch (reader.field()) {
                case PEER_URL -> peerUrls.add(reader.string());
                case REQUEST_ID -> reader.skip();
                default ->
                    throw new NewerProtocolException("the log holds a membership change with field " + reader.field());
            }
        }
        return new MemberChange(kind, memberId, peerUrls);
    }
}
