package dev.akkad.tools.cutover;

import static dev.akkad.machine.request.StandbyState.Mode.ABORTING;
import static dev.akkad.machine.request.StandbyState.Mode.FENCED;
import static dev.akkad.machine.request.StandbyState.Mode.HELD;
import static dev.akkad.machine.request.StandbyState.Mode.SERVING;
import static dev.akkad.machine.request.StandbyState.Mode.STANDBY;

import dev.akkad.machine.Fences;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.lineage.Position;
import dev.akkad.machine.lineage.Relation;
import dev.akkad.machine.mvcc.Keyspace;
import dev.akkad.machine.request.Response.AlarmMember;
import dev.akkad.machine.request.Response.Standby;
import dev.akkad.machine.request.StandbyState.Mode;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Moves the right to write from the source to the target. At most one of them has it, however many commands run, pause
 * or die.
 *
 * <p>One compare-and-set decides: the target's from HELD to SERVING, or if the target is etcd, the source's from FENCED
 * to STANDBY. The source is fenced before that. A fence is lifted only after its attempt has lost that
 * compare-and-set, and each attempt has its own fence. Others can disarm the fence of etcd, so it is read last before
 * the decision, and {@link #fence} raises it again.
 *
 * @param <X> the failure of a call
 */
public final class CutOverProtocol<X extends Exception> {
    public enum Result {
        /** No cut-over was in progress, and the source serves. */
        NONE,
        ABORTED,
        COMPLETED
    }

    private final Party<X> source;
    private final Party<X> target;
    private final LongSupplier stateIds;

    public CutOverProtocol(Party<X> source, Party<X> target, LongSupplier stateIds) {
        this.source = source;
        this.target = target;
        this.stateIds = stateIds;
    }

    /**
     * Checks that a cut-over can begin, and changes nothing.
     *
     * @param id a new state id, under which the caller may write to the target while it is held
     */
    public Attempt attempt(long id) throws X, Refusal, InterruptedException {
        // The target first: its compare-and-set then fails if the source has served another cut-over to it since.
        Standby targetState = target.status();
        States seen = new States(readSource(), targetState);
        if (!seen.source().takesWrites() || target.hasStandbyState() && mode(targetState) != STANDBY) {
            throw unexpected(seen);
        }
        requireNoAlarm("source", seen.source().alarms());
        requireNoAlarm("target", target.alarms());
        return new Attempt(id, seen.source().status(), targetState);
    }

    /**
     * The steps of one cut-over, in their order. If one throws, the outcome is unknown and clients may be waiting: call
     * {@link #resolve}.
     */
    public final class Attempt {
        private final long id;
        private Standby sourceState;
        private Standby targetState;

        private Attempt(long id, Standby sourceState, Standby targetState) {
            this.id = id;
            this.sourceState = sourceState;
            this.targetState = targetState;
        }

        /** Afterwards the target's fronts are closed. */
        public void hold() throws X, Refusal, InterruptedException {
            if (target.hasStandbyState()) {
                targetState = target.transition(targetState, HELD, id, source.id());
                target.awaitMembers();
            }
        }

        /** Afterwards the source takes no writes, and the caller makes the target equal to it. */
        public void fence() throws X, Refusal, InterruptedException {
            if (source.hasStandbyState()) {
                sourceState = source.transition(sourceState, FENCED, id, target.id());
                source.awaitMembers();
            } else {
                source.setAlarm(Fences.of(target.id(), id), true);
            }
        }

        public void decide() throws X, Refusal, InterruptedException {
            // Also, of two cut-overs to different targets, at least one sees the other's fence.
            if (!source.hasStandbyState() && !source.alarms().equals(List.of(Fences.of(target.id(), id)))) {
                throw new Refusal("the alarms of the source changed during the cut-over");
            }
            if (target.hasStandbyState()) {
                move(target, targetState, SERVING);
            }
            if (source.hasStandbyState()) {
                move(source, sourceState, STANDBY);
            }
        }
    }

    public static void requireNoAlarm(String role, List<AlarmMember> alarms) throws Refusal {
        if (!alarms.isEmpty()) {
            AlarmMember alarm = alarms.get(0);
            throw new Refusal("the %s has a %s alarm for member %x".formatted(role, alarm.type(), alarm.memberId()));
        }
    }

    /**
     * Ends whatever cut-over is in progress: completes it if it is decided, and aborts it otherwise. An abort defeats
     * the attempt, lifts its fence, and only then releases the waiting clients. If the source cannot be reached, they
     * are released all the same, because the fronts may reach it.
     */
    public Result resolve() throws X, Refusal, InterruptedException {
        Standby found = target.status();

        Standby held = defeat(found);
        try {
            // Fences are read before the target's state, so the attempts that set them are over unless that is HELD.
            SourceState sourceState = readSource();
            held = defeat(target.status());
            Result result = settle(new States(sourceState, held));
            return result == Result.NONE && isHolding(found) ? Result.ABORTED : result;
        } finally {
            if (mode(held) == ABORTING) {
                move(target, held, STANDBY);
            }
        }
    }

    /** For a command that cannot reach the source at all. Returns whether the target's clients were waiting. */
    public static <X extends Exception> boolean release(Party<X> target, long stateId)
            throws X, Refusal, InterruptedException {
        Standby found = target.status();
        if (isHolding(found)) {
            target.transition(found, STANDBY, stateId, peer(found));
        }
        return isHolding(found);
    }

    private static boolean isHolding(Standby targetState) {
        return mode(targetState) == HELD || mode(targetState) == ABORTING;
    }

    private Standby defeat(Standby targetState) throws X, InterruptedException {
        return mode(targetState) == HELD ? move(target, targetState, ABORTING) : targetState;
    }

    private Result settle(States seen) throws X, Refusal, InterruptedException {
        SourceState from = seen.source();
        boolean isFenced = mode(from.status()) == FENCED && peer(from.status()) == target.id();
        if (hasWon(seen)) {
            if (isFenced) {
                move(source, from.status(), STANDBY);
            }
            return Result.COMPLETED;
        }
        if (target.hasStandbyState() && (mode(seen.target()) == SERVING || mode(seen.target()) == FENCED)) {
            throw unexpected(seen);
        }
        if (from.takesWrites()) {
            return Result.NONE;
        }
        List<AlarmMember> own = from.fences().stream()
                .filter(fence -> Fences.isFor(fence, target.id()))
                .toList();
        if (!isFenced && own.isEmpty() || target.hasStandbyState() && peer(seen.target()) != source.id()) {
            throw unexpected(seen);
        }
        if (isFenced) {
            move(source, from.status(), SERVING);
        }
        lift(source, own);
        return Result.ABORTED;
    }

    /** Whether a cut-over from this source to this target has been decided. */
    private boolean hasWon(States seen) {
        Standby from = seen.source().status();
        boolean hasGiven = mode(from) != SERVING && peer(from) == target.id();
        return target.hasStandbyState()
                ? mode(seen.target()) == SERVING
                        && peer(seen.target()) == source.id()
                        && (hasGiven || !source.hasStandbyState())
                : hasGiven && mode(from) == STANDBY;
    }

    /** For a fence that arrives after {@link #resolve} has aborted its attempt. */
    public void liftFenceOfAborted(long attempt) throws X, InterruptedException {
        source.setAlarm(Fences.of(target.id(), attempt), false);
    }

    /** After a completed cut-over. */
    public void requireFence() throws X, Refusal, InterruptedException {
        States seen = new States(readSource(), target.status());
        if (seen.source().takesWrites()) {
            throw unexpected(seen);
        }
    }

    /**
     * Fences a source whose target has taken over: after a promotion, or when the fence of a cut-over was disarmed.
     *
     * @param isCertain whether the caller knows that the clients belong on the target, so that it only has to serve
     * @return false if the source was fenced already
     */
    public boolean fence(boolean isCertain) throws X, Refusal, InterruptedException {
        SourceState from = readSource();
        if (!from.takesWrites()) {
            return false;
        }
        States seen = new States(from, target.status());
        if (mode(seen.target()) != SERVING || !isCertain && !hasTakenOver(seen)) {
            throw new Refusal(
                    "the target has not taken over: it is %s at revision %d, and the source serves at revision %d"
                            .formatted(
                                    mode(seen.target()),
                                    seen.target().revision(),
                                    from.status().revision()));
        }
        if (!isCertain && !supersedes(seen)) {
            throw unexpected(seen);
        }
        if (source.hasStandbyState()) {
            move(source, source.transition(from.status(), FENCED, stateIds.getAsLong(), target.id()), STANDBY);
        } else {
            source.setAlarm(Fences.of(target.id(), seen.target().state().id()), true);
        }
        return true;
    }

    private boolean hasTakenOver(States seen) {
        return hasWon(seen) || seen.target().state().id() != 0 && peer(seen.target()) == 0;
    }

    /**
     * Whether fencing the source strands no write. A forced promotion may have been a drill, so the source must be the
     * one that was followed, as it was copied. Otherwise the clients have moved, unless the source has overtaken the
     * target.
     */
    private boolean supersedes(States seen) throws X, Refusal, InterruptedException {
        long revision = seen.source().status().revision();
        Optional<Lineage> promotion = forcedPromotion(seen);
        return promotion.isEmpty()
                ? seen.target().revision() >= revision
                : relation(seen, promotion.get()) == Relation.BEHIND
                        && revision == promotion.get().revision();
    }

    /** Empty also if it is older than the record. */
    private Optional<Lineage> forcedPromotion(States seen) throws X, Refusal, InterruptedException {
        return peer(seen.target()) == 0 ? target.lineage().promotion() : Optional.empty();
    }

    private Relation relation(States seen, Lineage promotion) throws X, Refusal, InterruptedException {
        return new Position(
                        source.id(), source.lineage(), seen.source().status().revision())
                .relationTo(new Position(target.id(), promotion, seen.target().revision()));
    }

    /** What each side has that the other lacks. */
    private String sincePromotion(States seen) throws X, Refusal, InterruptedException {
        Lineage promotion = forcedPromotion(seen).orElse(null);
        if (promotion == null) {
            return "";
        }
        boolean isStranger = relation(seen, promotion) == Relation.UNRELATED;
        long atSource = seen.source().status().revision() - promotion.revision();
        return ". The target had copied revision %d; writes since then: %d at the target, %s at the source%s"
                .formatted(
                        promotion.revision(),
                        seen.target().revision() - promotion.revision() - promotion.bump(),
                        isStranger || atSource < 0 ? "an unknown number" : Long.toString(atSource),
                        isStranger ? ". It has no record of following this source" : "");
    }

    /**
     * Refuses unless the target certainly has no write that the source lacks, and cannot win a cut-over that has begun:
     * it has been restored as a standby since, or is empty.
     */
    public static <X extends Exception> void requireLost(Party<X> target) throws X, Refusal, InterruptedException {
        Standby found = target.status();
        if (!isLost(found)) {
            throw new Refusal(
                    "the target is not lost: it is %s at revision %d".formatted(mode(found), found.revision()));
        }
    }

    private static boolean isLost(Standby found) {
        return found.state().id() == 0 && (mode(found) == STANDBY || found.revision() == Keyspace.EMPTY_REVISION);
    }

    /** Only once their attempts are defeated, or their target is lost. */
    public static <X extends Exception> void lift(Party<X> source, List<AlarmMember> fences)
            throws X, InterruptedException {
        for (AlarmMember fence : fences) {
            source.setAlarm(fence, false);
        }
    }

    /** Whether the target has stopped following, by a cut-over or otherwise. Changes nothing. */
    public boolean isOver() throws X, Refusal, InterruptedException {
        return target.hasStandbyState() ? mode(target.status()) == SERVING : mode(source.status()) == STANDBY;
    }

    /** A number that stands for the cut-over to this target that is in progress; 0 = none is. Changes nothing. */
    public long inProgress() throws X, Refusal, InterruptedException {
        Standby targetState = target.status();
        if (isHolding(targetState)) {
            return targetState.state().id();
        }
        SourceState from = readSource();
        if (mode(from.status()) == FENCED && peer(from.status()) == target.id()) {
            return from.status().state().id();
        }
        return from.fences().stream()
                .filter(fence -> Fences.isFor(fence, target.id()))
                .mapToLong(AlarmMember::memberId)
                .max()
                .orElse(0);
    }

    private record SourceState(Standby status, List<AlarmMember> alarms) {
        List<AlarmMember> fences() {
            return Fences.among(alarms);
        }

        boolean takesWrites() {
            return mode(status) == SERVING && fences().isEmpty();
        }
    }

    private record States(SourceState source, Standby target) {}

    private SourceState readSource() throws X, Refusal, InterruptedException {
        return new SourceState(source.status(), source.alarms());
    }

    private Standby move(Party<X> party, Standby from, Mode to) throws X, InterruptedException {
        return party.transition(from, to, stateIds.getAsLong(), peer(from));
    }

    private static Mode mode(Standby status) {
        return status.state().mode();
    }

    private static long peer(Standby status) {
        return status.state().peer();
    }

    private Refusal unexpected(States seen) throws X, Refusal, InterruptedException {
        Standby to = seen.target();
        Mode from = seen.source().fences().isEmpty() ? mode(seen.source().status()) : FENCED;
        boolean serves = target.hasStandbyState() && mode(to) == SERVING;
        if (from == SERVING && serves && to.state().id() == 0) {
            return new Refusal(
                    Refusal.Kind.NOT_A_STANDBY,
                    "the target is not a standby: it was wiped, or was not restored with --standby");
        }
        if (from == SERVING && serves) {
            return new Refusal(
                    hasTakenOver(seen) && supersedes(seen) ? Refusal.Kind.SUPERSEDED : Refusal.Kind.BOTH_SERVE,
                    "the target is not a standby, and both clusters take writes: the target %s and is at revision %d,"
                                    .formatted(
                                            peer(to) == 0 ? "was promoted" : "took part in a cut-over", to.revision())
                            + " the source is at revision "
                            + seen.source().status().revision() + sincePromotion(seen));
        }
        if (from == FENCED
                && (target.hasStandbyState() ? isLost(to) : peer(seen.source().status()) != target.id())) {
            return new Refusal(
                    Refusal.Kind.TARGET_LOST,
                    "the source stays fenced: this target knows nothing of its cut-over, so another may serve");
        }
        if (serves && peer(to) == 0 && to.state().id() != 0) {
            return new Refusal("the target was promoted and serves; the source is " + from + " and takes no writes");
        }
        if (from == FENCED && mode(to) == STANDBY && peer(to) != source.id()) {
            return new Refusal("the source stays fenced: its clients may have moved on to a third cluster");
        }
        return new Refusal(
                "the source is %s and the target is %s, so no cut-over between them can begin in this direction"
                        .formatted(from, mode(to)));
    }
}
