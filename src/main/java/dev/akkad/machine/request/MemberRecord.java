package dev.akkad.machine.request;

import dev.akkad.base.Bytes;
import java.util.List;

/**
 * The replicated record of one cluster member.
 *
 * @param id an unsigned number
 * @param name empty until the member has published itself after its first start
 * @param clientUrls also empty until then
 */
public record MemberRecord(long id, String name, List<String> peerUrls, List<String> clientUrls, boolean learner) {
    public MemberRecord {
        peerUrls = List.copyOf(peerUrls);
        clientUrls = List.copyOf(clientUrls);
    }

    /** Parses etcd's stored JSON; throws {@link IllegalArgumentException} if it is malformed. */
    public static MemberRecord decode(Bytes stored) {
        return MemberJson.decode(stored);
    }

    /** The JSON that etcd stores. */
    public Bytes encode() {
        return MemberJson.encode(this);
    }

    /** The ids of those that are no learners, in the same order. */
    public static List<Long> voters(List<MemberRecord> members) {
        return members.stream()
                .filter(member -> !member.learner)
                .map(MemberRecord::id)
                .toList();
    }

    public boolean isStarted() {
        return !name.isEmpty();
    }

    public MemberRecord withPeerUrls(List<String> urls) {
        return new MemberRecord(id, name, urls, clientUrls, learner);
    }

    public MemberRecord published(String newName, List<String> newClientUrls) {
        return new MemberRecord(id, newName, peerUrls, newClientUrls, learner);
    }

    public MemberRecord promoted() {
        return new MemberRecord(id, name, peerUrls, clientUrls, false);
    }
}
