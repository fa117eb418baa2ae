package dev.akkad.member.peer;

import static dev.akkad.member.peer.codec.PeerMessage.RoundTrip.UNTIMED;

import akka.actor.typed.ActorRef;
import dev.akkad.machine.Machine;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.health.meter.Drops.Reason;
import dev.akkad.member.membership.autopilot.Summonses;
import dev.akkad.member.membership.belonging.PeerRules;
import dev.akkad.member.membership.belonging.PeerRules.Admission;
import dev.akkad.member.membership.belonging.PeerRules.Peer;
import dev.akkad.member.membership.belonging.PeerRules.Topic;
import dev.akkad.member.membership.belonging.Self;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.peer.state.PeerHistories;
import dev.akkad.member.peer.state.PeerState;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import dev.akkad.member.runtime.supervision.ExitReason;
import dev.akkad.raft.Message;
import dev.akkad.store.RestoreArea;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps members of different histories apart: gathers the facts for the {@link PeerRules}, and acts. Thread-safe. */
final class HistoryGuard {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryGuard.class);

    private final MemberEnvironment env;
    private final MemberContext member;
    private final PeerState peerState;
    private final PeerHistories histories;
    private final ActorRef<GuardianCommand> guardian;

    /** See {@link Self.Restored}. */
    private final Map<Long, Boolean> hasServedIn = new ConcurrentHashMap<>();

    /** The peers whose last ping was the one that precedes {@code YouAreRemoved}. */
    private final Set<Long> turningAway = ConcurrentHashMap.newKeySet();

    HistoryGuard(MemberContext member, ActorRef<GuardianCommand> guardian) {
        this.env = member.env();
        this.member = member;
        this.peerState = member.peerState();
        this.histories = peerState.histories;
        this.guardian = guardian;
    }

    /** Takes note of a ping, and ends this member if that shows it to be outnumbered. */
    boolean admitsPing(long from, PeerMessage.RoundTrip trip) {
        Lineage theirs = Lineage.of(trip.history(), trip.source());
        Optional<Lineage> before = histories.announcedBy(from);
        // First, or another thread could see the id without what is known of it.
        noteFirstId(histories.lineage(), before, theirs);
        histories.told(from, theirs, env.clock().monotonicMillis());
        if (trip.mayPrecedeRemoval()) {
            turningAway.add(from);
        } else {
            turningAway.remove(from);
        }
        Self self = self(histories.lineage());
        histories.admit(from, PeerRules.mayAddress(self, new Peer(Optional.of(theirs), theirs)));
        Admission admission = PeerRules.ofHistory(self, theirs);
        if (admission == Admission.UNCONFIRMED && !trip.echo()) {
            peerState.send(from, new PeerMessage.AmIKnown());
        }
        if (admission == Admission.ADMITTED || admission == Admission.UNCONFIRMED) {
            return true;
        }
        if (admission != Admission.OTHER_HISTORY && !before.equals(Optional.of(theirs))) {
            LOG.error(
                    "ignoring member {}: it {} restored from another snapshot, or only one of the two was restored",
                    Long.toHexString(from),
                    admission == Admission.UNPROVEN ? "may be" : "was");
        }
        if (admission != Admission.UNPROVEN) {
            exitIfOutnumbered(theirs);
        }
        countDrop(from, admission);
        return false;
    }

    boolean admits(long from, PeerMessage message) {
        if (!histories.isReplayed()) {
            return message instanceof PeerMessage.AmIKnown; // the journal may begin another history
        }
        Peer peer = new Peer(histories.announcedBy(from), historyIn(message));
        Lineage theirs = peer.lineage();
        Lineage recorded = histories.lineage();
        noteFirstId(recorded, peer.announced(), theirs);
        Self self = self(recorded);
        histories.admit(from, PeerRules.mayAddress(self, peer));
        Admission admission = PeerRules.ofMessage(self, peer, topic(from, message));
        switch (admission) {
            case ADMITTED, UNPROVEN_REMOVAL -> {}
            case OTHER_HISTORY, OTHER_SNAPSHOT, UNPROVEN -> contestIfAddressed(message, theirs);
            case UNCONFIRMED -> peerState.send(from, new PeerMessage.AmIKnown());
            case HAS_NOT_SERVED -> hasServedIn.putIfAbsent(theirs.id(), false);
            case HAS_SERVED, WAS_REMOVED -> hasServedIn.putIfAbsent(theirs.id(), true);
            case UNANNOUNCED -> peerState.send(from, PeerProbe.roundTrip(member, UNTIMED, false));
        }
        countDrop(from, admission);
        return admission == Admission.ADMITTED;
    }

    private void countDrop(long from, Admission admission) {
        switch (admission) {
            case OTHER_HISTORY -> env.dropped(Reason.OTHER_HISTORY, from);
            case OTHER_SNAPSHOT, UNPROVEN, UNCONFIRMED, UNANNOUNCED, WAS_REMOVED ->
                env.dropped(Reason.OTHER_SNAPSHOT, from);
            case ADMITTED, HAS_SERVED, HAS_NOT_SERVED, UNPROVEN_REMOVAL -> {}
        }
    }

    private void noteFirstId(Lineage recorded, Optional<Lineage> before, Lineage theirs) {
        if (PeerRules.isOfThisRestore(histories.announced(recorded), before, theirs)) {
            hasServedIn.putIfAbsent(theirs.id(), false);
        }
    }

    private Self self(Lineage recorded) {
        Lineage own = histories.announced(recorded);
        if (own.hasId()) {
            return new Self.Named(own);
        }
        if (recorded.kind() != Lineage.Kind.RESTORED) {
            return isLoneFounder() ? new Self.LoneFounder(own) : new Self.Newcomer(own);
        }
        Machine machine = member.machineState().opened();
        return new Self.Restored(
                own,
                histories.replayedIndex() > RestoreArea.INDEX,
                machine != null && machine.isPublished(env.settings().memberId()),
                histories.announcedWith(own.snapshot()),
                Map.copyOf(hasServedIn));
    }

    private boolean isLoneFounder() {
        Machine machine = member.machineState().opened();
        return machine == null || machine.members().isEmpty()
                ? histories.storedIndex() == 0 && env.settings().founding().size() == 1
                : Summonses.isLoneFounder(machine);
    }

    private static Lineage historyIn(PeerMessage message) {
        if (message instanceof PeerMessage.RaftBatch batch) {
            return Lineage.ofId(batch.history());
        }
        return message instanceof PeerMessage.HashAnswer answer ? Lineage.ofId(answer.history()) : Lineage.UNKNOWN;
    }

    private Topic topic(long from, PeerMessage message) {
        if (message instanceof PeerMessage.YouAreKnown known) {
            return known.started() ? Topic.KNOWN_AS_STARTED : Topic.KNOWN_AS_NEW;
        }
        if (message instanceof PeerMessage.YouAreRemoved) {
            return turningAway.contains(from) ? Topic.REMOVAL : Topic.BARE_REMOVAL;
        }
        return message instanceof PeerMessage.AmIKnown ? Topic.QUESTION : Topic.OTHER;
    }

    /** A lone founder does not begin to serve while the leader of another history addresses it. */
    private void contestIfAddressed(PeerMessage message, Lineage theirs) {
        boolean isFromLeader = message instanceof PeerMessage.RaftBatch batch
                && batch.messages().stream().anyMatch(Message.Heartbeat.class::isInstance);
        if (!isFromLeader || !isLoneFounder() || histories.dismissed().contains(theirs.id())) {
            return;
        }
        long now = env.clock().monotonicMillis();
        if (!histories.isContested(now)) {
            LOG.error(
                    "this member founded a cluster alone, but the leader of history {} lists it, so it does not begin"
                            + " to serve. If this lasts, replace it in that cluster, or stop that cluster's members",
                    Long.toHexString(theirs.id()));
        }
        histories.contest(now);
    }

    private void exitIfOutnumbered(Lineage theirs) {
        Machine machine = member.machineState().opened();
        // Until a forcing is applied, the state machine still lists the removed voters.
        if (machine == null || !histories.isReplayed() || machine.lineage().id() != histories.own()) {
            return;
        }
        List<Optional<Lineage>> voters = MemberRecord.voters(machine.members()).stream()
                .map(histories::announcedBy)
                .toList();
        PeerRules.exitReason(histories.announced(histories.lineage()), theirs, voters)
                .ifPresent(reason -> guardian.tell(new GuardianCommand.Fatal(ExitReason.REFUSED, reason, null)));
    }
}
