package dev.akkad.member.consensus;

import static java.util.concurrent.CompletableFuture.completedFuture;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.member.consensus.witness.WitnessClient;
import dev.akkad.member.membership.recovery.Candidate;
import dev.akkad.member.membership.recovery.Evidence;
import dev.akkad.member.membership.recovery.Kin;
import dev.akkad.member.membership.recovery.Lookout;
import dev.akkad.member.membership.recovery.Notes;
import dev.akkad.member.membership.recovery.RecoveryRules;
import dev.akkad.member.membership.recovery.RecoverySettings;
import dev.akkad.member.peer.state.PeerHistories;
import dev.akkad.member.runtime.protocol.RaftCommand;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.member.runtime.supervision.ExitReason;
import dev.akkad.member.runtime.time.Durations;
import dev.akkad.raft.Membership;
import dev.akkad.raft.RaftLog;
import dev.akkad.store.RestoreArea;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out the {@link RecoveryRules} before a forced or restored member takes part, or writes anything. */
final class RecoveryCheck {
    private static final Logger LOG = LoggerFactory.getLogger(RecoveryCheck.class);
    private static final String REFUSAL = "its %s would replace a cluster that may still live. %s Nothing was changed."
            + " To keep that cluster, %s. Only if no old member will take writes again, %s";

    private record Answered(RecoveryCheck asker, Supplier<Behavior<RaftCommand>> next)
            implements RaftCommand.Internal {}

    private final RaftRecovery recovery;
    private final Function<Notes, Behavior<RaftCommand>> next;
    private final Lookout lookout;
    private final Optional<WitnessClient> witness;
    private final Membership membership;
    private final Notes notes;
    private final boolean isRestored;
    private final boolean isForced;
    private final Candidate candidate;

    /** Whether the backup's heartbeat advances. It is watched while the members are asked. */
    private CompletableFuture<Boolean> pulse = completedFuture(false);

    private int looks;
    private boolean hasAwaitedFellow;

    /** @param next gets what the member must note before it takes part */
    static Behavior<RaftCommand> before(
            Function<Notes, Behavior<RaftCommand>> next, RaftLog log, boolean forces, RaftRecovery recovery) {
        RecoveryCheck check = new RecoveryCheck(next, log, forces, recovery);
        if (!check.isRestored && !check.isForced) {
            return next.apply(check.notes);
        }
        return check.start();
    }

    private RecoveryCheck(
            Function<Notes, Behavior<RaftCommand>> next, RaftLog log, boolean forces, RaftRecovery recovery) {
        this.recovery = recovery;
        this.next = next;
        this.lookout = recovery.peerState().recovery.lookout();
        this.witness = recovery.peerState().pair.store().map(WitnessClient::new);
        this.membership = log.membership();
        this.notes = Notes.decode(log.notes());
        PeerHistories histories = recovery.peerState().histories;
        MemberSettings settings = recovery.env().settings();
        boolean hasOthers = membership.all().size() > 1;
        this.isForced = forces && (hasOthers || membership.witness().exists());
        this.isRestored = histories.lineage().kind() == Lineage.Kind.RESTORED
                && log.lastIndex() <= RestoreArea.INDEX
                && !notes.restore().isStandby(); // a standby replaces nothing
        this.candidate = new Candidate(
                settings.clusterId(),
                settings.memberId(),
                hasOthers && !isForced ? histories.snapshot() : 0,
                new Kin(
                        histories.lineage(),
                        membership.witness().id(),
                        notes.restore().formerMembers()),
                Objects.hash(
                        settings.memberId(),
                        histories.own(),
                        log.lastIndex(),
                        notes.restore().nonce()),
                isRestored ? notes.restore().settled() : Set.of());
    }

    private Behavior<RaftCommand> start() {
        if (candidate.needsBackup()) {
            pulse = lookout.backupAdvances();
        }
        var unused = pulse.thenAccept(advances -> {
            if (!advances) {
                recovery.peerState().recovery.markStarted();
            }
        });
        return look();
    }

