package dev.akkad.ctl.follow;

import static dev.akkad.wire.pb.standbypb.StandbyMode.FENCED;
import static dev.akkad.wire.pb.standbypb.StandbyMode.HELD;
import static dev.akkad.wire.pb.standbypb.StandbyMode.SERVING;
import static dev.akkad.wire.pb.standbypb.StandbyMode.STANDBY;

import dev.akkad.ctl.cli.Failure;
import dev.akkad.ctl.client.RpcException;
import dev.akkad.wire.pb.etcdserverpb.AlarmMember;
import dev.akkad.wire.pb.etcdserverpb.AlarmType;
import dev.akkad.wire.pb.standbypb.StandbyMode;
import dev.akkad.wire.pb.standbypb.StandbyStatus;
import java.io.IOException;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Moves the right to write from the source to the target. At most one of them has it, however many commands run, pause
 * or die.
 *
 * <p>One compare-and-set decides: the target's from HELD to SERVING, or if the target is etcd, the source's from FENCED
 * to STANDBY. The source is fenced before that. A fence is lifted only after its attempt has lost that
 * compare-and-set, and each attempt has its own fence.
 */
final class Handover {
    /** A fence of etcd is a CORRUPT alarm for an id that is no member: this mark, the target, and the attempt. */
    private static final long FENCE_MARK = 0xa44aL << 48;

    private static final int ATTEMPT_BITS = 24;
    private static final long MASK = (1L << ATTEMPT_BITS) - 1;

    /** Makes the target equal to the fenced source. */
    @FunctionalInterface
    interface Drain {
        void run() throws RpcException, IOException, Failure, InterruptedException;
    }

    enum Result {
        /** No cut-over was in progress, and the source serves. */
        NONE,
        ABORTED,
        COMPLETED
    }

    private final Party source;
    private final Party target;
    private final LongSupplier stateIds;

    Handover(Party source, Party target, LongSupplier stateIds) {
        this.source = source;
        this.target = target;
        this.stateIds = stateIds;
    }

    /**
     * If this throws, the outcome is unknown and clients may be waiting: call {@link #resolve}.
     *
     * @param attempt a new state id, under which the drain may write to the target
     */
    void run(long attempt, Drain drain) throws RpcException, IOException, Failure, InterruptedException {
        // The target first: its compare-and-set then fails if the source has served another cut-over to it since.
        StandbyStatus targetState = target.status();
        StandbyStatus sourceState = source.status();
        if (sourceState.getMode() != SERVING || target.hasStandbyState() && targetState.getMode() != STANDBY) {
            throw unexpected(sourceState, targetState);
        }
        requireNoAlarms();

        if (target.hasStandbyState()) {
            targetState = target.transition(targetState, HELD, attempt, source.id());
            target.awaitMembers();
        }
        if (source.hasStandbyState()) {
            sourceState = source.transition(sourceState, FENCED, attempt, target.id());
            source.awaitMembers();
        } else {
            source.setAlarm(fence(attempt), true);
            // Of two cut-overs to different targets, at least one sees the other's fence.
            if (!source.alarms().equals(List.of(fence(attempt)))) {
                throw new Failure(Failure.ERROR, "the alarms of the source changed during the cut-over");
            }
        }
        drain.run();
        if (target.hasStandbyState()) {
            move(target, targetState, SERVING);
        }
        if (source.hasStandbyState()) {
            move(source, sourceState, STANDBY);
        }
    }

    void requireNoAlarms() throws RpcException, Failure, InterruptedException {
        requireNoAlarm("source", source.alarms());
        requireNoAlarm("target", target.alarms());
    }

    static void requireNoAlarm(String role, List<AlarmMember> alarms) throws Failure {
        if (!alarms.isEmpty()) {
            AlarmMember alarm = alarms.get(0);
            throw new Failure(
                    Failure.ERROR,
                    "the %s has a %s alarm for member %x".formatted(role, alarm.getAlarm(), alarm.getMemberID()));
        }
    }

