package dev.akkad.member.keyspace;

import dev.akkad.machine.request.MemberChange;
import dev.akkad.raft.ConfigChange;

/** Translates Raft's membership changes into the machine's. */
final class MemberEntries {
    private MemberEntries() {}

    static MemberChange of(ConfigChange change) {
        return MemberChange.of(kind(change.type()), change.memberId(), change.context());
    }

    private static MemberChange.Kind kind(ConfigChange.Type type) {
        return switch (type) {
            case ADD_VOTER -> MemberChange.Kind.ADD;
            case ADD_LEARNER -> MemberChange.Kind.ADD_LEARNER;
            case PROMOTE -> MemberChange.Kind.PROMOTE;
            case REMOVE -> MemberChange.Kind.REMOVE;
            case UPDATE -> MemberChange.Kind.UPDATE;
            case CONFIRM, WITNESS, ALONE, REJOIN -> throw new AssertionError(type + " concerns only Raft");
        };
    }
}
