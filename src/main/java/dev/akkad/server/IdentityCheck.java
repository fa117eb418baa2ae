package dev.akkad.server;

import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.peer.port.Probe;
import dev.akkad.member.peer.remote.Roster;
import dev.akkad.store.directory.Identity;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides whether a member finds no leader because of its identity: another process has it, or the flags derived it
 * for a cluster that does not run. Only answers count, never silence.
 *
 * @param ownUrls the peer URLs in the flags
 * @param peers the peer URLs of each other member
 */
record IdentityCheck(Identity self, boolean isLogEmpty, List<String> ownUrls, List<List<String>> peers) {
    /** @param member the record in {@code roster} whose place this process cannot take */
    record Conflict(String reason, Roster roster, MemberRecord member, boolean isDuplicate) {}

    Optional<Conflict> conflict(Probe probe) {
        List<Roster> rosters = probe.rosters(peers);
        return duplicate(probe, rosters).or(() -> isLogEmpty ? otherCluster(probe, rosters) : Optional.empty());
    }

    /** Whether an older process answers as this member at its registered URLs. */
    static boolean runsElsewhere(Probe probe, Roster roster, MemberRecord member) {
        return probe.responder(member.peerUrls())
                .filter(Probe.Responder::isOlder)
                .map(Probe.Responder::identity)
                .filter(other -> other.clusterId() == roster.clusterId() && other.memberId() == member.id())
                .isPresent();
    }

    /**
     * A member may have moved while its old process still runs. So a majority must agree on its URLs, and nobody may
     * disagree. The other process alone is no evidence: unrelated single members with default flags have equal ids.
     */
    private Optional<Conflict> duplicate(Probe probe, List<Roster> rosters) {
        List<Roster> ours = rosters.stream().filter(this::isOurs).toList();
        if (ours.isEmpty() || !isMajority(ours.size() + 1)) {
            return Optional.empty();
        }
        Roster roster = ours.get(0);
        return find(roster, member -> member.id() == self.memberId())
                .filter(member -> allList(ours, member)
                        && runsElsewhere(probe, roster, member)
                        && allList(probe.rosters(List.of(member.peerUrls())), member))
                .map(member -> new Conflict(
                        "another process is running as member " + Long.toHexString(member.id()), roster, member, true));
    }

    /** So many founders serve another cluster with this member's URL that the rest cannot elect a leader. */
    private Optional<Conflict> otherCluster(Probe probe, List<Roster> rosters) {
        Predicate<MemberRecord> isHere = member -> !Collections.disjoint(member.peerUrls(), ownUrls);
        List<Roster> foreign = rosters.stream()
                .filter(roster -> !isOurs(roster)
                        && hasServed(roster)
                        && find(roster, isHere).isPresent())
                .toList();
        long clusters = foreign.stream().map(Roster::clusterId).distinct().count();
        if (clusters != 1 || isMajority(peers.size() + 1 - foreign.size())) {
            return Optional.empty();
        }
        Roster roster = foreign.get(0);
        String reason = ("cluster ID mismatch: the other members run cluster %x, but this member was first started"
                        + " with the --initial-cluster and --initial-cluster-token of cluster %x")
                .formatted(roster.clusterId(), self.clusterId());
        return find(roster, isHere)
                .map(member -> new Conflict(reason, roster, member, runsElsewhere(probe, roster, member)));
    }

    private boolean isOurs(Roster roster) {
        return roster.clusterId() == self.clusterId();
    }

    private boolean isMajority(int members) {
        return 2 * members > peers.size() + 1;
    }

    /** Publishing client URLs takes a leader. */
    private static boolean hasServed(Roster roster) {
        return find(roster, member -> !member.clientUrls().isEmpty()).isPresent();
    }

    private static boolean allList(List<Roster> rosters, MemberRecord member) {
        Predicate<MemberRecord> isSame =
                other -> other.id() == member.id() && other.peerUrls().equals(member.peerUrls());
        return !rosters.isEmpty()
                && rosters.stream().allMatch(roster -> find(roster, isSame).isPresent());
    }

    static Optional<MemberRecord> find(Roster roster, Predicate<MemberRecord> test) {
        return roster.members().stream().filter(test).findFirst();
    }
}
