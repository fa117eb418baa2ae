package dev.akkad.machine;

import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.MemberRecord;
import java.util.List;

/**
 * etcd's strict reconfiguration check: a majority of the future voters must have started, or the change could cost the
 * cluster its quorum. A member that has never started has no name.
 */
final class StartedMembers {
    private StartedMembers() {}

    static boolean areEnough(List<MemberRecord> members, MemberChange change) {
        List<MemberRecord> others = members.stream()
                .filter(member -> !member.learner() && member.id() != change.memberId())
                .toList();
        int started = (int) others.stream().filter(MemberRecord::isStarted).count();
        int voters = others.size();
        return switch (change.kind()) {
            case ADD -> isOnlyOneToBecomeTwo(started, voters) || isMajority(started, voters + 1);
            // A learner being promoted has replicated the log, so it counts as started.
            case PROMOTE -> isMajority(started + 1, voters + 1);
            case REMOVE -> isLearner(members, change.memberId()) || isMajority(started, voters);
            case ADD_LEARNER, UPDATE -> true;
        };
    }

    /** Allowed as the only way to grow from one member, although there is no quorum until the second starts. */
    private static boolean isOnlyOneToBecomeTwo(int started, int voters) {
        return started == 1 && voters == 1;
    }

    private static boolean isMajority(int started, int voters) {
        return started >= voters / 2 + 1;
    }

    private static boolean isLearner(List<MemberRecord> members, long id) {
        return members.stream().anyMatch(member -> member.id() == id && member.learner());
    }
}
