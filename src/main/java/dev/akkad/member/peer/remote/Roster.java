package dev.akkad.member.peer.remote;

import dev.akkad.machine.request.MemberRecord;
import java.util.List;

/** The membership as one member has applied it, from which a process learns where it belongs. It needs no leader. */
public record Roster(long clusterId, List<MemberRecord> members) {
    public Roster {
        members = List.copyOf(members);
    }
}
