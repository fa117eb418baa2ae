package dev.akkad.member;

import dev.akkad.machine.Machine;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.request.Request;
import dev.akkad.member.consensus.state.RaftState;
import dev.akkad.member.consensus.state.RaftView;
import dev.akkad.member.peer.state.PeerState;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Proposes the id of a history that has none: after its founding, its restore, or its upgrade from a release without
 * ids.
 */
final class HistoryProposer {
    private static final long REPEAT_MILLIS = 1_000;
    /** A member that lacks the others' id for this long has applied the entry under an older release. */
    private static final long MISSED_MILLIS = 5_000;

    private final MemberEnvironment env;
    private final RaftState raftState;
    private final PeerState peerState;
    private long nextMillis = Long.MIN_VALUE;
    private long inStepMillis;

    HistoryProposer(MemberEnvironment env, RaftState raftState, PeerState peerState) {
        this.env = env;
        this.raftState = raftState;
        this.peerState = peerState;
        this.inStepMillis = env.clock().monotonicMillis();
    }

    /** The entry to propose now, if any. */
    Optional<Request> next(Machine machine) {
        RaftView view = raftState.view();
        if (peerState.histories.own() != 0) {
            return Optional.empty();
        }
        long now = env.clock().monotonicMillis();
        List<Long> voters = MemberRecord.voters(machine.members());
        boolean isCurrent = view.leader() != 0 && machine.appliedTerm() == view.term();
        long known = raftState.leads()
                ? ofMajority(voters)
                : peerState.histories.of(view.leader()).orElse(0);
        if (known == 0 || !isCurrent) {
            inStepMillis = now;
        }
        boolean isDue = known != 0 ? now - inStepMillis >= MISSED_MILLIS : raftState.leads() && needsNewId(voters);
        if (!isCurrent || !isDue || now < nextMillis) {
            return Optional.empty();
        }
        nextMillis = now + REPEAT_MILLIS;
        return Optional.of(new Request.SetHistory(
                Request.SetHistory.Step.NAME, known != 0 ? Lineage.ofId(known) : named(machine.lineage())));
    }

    /** One peer's id is not enough for a leader: that peer may be left of an earlier founding or restore. */
    private long ofMajority(List<Long> voters) {
        List<Long> ids =
                voters.stream().map(id -> peerState.histories.of(id).orElse(0)).toList();
        return ids.stream()
                .filter(id -> 2 * Collections.frequency(ids, id) > ids.size())
                .findFirst()
                .orElse(0L);
    }

    /** Any majority has a member that knows an earlier id. */
    private boolean needsNewId(List<Long> voters) {
        long withoutId = voters.stream()
                .filter(id -> id == env.settings().memberId()
                        || peerState.histories.of(id).equals(OptionalLong.of(0)))
                .count();
        return 2 * withoutId > voters.size();
    }

    /** A history that is older than the record gets no time, which would make it look young. */
    private Lineage named(Lineage origin) {
        return origin.kind() == Lineage.Kind.UNKNOWN
                ? Lineage.of(env.newRandomId(), peerState.histories.snapshot())
                : origin.named(env.newRandomId(), env.clock().wallMillis());
    }
}
