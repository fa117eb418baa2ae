package dev.akkad.member.keyspace;

import dev.akkad.machine.Machine;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.Protocol;
import dev.akkad.raft.ConfigChange;
import dev.akkad.raft.Entry;

/** Translates Raft's membership changes into the machine's. */
final class MemberEntries {
    private MemberEntries() {}

    /** Advances the machine past a change that concerns only Raft. Returns whether it was one. */
    static boolean skipIfOnlyRafts(Machine machine, Entry entry, ConfigChange change) {
        if (change.type() == ConfigChange.Type.CONFIRM) {
            machine.skip(entry.index(), entry.term());
            return true;
        }
        if (change.type().isOfPair()) {
            machine.skip(entry.index(), entry.term(), Protocol.PAIR);
            return true;
        }
        return false;
    }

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
