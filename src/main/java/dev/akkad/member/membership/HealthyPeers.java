package dev.akkad.member.membership;

import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.peer.state.Connections;
import java.time.Duration;
import java.util.List;

/**
 * The connectivity part of etcd's strict reconfiguration check: a change must not break the currently working quorum.
 */
public final class HealthyPeers {
    /** A peer counts as healthy only after it has been connected this long. */
    private static final Duration HEALTHY_AFTER = Duration.ofSeconds(5);

    private HealthyPeers() {}

    public static boolean areEnough(
            List<MemberRecord> members, long self, Connections connections, long nowMillis, MemberChange change) {
        List<Long> voters = MemberRecord.voters(members);
        int healthy = (int) voters.stream()
                .filter(id -> id == self || connections.isConnectedFor(id, HEALTHY_AFTER, nowMillis))
                .count();
        return switch (change.kind()) {
            case ADD, ADD_LEARNER -> voters.size() == 1 || healthy >= (voters.size() + 1) / 2 + 1;
            case REMOVE -> {
                long id = change.memberId();
                boolean works = voters.contains(id) && (id == self || connections.isConnected(id, nowMillis));
                // Removing a disconnected member cannot break the working quorum.
                yield !works || healthy - 1 >= (voters.size() - 1) / 2 + 1;
            }
            case PROMOTE, UPDATE -> true;
        };
    }
}
