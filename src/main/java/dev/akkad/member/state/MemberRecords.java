package dev.akkad.member.state;

import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.MemberInfo;
import java.util.List;

/** Converts between the state machine's member records and the client port's view of them. */
public final class MemberRecords {
    private MemberRecords() {}

    public static List<MemberRecord> of(List<MemberInfo> members) {
        return members.stream()
                .map(m -> new MemberRecord(m.id(), m.name(), m.peerUrls(), m.clientUrls(), m.learner()))
                .toList();
    }

    public static List<MemberInfo> infos(List<MemberRecord> members) {
        return members.stream()
                .map(m -> new MemberInfo(m.id(), m.name(), m.peerUrls(), m.clientUrls(), m.learner()))
                .toList();
    }
}
