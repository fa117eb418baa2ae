package dev.akkad.machine.wire;

import com.google.protobuf.CodedOutputStream;
import dev.akkad.base.ProtoFields;
import dev.akkad.machine.mvcc.Event;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.KeyValueCodec;
import dev.akkad.machine.wire.pb.etcdserverpb.ResponseHeader;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/** Writes fields of a {@code WatchResponse} without intermediate messages. Sizes include tag and length. */
public final class WatchWire {
    private static final int TYPE = dev.akkad.machine.wire.pb.mvccpb.Event.TYPE_FIELD_NUMBER;
    private static final int KV = dev.akkad.machine.wire.pb.mvccpb.Event.KV_FIELD_NUMBER;
    private static final int PREV_KV = dev.akkad.machine.wire.pb.mvccpb.Event.PREV_KV_FIELD_NUMBER;

    private WatchWire() {}

    public static int headerSize(Origin origin, long revision) {
        return ProtoFields.messageSize(WatchResponse.HEADER_FIELD_NUMBER, contentSize(origin, revision));
    }

    public static void header(CodedOutputStream out, Origin origin, long revision) throws IOException {
        ProtoFields.messageStart(out, WatchResponse.HEADER_FIELD_NUMBER, contentSize(origin, revision));
        ProtoFields.int64(out, ResponseHeader.CLUSTER_ID_FIELD_NUMBER, origin.clusterId());
        ProtoFields.int64(out, ResponseHeader.MEMBER_ID_FIELD_NUMBER, origin.memberId());
        ProtoFields.int64(out, ResponseHeader.REVISION_FIELD_NUMBER, revision);
        ProtoFields.int64(out, ResponseHeader.RAFT_TERM_FIELD_NUMBER, origin.raftTerm());
    }

    public static int marksSize(long watchId, boolean created, boolean fragment) {
        return ProtoFields.int64Size(WatchResponse.WATCH_ID_FIELD_NUMBER, watchId)
                + ProtoFields.boolSize(WatchResponse.CREATED_FIELD_NUMBER, created)
                + ProtoFields.boolSize(WatchResponse.FRAGMENT_FIELD_NUMBER, fragment);
    }

    /** The fields between header and events, for a watch that is not cancelled. */
    public static void marks(CodedOutputStream out, long watchId, boolean created, boolean fragment)
            throws IOException {
        ProtoFields.int64(out, WatchResponse.WATCH_ID_FIELD_NUMBER, watchId);
        ProtoFields.bool(out, WatchResponse.CREATED_FIELD_NUMBER, created);
        ProtoFields.bool(out, WatchResponse.FRAGMENT_FIELD_NUMBER, fragment);
    }

    public static int eventSize(Event event, @Nullable KeyValue prevKv) {
        return ProtoFields.messageSize(WatchResponse.EVENTS_FIELD_NUMBER, contentSize(event, prevKv));
    }

    /** @param prevKvBytes its encoded length; 0 = none */
    public static int eventSize(Event event, int prevKvBytes) {
        int prevKv = prevKvBytes == 0 ? 0 : ProtoFields.messageSize(PREV_KV, prevKvBytes);
        return ProtoFields.messageSize(WatchResponse.EVENTS_FIELD_NUMBER, contentSize(event, null) + prevKv);
    }

    /** Writes {@link #eventSize} bytes. */
    public static void event(byte[] target, int at, Event event, @Nullable KeyValue prevKv) {
        CodedOutputStream out = CodedOutputStream.newInstance(target, at, target.length - at);
        try {
            ProtoFields.messageStart(out, WatchResponse.EVENTS_FIELD_NUMBER, contentSize(event, prevKv));
            ProtoFields.int64(out, TYPE, type(event));
            keyValue(out, KV, event.kv());
            if (prevKv != null) {
                keyValue(out, PREV_KV, prevKv);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("an array has no I/O", e);
        }
    }

    private static void keyValue(CodedOutputStream out, int field, KeyValue kv) throws IOException {
        ProtoFields.messageStart(out, field, KeyValueCodec.encodedSize(kv));
        KeyValues.write(out, kv);
    }

    private static int contentSize(Origin origin, long revision) {
        return ProtoFields.int64Size(ResponseHeader.CLUSTER_ID_FIELD_NUMBER, origin.clusterId())
                + ProtoFields.int64Size(ResponseHeader.MEMBER_ID_FIELD_NUMBER, origin.memberId())
                + ProtoFields.int64Size(ResponseHeader.REVISION_FIELD_NUMBER, revision)
                + ProtoFields.int64Size(ResponseHeader.RAFT_TERM_FIELD_NUMBER, origin.raftTerm());
    }

    private static int contentSize(Event event, @Nullable KeyValue prevKv) {
        return ProtoFields.int64Size(TYPE, type(event))
                + ProtoFields.messageSize(KV, KeyValueCodec.encodedSize(event.kv()))
                + (prevKv == null ? 0 : ProtoFields.messageSize(PREV_KV, KeyValueCodec.encodedSize(prevKv)));
    }

    private static int type(Event event) {
        return event.type() == Event.Type.DELETE
                ? dev.akkad.machine.wire.pb.mvccpb.Event.EventType.DELETE_VALUE
                : dev.akkad.machine.wire.pb.mvccpb.Event.EventType.PUT_VALUE;
    }
}