    /** Ends whatever cut-over is in progress: completes it if it is decided, and aborts it otherwise. */
    Result resolve() throws RpcException, Failure, InterruptedException {
        // Before the source is asked, so that clients are released even if this command cannot reach it.
        boolean wasHeld = release(target.status());

        // Fences are read before the target's state, so the attempts that set them are over if that is STANDBY.
        StandbyStatus sourceState = source.status();
        List<AlarmMember> fences = fences();
        StandbyStatus targetState = target.status();
        wasHeld |= release(targetState);

        if (target.hasStandbyState() ? targetState.getMode() == SERVING : sourceState.getMode() == STANDBY) {
            complete(sourceState, targetState, fences);
            return Result.COMPLETED;
        }
        if (targetState.getMode() == FENCED || sourceState.getMode() != SERVING && !isFenced(sourceState)) {
            throw unexpected(sourceState, targetState);
        }
        if (!isFenced(sourceState) && fences.isEmpty()) {
            return wasHeld ? Result.ABORTED : Result.NONE;
        }
        if (target.hasStandbyState() && targetState.getPeer() != source.id()) {
            throw new Failure(
                    Failure.ERROR, "the source stays fenced: its clients may have moved on to a third cluster");
        }
        if (isFenced(sourceState)) {
            move(source, sourceState, SERVING);
        }
        for (AlarmMember fence : fences) {
            source.setAlarm(fence, false);
        }
        return Result.ABORTED;
    }

    /** For a fence that arrives after {@link #resolve} has aborted its attempt. */
    void liftFenceOfAborted(long attempt) throws RpcException, InterruptedException {
        source.setAlarm(fence(attempt), false);
    }

    private boolean release(StandbyStatus targetState) throws RpcException, InterruptedException {
        boolean isHeld = targetState.getMode() == HELD;
        if (isHeld) {
            move(target, targetState, STANDBY);
        }
        return isHeld;
    }

    private void complete(StandbyStatus sourceState, StandbyStatus targetState, List<AlarmMember> fences)
            throws RpcException, Failure, InterruptedException {
        boolean hasGiven = !fences.isEmpty()
                || isFenced(sourceState)
                || sourceState.getMode() == STANDBY && sourceState.getPeer() == target.id();
        if (!hasGiven || target.hasStandbyState() && targetState.getPeer() != source.id()) {
            throw unexpected(sourceState, targetState);
        }
        if (isFenced(sourceState)) {
            move(source, sourceState, STANDBY);
        }
    }

    /** Whether the target has stopped following, by a cut-over or otherwise. Changes nothing. */
    boolean isOver() throws RpcException, Failure, InterruptedException {
        return target.hasStandbyState()
                ? target.status().getMode() == SERVING
                : source.status().getMode() == STANDBY;
    }

    /** A number that stands for the cut-over in progress; 0 = none is. Changes nothing. */
    long inProgress() throws RpcException, Failure, InterruptedException {
        StandbyStatus targetState = target.status();
        if (targetState.getMode() == HELD) {
            return targetState.getStateId();
        }
        StandbyStatus sourceState = source.status();
        return isFenced(sourceState)
                ? sourceState.getStateId()
                : fences().stream().mapToLong(AlarmMember::getMemberID).max().orElse(0);
    }

    private void move(Party party, StandbyStatus from, StandbyMode to) throws RpcException, InterruptedException {
        party.transition(from, to, stateIds.getAsLong(), from.getPeer());
    }

    private boolean isFenced(StandbyStatus sourceState) {
        return sourceState.getMode() == FENCED && sourceState.getPeer() == target.id();
    }

    private AlarmMember fence(long attempt) {
        return AlarmMember.newBuilder()
                .setAlarm(AlarmType.CORRUPT)
                .setMemberID(FENCE_MARK | (target.id() & MASK) << ATTEMPT_BITS | attempt & MASK)
                .build();
    }

    /** Those of the attempts with this target. */
    private List<AlarmMember> fences() throws RpcException, InterruptedException {
        return source.hasStandbyState()
                ? List.of()
                : source.alarms().stream()
                        .filter(alarm -> alarm.equals(fence(alarm.getMemberID())))
                        .toList();
    }

    private Failure unexpected(StandbyStatus sourceState, StandbyStatus targetState) {
        if (target.hasStandbyState() && targetState.getMode() == SERVING && sourceState.getMode() == SERVING) {
            return new Failure(Failure.ERROR, "the target is not a standby: it takes writes")
                    .withHint("akkadctl: to follow, restore its members with akkadutl snapshot restore --standby");
        }
        return new Failure(
                Failure.ERROR,
                "the source is %s and the target is %s, which no cut-over between them in this direction leaves"
                        .formatted(sourceState.getMode(), targetState.getMode()));
    }
}
