package dev.akkad.tools.cli.command.cluster;

import com.google.protobuf.MessageLite;
import dev.akkad.base.input.GoText;
import dev.akkad.machine.wire.pb.etcdserverpb.AlarmMember;
import dev.akkad.machine.wire.pb.etcdserverpb.AlarmRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AlarmType;
import dev.akkad.machine.wire.pb.etcdserverpb.Member;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberAddRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberListRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberPromoteRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberRemoveRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.StatusRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.StatusResponse;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.Rpc;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.ClusterCalls;
import dev.akkad.tools.client.Rpcs.MaintenanceCalls;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.session.Session;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * The steps of {@code member replace}. Each follows from the current members, so a lost response or a killed command
 * repeats nothing. It works with etcd too.
 */
final class Replacer {
    static final MemberListRequest LIST =
            MemberListRequest.newBuilder().setLinearizable(true).build();

    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final int IN_SYNC_ROUNDS = 3;
    private static final Set<String> PASSING_ERRORS = Set.of(
            "etcdserver: mvcc: required revision has been compacted",
            "etcdserver: rpc not supported for learner",
            "etcdserver: can only promote a learner member which is in sync with leader");

    private final Session session;
    private final ReplaceState state;
    private final Path file;
    private final Deadline deadline;
    private final MemberChecks checks;
    private boolean hasCompared;
    private boolean hasExplained;
    private boolean hasTriedAlarms;
    private long previousCommit = Long.MAX_VALUE;
    private int inSyncRounds;
    private String waitingFor = "the cluster";

    Replacer(Session session, ReplaceState state, Path file, Deadline deadline) {
        this.session = session;
        this.state = state;
        this.file = file;
        this.deadline = deadline;
        this.checks = new MemberChecks(session);
    }

    /** Whether the call may succeed later, or at another endpoint. */
    static boolean mayPass(RpcException e) {
        return e.isTransient() || PASSING_ERRORS.contains(e.text());
    }

    void run() throws Failure, InterruptedException {
        do {
            try {
                if (step(call(ClusterCalls.LIST, LIST).getMembersList())) {
                    return;
                }
            } catch (RpcException e) {
                if (!mayPass(e)) {
                    throw resumable(String.valueOf(e.getMessage()));
                }
                inSyncRounds = 0;
                previousCommit = Long.MAX_VALUE;
                await("the cluster (" + e.getMessage() + ")");
                session.client().failOver(deadline);
            }
            session.flush();
        } while (!deadline.isOver());
        throw resumable("timed out waiting for " + waitingFor);
    }

    /** @return whether the replacement is complete */
    private boolean step(List<Member> members) throws RpcException, Failure, InterruptedException {
        Optional<Member> old = state.old(members);
        Optional<Member> successor = state.successor(members);
        if (old.isPresent()) {
            remove(old.get(), members);
        } else if (!hasTriedAlarms) {
            clearAlarms(members).ifPresent(session::warn); // early, so that writes need not wait for the new member
            hasTriedAlarms = true;
        } else if (successor.isEmpty()) {
            add(members);
        } else if (!hasExplained && successor.get().getName().isEmpty()) {
            hasExplained = true;
            MemberCommands.explain(session, state.name(), successor.get(), members);

        } else if (successor.get().getIsLearner() && inSyncRounds < IN_SYNC_ROUNDS) {
            observe(successor.get());
        } else if (successor.get().getIsLearner() && state.isVoter()) {
            promote(successor.get().getID());
        } else {
            Optional<String> kept = clearAlarms(members);
            if (kept.isPresent()) {
                throw resumable(state.name() + " is replaced, but " + kept.get());
            }
            session.warn(state.name() + " is replaced");
            return true;
        }
        return false;
    }

    private void remove(Member old, List<Member> members) throws RpcException, Failure, InterruptedException {
        checks.requireStopped(old);
        if (!isFitToCopy(members)) {
            return;
        }
        requireRoomForLearner(members);
        state.write(file);
        var removed = call(
                ClusterCalls.REMOVE,
                MemberRemoveRequest.newBuilder().setID(old.getID()).build());
        MemberCommands.print(session, old.getID(), "removed from", removed.getHeader(), removed);
    }

    /** What would refuse the new member, checked while the old one can still be started again. */
    private void requireRoomForLearner(List<Member> members) throws RpcException, Failure, InterruptedException {
        List<Member> rest = members.stream()
                .filter(member -> member.getID() != state.oldId())
                .toList();
        List<Member> voters =
                rest.stream().filter(member -> !member.getIsLearner()).toList();
        int answering = checks.requireMajority(voters, Set.of()).size();
        if (voters.size() > 1 && answering <= (voters.size() + 1) / 2) {
            throw Failure.error("too few voters answer for a member to be added; nothing was changed");
        }
        int learners = rest.size() - voters.size();
        OptionalInt learnersMax = learners == 0 ? OptionalInt.of(1) : checks.learnersMax(voters);
        if (learnersMax.isEmpty()) {
            session.warn("cannot read --max-learners from this server; it must be above " + learners);
        } else if (learners >= learnersMax.getAsInt()) {
            throw Failure.error("--max-learners=%d leaves no room for the new member; nothing was changed"
                            .formatted(learnersMax.getAsInt()))
                    .withHint("akkadctl: promote or remove a learner, or raise --max-learners on every voter");
        }
    }

