package dev.akkad.member.health.verdict;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.request.StandbyState;
import dev.akkad.member.peer.codec.MemberReport;
import dev.akkad.raft.WitnessState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * All that a verdict follows from. Times are milliseconds of this member's wall clock.
 *
 * @param peers every other member
 * @param elections the unplanned changes of leader in the last ten minutes
 * @param lineage this member's
 * @param otherHistories the ids that differ from its id, by the peer that announces them
 * @param pair empty on a learner, which knows only what the log says of the witness
 */
public record ClusterView(
        long now,
        long electionMillis,
        MemberView self,
        List<MemberView> peers,
        List<Response.AlarmMember> alarms,
        List<Election> elections,
        StandbyState.Mode mode,
        long compactRevision,
        BackupState backup,
        boolean hasAutopilot,
        boolean isAutopilotPaused,
        Lineage lineage,
        SortedMap<Long, Long> otherHistories,
        WitnessState witness,
        Optional<PairStatus> pair,
        Takers takers) {
    /** @param cause what held this member up before it; empty = nothing */
    public record Election(long at, long term, String cause) {}

    public MemberReport own() {
        return self.reported();
    }

    /** By name. */
    public Stream<MemberView> all() {
        return Stream.concat(Stream.of(self), peers.stream()).sorted(Comparator.comparing(MemberView::name));
    }

    /** The id in hexadecimal, if it names no member. */
    public String name(long id) {
        return all().filter(member -> member.id() == id)
                .map(MemberView::name)
                .findFirst()
                .orElse(Long.toHexString(id));
    }

    /** Whether a peer could send a current report, and has not. */
    public boolean lacksReports() {
        return peers.stream().anyMatch(peer -> peer.isHeard() && !peer.isCurrent());
    }

    List<MemberView> members(Predicate<MemberView> condition) {
        return all().filter(condition).toList();
    }

    List<MemberView> reporting(Predicate<MemberReport> condition) {
        return members(member -> member.reports(condition));
    }

    /** When the longest of the durations that these members report began. */
    long since(List<MemberView> members, ToLongFunction<MemberReport> millis) {
        return now
                - members.stream()
                        .mapToLong(member -> member.reportAgeMillis() + millis.applyAsLong(member.reported()))
                        .reduce(0, Math::max);
    }

    List<Long> alarmed(Request.AlarmType type) {
        return alarms.stream()
                .filter(alarm -> alarm.type() == type)
                .map(Response.AlarmMember::memberId)
                .toList();
    }

    boolean hearsLeader() {
        return all().anyMatch(member -> member.id() == own().leader() && member.isHeard());
    }

    /** The member list keeps the absent member of a pair as a voter, but Raft does not count it. */
    public boolean votes(MemberView member) {
        return member.isVoter() && member.id() != witness.absent();
    }

    /** Whether the witness is in use. */
    boolean isPair() {
        return witness.exists() && voters() <= 2;
    }

    /** The only voter of a pair. */
    public Optional<MemberView> survivor() {
        return isPair() && voters() == 1 ? all().filter(this::votes).findFirst() : Optional.empty();
    }

    /** That explains both the silence of the other member and the lack of a leader. */
    boolean waitsForPair() {
        return pair.orElse(null) instanceof PairStatus.Waiting;
    }

    long voters() {
        return all().filter(this::votes).count();
    }

    long votersHeard() {
        return all().filter(member -> votes(member) && member.isHeard()).count();
    }

    long quorum() {
        return voters() / 2 + 1;
    }

    /** A command that any working voter can take. */
    Finding.Command command(String arguments) {
        return commandWithout(List.of(), arguments);
    }

    Finding.Command commandWithout(List<MemberView> stopped, String arguments) {
        List<MemberView> able = members(member -> member.isWorkingVoter() && !stopped.contains(member));
        return commandAt(able.contains(self) ? List.of() : able, arguments);
    }

    static Finding.Command commandAt(List<MemberView> members, String arguments) {
        return new Finding.Command(
                arguments,
                members.stream()
                        .map(MemberView::endpoint)
                        .filter(url -> !url.isEmpty())
                        .toList());
    }

    /** One command for each of the stopped members, whose id ends it. */
    List<Finding.Command> commandForEach(List<MemberView> stopped, String verb) {
        return stopped.stream()
                .map(member -> commandWithout(stopped, verb + " " + member.hexId()))
                .toList();
    }
}
