package dev.akkad.machine.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnknownFieldSet;
import dev.akkad.machine.wire.pb.etcdserverpb.InternalRaftRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Carries akkad's own requests in a log entry, as fields that etcd's schema does not know. */
final class OwnFields {
    private OwnFields() {}

    static InternalRaftRequest.Builder into(InternalRaftRequest.Builder entry, int number, MessageLite request) {
        UnknownFieldSet.Field field = UnknownFieldSet.Field.newBuilder()
                .addLengthDelimited(request.toByteString())
                .build();
        return entry.setUnknownFields(
                UnknownFieldSet.newBuilder().addField(number, field).build());
    }

    /** Returns null if the entry is of another kind. */
    static @Nullable ByteString find(InternalRaftRequest entry, int number) {
        List<ByteString> found = entry.getUnknownFields().getField(number).getLengthDelimitedList();
        return found.isEmpty() ? null : found.getFirst();
    }
}
