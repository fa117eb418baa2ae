package dev.akkad.member.peer.codec;

import dev.akkad.base.Bytes;
import dev.akkad.raft.RaftEvent;
import java.util.Collections;
import java.util.List;

/**
 * The journal's encoding of events: {@code [version, [event, …]]}, each event {@code [kind, [field, …]]}. Thread-safe.
 *
 * <p>A journal outlives the release that wrote it. A format change raises {@link #VERSION}, and the reader must keep
 * reading every version ever released.
 */
public final class EventCodec {
    static final int VERSION = 1;

    record Envelope(int version, List<RaftEvent> events) {}

    private EventCodec() {}

    public static Bytes encode(List<RaftEvent> events) {
        return CborWriter.write(events, DirectEvents::write);
    }

    /** The events in {@code bytes}, in order; anything but exactly one list of known events is refused. */
    public static List<RaftEvent> decode(Bytes bytes) throws CodecException {
        List<RaftEvent> events = CborReader.read(bytes, DirectEvents::read);
        return Collections.unmodifiableList(events != null ? events : decodeByJackson(bytes));
    }

    static List<RaftEvent> decodeByJackson(Bytes bytes) throws CodecException {
        Envelope envelope = JacksonCodec.decode(Envelope.class, bytes, "events");
        if (envelope.version() != VERSION) {
            throw new CodecException("events of version " + envelope.version() + " (expected: " + VERSION + ")");
        }
        return envelope.events();
    }
}
