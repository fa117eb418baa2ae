package dev.akkad.machine.wire;

import com.google.protobuf.UnknownFieldSet;
import dev.akkad.machine.request.NewerProtocolException;
import dev.akkad.machine.request.Protocol;
import dev.akkad.machine.wire.pb.membershippb.ClusterVersionSetRequest;
import java.util.List;

/**
 * Encodes the cluster's protocol in the entry that sets the cluster version. etcd's schema has no such field, so it is
 * written as an unknown field, which the first release skips.
 */
final class ProtocolField {
    static final int NUMBER = 100;

    private ProtocolField() {}

    static ClusterVersionSetRequest.Builder into(ClusterVersionSetRequest.Builder set, Protocol protocol) {
        if (protocol == Protocol.FIRST) {
            return set;
        }
        return set.setUnknownFields(UnknownFieldSet.newBuilder()
                .addField(
                        NUMBER,
                        UnknownFieldSet.Field.newBuilder()
                                .addVarint(protocol.number())
                                .build())
                .build());
    }

    static Protocol of(ClusterVersionSetRequest set) {
        List<Long> numbers = set.getUnknownFields().getField(NUMBER).getVarintList();
        int number = numbers.isEmpty() ? Protocol.FIRST.number() : Math.toIntExact(numbers.get(0));
        return Protocol.of(number)
                .orElseThrow(() -> new NewerProtocolException("the members of this cluster speak protocol " + number));
    }
}