    /** The new member gets the leader's data. If those were corrupt, the two would then outvote a sound member. */
    private boolean isFitToCopy(List<Member> members) throws RpcException, Failure, InterruptedException {
        Set<Long> excluded = new HashSet<>(Set.of(state.oldId()));
        alarms().stream()
                .filter(alarm -> alarm.getAlarm() == AlarmType.CORRUPT)
                .forEach(alarm -> excluded.add(alarm.getMemberID()));
        List<Member> sound = checks.requireMajority(members, excluded);
        long leader = call(MaintenanceCalls.STATUS, StatusRequest.getDefaultInstance())
                .getLeader();
        if (sound.stream().noneMatch(member -> member.getID() == leader)) {
            await("a leader that answers and has no CORRUPT alarm");
            return false;
        }
        hasCompared = hasCompared || checks.confirmEqualHashes(sound, deadline);
        if (!hasCompared) {
            await("hashes that can be compared");
        }
        return hasCompared;
    }

    private void add(List<Member> members) throws RpcException, Failure, InterruptedException {
        if (!isFitToCopy(members)) {
            return;
        }
        state.write(file); // a resumed run may have other URLs
        var added = call(
                ClusterCalls.ADD,
                MemberAddRequest.newBuilder()
                        .addAllPeerURLs(state.peerUrls())
                        .setIsLearner(true)
                        .build());
        MemberCommands.print(session, added.getMember().getID(), "added as learner to", added.getHeader(), added);
    }

    /**
     * A learner is in sync if it has applied what was committed a pause ago. The server's own condition is too weak:
     * 90 % of the log, received but perhaps not applied.
     */
    private void observe(Member learner) throws RpcException, Failure, InterruptedException {
        Optional<StatusResponse> status = checks.status(learner);
        inSyncRounds =
                status.isPresent() && status.get().getRaftAppliedIndex() >= previousCommit ? inSyncRounds + 1 : 0;
        previousCommit = call(MaintenanceCalls.STATUS, StatusRequest.getDefaultInstance())
                .getRaftIndex();
        if (learner.getName().isEmpty()) {
            await(state.name() + " to start with an empty data directory");
        } else if (status.isEmpty()) {
            await(state.name() + " to answer at " + String.join(",", learner.getClientURLsList()));
        } else {
            await(state.name() + " to catch up");
        }
    }

    private void promote(long id) throws RpcException, Failure, InterruptedException {
        var promoted = call(
                ClusterCalls.PROMOTE,
                MemberPromoteRequest.newBuilder().setID(id).build());
        MemberCommands.print(session, id, "promoted in", promoted.getHeader(), promoted);
    }

    /**
     * Clears the old member's alarms. That is always safe for NOSPACE: any other member without room raises its own.
     *
     * @return why one stays
     */
    private Optional<String> clearAlarms(List<Member> members) throws RpcException, Failure, InterruptedException {
        Optional<String> kept = Optional.empty();
        for (AlarmMember alarm : alarms()) {
            if (alarm.getMemberID() != state.oldId()) {
                continue;
            }
            Optional<String> doubt =
                    alarm.getAlarm() == AlarmType.CORRUPT ? checks.disagreement(members, deadline) : Optional.empty();
            if (doubt.isPresent()) {
                kept = Optional.of("the CORRUPT alarm stays: " + doubt.get());
            } else {
                call(
                        MaintenanceCalls.ALARM,
                        AlarmRequest.newBuilder()
                                .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                                .setMemberID(state.oldId())
                                .setAlarm(alarm.getAlarm())
                                .build());
                session.warn("cleared the " + alarm.getAlarm() + " alarm of member " + GoText.hex(state.oldId()));
            }
        }
        return kept;
    }

    private List<AlarmMember> alarms() throws RpcException, Failure, InterruptedException {
        return call(MaintenanceCalls.ALARM, AlarmRequest.getDefaultInstance()).getAlarmsList();
    }

    private <A extends MessageLite> A call(Rpc<A> rpc, MessageLite request)
            throws RpcException, Failure, InterruptedException {
        return session.client().call(rpc, request, session.deadline());
    }

    private void await(String what) throws InterruptedException {
        if (!what.equals(waitingFor)) {
            waitingFor = what;
            session.warn("waiting for " + what);
        }
        deadline.within(PAUSE).await();
    }

    private static Failure resumable(String text) {
        return Failure.error(text).withHint("akkadctl: run the same command again to resume");
    }
}
