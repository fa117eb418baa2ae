package dev.akkad.machine.wire;

import com.google.protobuf.CodedOutputStream;
import dev.akkad.base.ProtoFields;
import dev.akkad.machine.mvcc.KeyValue;
import java.io.IOException;

/** Converts {@link KeyValue} to its {@code mvccpb} message. */
public final class KeyValues {
    private static final int KEY = dev.akkad.machine.wire.pb.mvccpb.KeyValue.KEY_FIELD_NUMBER;
    private static final int CREATE_REVISION = dev.akkad.machine.wire.pb.mvccpb.KeyValue.CREATE_REVISION_FIELD_NUMBER;
    private static final int MOD_REVISION = dev.akkad.machine.wire.pb.mvccpb.KeyValue.MOD_REVISION_FIELD_NUMBER;
    private static final int VERSION = dev.akkad.machine.wire.pb.mvccpb.KeyValue.VERSION_FIELD_NUMBER;
    private static final int VALUE = dev.akkad.machine.wire.pb.mvccpb.KeyValue.VALUE_FIELD_NUMBER;
    private static final int LEASE = dev.akkad.machine.wire.pb.mvccpb.KeyValue.LEASE_FIELD_NUMBER;

    private KeyValues() {}

    public static dev.akkad.machine.wire.pb.mvccpb.KeyValue proto(KeyValue kv) {
        return dev.akkad.machine.wire.pb.mvccpb.KeyValue.newBuilder()
                .setKey(ByteStrings.of(kv.key()))
                .setCreateRevision(kv.createRevision())
                .setModRevision(kv.modRevision())
                .setVersion(kv.version())
                .setValue(ByteStrings.of(kv.value()))
                .setLease(kv.lease())
                .build();
    }

    /** Writes the same bytes as {@code KeyValueCodec.encode}, without copying the value first. */
    static void write(CodedOutputStream out, KeyValue kv) throws IOException {
        ProtoFields.bytes(out, KEY, kv.key());
        ProtoFields.int64(out, CREATE_REVISION, kv.createRevision());
        ProtoFields.int64(out, MOD_REVISION, kv.modRevision());
        ProtoFields.int64(out, VERSION, kv.version());
        ProtoFields.bytes(out, VALUE, kv.value());
        ProtoFields.int64(out, LEASE, kv.lease());
    }
}
