package dev.akkad.member.node;

import akka.actor.typed.ActorRef;
import dev.akkad.lineage.Lineage;
import dev.akkad.lineage.Position;
import dev.akkad.machine.Machine;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.ExitReason;
import dev.akkad.member.autopilot.Summonses;
import dev.akkad.member.codec.PeerMessage;
import dev.akkad.member.meter.Drops.Reason;
import dev.akkad.member.protocol.GuardianCommand;
import dev.akkad.member.state.MachineState;
import dev.akkad.member.state.MemberEnvironment;
import dev.akkad.member.state.PeerHistories;
import dev.akkad.member.state.PeerState;
import dev.akkad.member.state.RaftState;
import dev.akkad.raft.Message;
import dev.akkad.store.RestoreArea;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps members of different histories apart. They have the same cluster id and member ids if they were founded or
 * restored with the same flags, and Raft would take their logs for one. Thread-safe.
 */
final class HistoryGuard {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryGuard.class);
    private static final String OTHER_SNAPSHOT =
            "this member was restored from another snapshot than the majority, or only one side was;"
                    + " restore all members from one file";

    private enum Verdict {
        ADMITTED,
        /** The peer must first say whether this member has served in its history. */
        UNCONFIRMED,
        /** Nobody has announced what its history began with, and one who knows may be away. */
        UNPROVEN,
        OTHER_SNAPSHOT,
        OTHER_HISTORY
    }

    private final MemberEnvironment env;
    private final RaftState raftState;
    private final MachineState machineState;
    private final PeerState peerState;
    private final PeerHistories histories;
    private final ActorRef<GuardianCommand> guardian;

    /** For a member that started as it was restored: by history, whether an earlier disk of it has served there. */
    private final Map<Long, Boolean> hasServedIn = new ConcurrentHashMap<>();

    /** The peers whose last ping was the one that precedes {@code YouAreRemoved}. */
    private final Set<Long> turningAway = ConcurrentHashMap.newKeySet();

    HistoryGuard(MemberContext member, ActorRef<GuardianCommand> guardian) {
        this.env = member.env();
        this.raftState = member.raftState();
        this.machineState = member.machineState();
        this.peerState = member.peerState();
        this.histories = peerState.histories;
        this.guardian = guardian;
    }

    /** Takes note of a ping, and ends this member if that shows it to be outnumbered. */
    boolean admitsPing(long from, PeerMessage.RoundTrip trip) {
        Lineage theirs = Lineage.of(trip.history(), trip.source());
        boolean isNews = !histories.announcedBy(from).equals(Optional.of(theirs));
        noteFirstId(from, theirs.id());
        histories.told(from, theirs, env.clock().monotonicMillis());
        if (trip.echo() && trip.sentNanos() == 0) {
            turningAway.add(from);
        } else {
            turningAway.remove(from);
        }
        Verdict verdict = judge(theirs);
        histories.admit(from, verdict == Verdict.ADMITTED);
        if (verdict == Verdict.UNCONFIRMED && !trip.echo()) {
            peerState.send(from, new PeerMessage.AmIKnown());
        }
        if (verdict == Verdict.ADMITTED || verdict == Verdict.UNCONFIRMED) {
            return true;
        }
        if (isNews && verdict != Verdict.OTHER_HISTORY) {
            LOG.error(
                    "ignoring member {}: it {} restored from another snapshot, or only one of the two was restored",
                    Long.toHexString(from),
                    verdict == Verdict.UNPROVEN ? "may be" : "was");
        }
        if (verdict != Verdict.UNPROVEN && isOutnumberedBy(theirs)) {
            guardian.tell(new GuardianCommand.Fatal(ExitReason.REFUSED, reason(verdict, theirs), null));
        }
        return drop(from, verdict);
    }

    /** Judges a message by the history that it names, and by its sender's last ping. */
    boolean admits(long from, PeerMessage message) {
        if (!histories.isReplayed()) {
            return message instanceof PeerMessage.AmIKnown; // the journal may begin another history
        }
        Optional<Lineage> announced = histories.announcedBy(from);
        Lineage theirs = announced.orElse(Lineage.UNKNOWN);
        long named = historyIn(message);
        if (named != 0 && named != theirs.id()) {
            noteFirstId(from, named);
            theirs = Lineage.of(named, theirs.id() == 0 ? theirs.snapshot() : 0);
        }
        Verdict verdict = judge(theirs);
        histories.admit(from, verdict == Verdict.ADMITTED && announced.isPresent());
        if (message instanceof PeerMessage.YouAreKnown known && verdict == Verdict.UNCONFIRMED) {
            Machine machine = machineState.opened();
            hasServedIn.putIfAbsent(
                    theirs.id(),
                    known.started()
                            && (machine == null
                                    || !machine.isPublished(env.settings().memberId())));
            return false;
        } else if (message instanceof PeerMessage.YouAreRemoved) {
            return believesRemoval(from, verdict, announced);
        } else if (message instanceof PeerMessage.AmIKnown || message instanceof PeerMessage.YouAreKnown) {
            return verdict != Verdict.OTHER_HISTORY || drop(from, verdict); // a wiped founder must learn what it is
        } else if (announced.isEmpty() && own().isFromSnapshot() && (named == 0 || histories.own() == 0)) {
            peerState.send(from, PeerProbe.roundTrip(env, raftState, peerState, 0, false));
            return drop(from, Verdict.UNPROVEN);
        } else if (verdict == Verdict.UNCONFIRMED) {
            peerState.send(from, new PeerMessage.AmIKnown());
        } else if (verdict != Verdict.ADMITTED
                && isHeartbeat(message)
                && isLoneFounder()
                && !histories.isDismissed(theirs.id())) {
            contest(theirs.id());
        }
        return verdict == Verdict.ADMITTED || drop(from, verdict);
    }

    /** A peer that was restored alike and had no id a moment ago has it from this restore. */
    private void noteFirstId(long peer, long id) {
        if (id != 0 && histories.own() == 0 && histories.announcedBy(peer).equals(Optional.of(own()))) {
            hasServedIn.putIfAbsent(id, false);
        }
    }

    /** A ping precedes that message, except from a release without ids. */
    private boolean believesRemoval(long from, Verdict verdict, Optional<Lineage> announced) {
        if (announced.isEmpty()) {
            return histories.own() == 0 && histories.lineage().kind() != Lineage.Kind.RESTORED;
        }
        if (histories.own() != 0 && announced.get().id() != 0 && !turningAway.contains(from)) {
            return drop(from, Verdict.OTHER_HISTORY); // an earlier ping may predate a forcing
        }
        if (verdict == Verdict.UNCONFIRMED) {
            hasServedIn.putIfAbsent(announced.get().id(), true);
        }
        return verdict == Verdict.ADMITTED || drop(from, verdict);
    }

    private void contest(long history) {
        long now = env.clock().monotonicMillis();
        if (!histories.isContested(now)) {
            LOG.error(
                    "this member founded a cluster alone, but the leader of history"
                            + " {} lists it, so it does not begin to serve."
                            + " If this lasts, replace it in that cluster, or stop that cluster's members",
                    Long.toHexString(history));
        }
        histories.contest(now);
    }

    private static long historyIn(PeerMessage message) {
        if (message instanceof PeerMessage.RaftBatch batch) {
            return batch.history();
        }
        return message instanceof PeerMessage.HashAnswer answer ? answer.history() : 0;
    }

    private static boolean isHeartbeat(PeerMessage message) {
        return message instanceof PeerMessage.RaftBatch batch
                && batch.messages().stream().anyMatch(Message.Heartbeat.class::isInstance);
    }

    private boolean drop(long from, Verdict verdict) {
        env.dropped(verdict == Verdict.OTHER_HISTORY ? Reason.OTHER_HISTORY : Reason.OTHER_SNAPSHOT, from);
        return false;
    }

    private Lineage own() {
        return Lineage.of(histories.own(), histories.snapshot());
    }

    private Verdict judge(Lineage theirs) {
        Lineage own = own();
        if (Position.of(own).isOfOtherHistoryThan(Position.of(theirs))) {
            return own.hasOtherSnapshotThan(theirs) ? Verdict.OTHER_SNAPSHOT : Verdict.OTHER_HISTORY;
        }
        return own.id() == 0 && theirs.id() != 0 ? judgeWithoutId(theirs) : Verdict.ADMITTED;
    }

    /** Any other member without an id is new, behind, or of an older release, and has to trust its peers. */
    private Verdict judgeWithoutId(Lineage theirs) {
        if (histories.lineage().kind() != Lineage.Kind.RESTORED) {
            return isLoneFounder() ? Verdict.OTHER_HISTORY : Verdict.ADMITTED;
        } else if (theirs.snapshot() == 0 && !histories.isAnnounced(Lineage.of(theirs.id(), histories.snapshot()))) {
            return Verdict.UNPROVEN;
        }
        Boolean hasServed = hasServedIn.get(theirs.id());
        if (hasServed != null) {
            return hasServed ? Verdict.OTHER_HISTORY : Verdict.ADMITTED;
        }
        return histories.replayedIndex() <= RestoreArea.INDEX ? Verdict.UNCONFIRMED : Verdict.ADMITTED;
    }

    private boolean isLoneFounder() {
        Machine machine = machineState.opened();
        return machine == null || machine.members().isEmpty()
                ? histories.storedIndex() == 0 && env.settings().founding().size() == 1
                : Summonses.isLoneFounder(machine);
    }

    /** It can then never serve. Until a forcing is applied, the state machine still lists the removed voters. */
    private boolean isOutnumberedBy(Lineage theirs) {
        Machine machine = machineState.opened();
        if (machine == null || !histories.isReplayed() || machine.lineage().id() != histories.own()) {
            return false;
        }
        List<MemberRecord> voters =
                machine.members().stream().filter(member -> !member.learner()).toList();
        long alike = voters.stream()
                .flatMap(voter -> histories.announcedBy(voter.id()).stream())
                .filter(other -> theirs.id() == 0 ? other.equals(theirs) : other.id() == theirs.id())
                .count();
        return 2 * alike > voters.size();
    }

    private String reason(Verdict verdict, Lineage theirs) {
        if (verdict == Verdict.OTHER_SNAPSHOT) {
            return OTHER_SNAPSHOT;
        } else if (histories.own() == 0) {
            return ("this member has served in history %x before, which the"
                            + " majority still runs, and was restored since."
                            + " Its files are unchanged. Stop the other members and"
                            + " restore them too, or replace this member"
                            + " with an empty one")
                    .formatted(theirs.id());
        }
        return ("this member has history %x, but the majority has history %x, of another founding or restore."
                        + " Its files are unchanged. If they are the right ones, stop the other members and start them"
                        + " on their own data of history %1$x; if not, replace this member with an empty one")
                .formatted(histories.own(), theirs.id());
    }
}