    private Behavior<RaftCommand> look() {
        // Without a fence, a copy of the data may run beside the cluster that it was taken from.
        List<String> former =
                isRestored && witness.isPresent() ? notes.restore().formerUrls() : List.of();
        CompletableFuture<Evidence.Witness> ofWitness = witness.map(Evidence.Witness::of)
                .orElseGet(() -> completedFuture(
                        membership.witness().exists() ? new Evidence.Witness.Unnamed() : new Evidence.Witness.None()));
        return await(
                lookout.members(isForced, former)
                        .thenCombine(ofWitness, (members, found) -> new Evidence(members, false, found)),
                seen -> {
                    if (!pulse.isDone() && RecoveryRules.needsHeartbeat(candidate, seen)) {
                        LOG.info("watching the backup's heartbeat, in case the cluster still serves");
                        return await(pulse, advances -> look());
                    }
                    looks++;
                    return decide(new Evidence(seen.members(), pulse.getNow(false), seen.witness()));
                });
    }

    private Behavior<RaftCommand> decide(Evidence seen) {
        RecoverySettings chosen = recovery.peerState().recovery.settings();
        RecoveryRules.Decision decision =
                RecoveryRules.decide(candidate, seen, looks == 1, chosen.confirmation()::equals);
        if (decision instanceof RecoveryRules.Proceed proceed) {
            return fence(proceed, seen);
        } else if (decision instanceof RecoveryRules.Refuse refuse) {
            String act = isForced ? "setting force-new-cluster" : "restored data";
            String wayBack = isForced ? "remove that setting" : "move these data away";
            return recovery.end(
                    ExitReason.REFUSED,
                    REFUSAL.formatted(act, refuse.seen(), wayBack, chosen.advice(refuse.confirmation())));
        } else if (decision == RecoveryRules.Wait.FELLOW && !hasAwaitedFellow) {
            hasAwaitedFellow = true;
            LOG.warn("waiting for another member that was restored from this snapshot. If the other member of the pair"
                    + " still serves, restore and force nothing, and replace this one");
        }
        return Behaviors.withTimers(timers -> {
            timers.startSingleTimer(
                    RaftMember.AskAgain.INSTANCE,
                    Durations.times(recovery.env().settings().timing().electionTimeout(), RecoveryRules.PAUSE));
            return recovery.waiting(RaftRecovery.on(RaftMember.AskAgain.class, again -> look()));
        });
    }

    private Behavior<RaftCommand> fence(RecoveryRules.Proceed proceed, Evidence seen) {
        if (proceed.fence().isEmpty()) {
            return goOn(proceed);
        }
        LOG.warn("fencing the witness, so that no member of the former pair goes on alone");
        return await(
                witness.orElseThrow().fence(proceed.fence()).handle((done, failure) -> Optional.ofNullable(failure)),
                failure ->
                        failure.isEmpty() ? goOn(proceed) : decide(seen.with(Evidence.Witness.failed(failure.get()))));
    }

    private Behavior<RaftCommand> goOn(RecoveryRules.Proceed proceed) {
        proceed.overruled()
                .forEach(objection -> LOG.warn("going on, as confirmed, in spite of this: {}", objection.seen()));
        Notes owing = notes.withFenceOwed(proceed.owesFence());
        // A restored member is checked at each start until its log has grown.
        return next.apply(isRestored ? owing.with(notes.restore().settling(proceed.overruledKeys())) : owing);
    }

    private <T> Behavior<RaftCommand> await(CompletableFuture<T> answer, Function<T, Behavior<RaftCommand>> then) {
        return Behaviors.setup(context -> {
            context.pipeToSelf(answer, (value, failure) -> new Answered(this, () -> then.apply(answer.join())));
            // An answer for an earlier incarnation of the actor would go on with that one's log.
            return recovery.waiting(RaftRecovery.on(
                    Answered.class,
                    answered -> answered.asker() == this ? answered.next().get() : Behaviors.same()));
        });
    }
}
