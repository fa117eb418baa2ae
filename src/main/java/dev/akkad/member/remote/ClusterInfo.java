package dev.akkad.member.remote;

import dev.akkad.machine.request.MemberRecord;
import java.util.List;

/** The messages by which a joining member learns the cluster id and the membership, before it has an id of its own. */
public sealed interface ClusterInfo {
    /** The retry timer. */
    enum Ask implements ClusterInfo {
        AGAIN
    }

    /** @param address the sender's {@code host:port} */
    record Question(String address) implements ClusterInfo {}

    /** The membership as applied on the answering member; needs no leader. */
    record Answer(long clusterId, List<MemberRecord> members) implements ClusterInfo {
        public Answer {
            members = List.copyOf(members);
        }
    }
}
