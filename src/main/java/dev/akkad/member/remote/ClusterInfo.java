package dev.akkad.member.remote;

import dev.akkad.machine.MemberRecord;
import java.util.List;

/** Who is in the cluster: what a member that wants to join must know before it is anybody. */
public sealed interface ClusterInfo {
    /** Time to ask again. */
    enum Ask implements ClusterInfo {
        AGAIN
    }

    /** @param address {@code host:port} of who asks */
    record Question(String address) implements ClusterInfo {}

    /** As applied at the member that answers; nothing here waits for a leader. */
    record Answer(long clusterId, List<MemberRecord> members) implements ClusterInfo {
        public Answer {
            members = List.copyOf(members);
        }
    }
}
