package dev.akkad.member.membership.belonging;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.lineage.Position;
import java.util.List;
import java.util.Optional;

/**
 * Decides whose messages a member takes. Two histories have the same cluster id and member ids if they were founded or
 * restored with the same flags, and Raft would take their logs for one.
 */
public final class PeerRules {
    /** Every reason but the first keeps the message from the actors. */
    public enum Admission {
        ADMITTED,
        OTHER_HISTORY,
        OTHER_SNAPSHOT,
        /** Nobody has announced what the peer's history began with, and one who knows may be away. */
        UNPROVEN,
        /** The peer must first say whether an earlier disk of this restored member has served in its history. */
        UNCONFIRMED,
        /** It says no, so its history is of this restore. */
        HAS_NOT_SERVED,
        /** It says yes, so its history is of an earlier restore. */
        HAS_SERVED,
        /** It says that this member was removed, which shows the same. */
        WAS_REMOVED,
        /** The peer must first be pinged, because only a ping says what its history began with. */
        UNANNOUNCED,
        /** A removal without any ping is from a release without ids, which may be of another history. */
        UNPROVEN_REMOVAL
    }

    /** What a message is about, as far as the rules care. */
    public enum Topic {
        /** {@code AmIKnown}. */
        QUESTION,
        /** {@code YouAreKnown}, as a member that has published itself. */
        KNOWN_AS_STARTED,
        /** {@code YouAreKnown}, as one that has not. */
        KNOWN_AS_NEW,
        /** {@code YouAreRemoved}, after the ping that belongs to it. */
        REMOVAL,
        /** The same without that ping. */
        BARE_REMOVAL,
        OTHER
    }

    /**
     * @param announced in its last ping; empty if it has been silent
     * @param named as much as the message itself says of its history
     */
    public record Peer(Optional<Lineage> announced, Lineage named) {
        /** The message is newer than the ping. A first id changes nothing else of a history. */
        public Lineage lineage() {
            Lineage pinged = announced.orElse(Lineage.UNKNOWN);
            if (!named.hasId() || named.id() == pinged.id()) {
                return pinged;
            }
            return pinged.hasId() ? named : Lineage.of(named.id(), pinged.snapshot());
        }
    }

    private PeerRules() {}

    /** For a ping. It returns one of the first five reasons. */
    public static Admission ofHistory(Self self, Lineage theirs) {
        Lineage own = self.lineage();
        if (Position.of(own).isOfOtherHistoryThan(Position.of(theirs))) {
            return own.hasOtherSnapshotThan(theirs) ? Admission.OTHER_SNAPSHOT : Admission.OTHER_HISTORY;
        }
        if (theirs.hasId() && self instanceof Self.LoneFounder) {
            return Admission.OTHER_HISTORY;
        }
        if (theirs.hasId() && self instanceof Self.Restored restored) {
            return afterRestore(restored, theirs);
        }
        return Admission.ADMITTED;
    }

    private static Admission afterRestore(Self.Restored self, Lineage theirs) {
        if (!theirs.knowsSnapshot() && !self.ofSameSnapshot().contains(theirs.id())) {
            return Admission.UNPROVEN;
        }
        Boolean hasServed = self.hasServedIn().get(theirs.id());
        if (hasServed != null) {
            return hasServed ? Admission.OTHER_HISTORY : Admission.ADMITTED;
        }
        return self.hasRun() ? Admission.ADMITTED : Admission.UNCONFIRMED;
    }

    public static Admission ofMessage(Self self, Peer peer, Topic topic) {
        Admission history = ofHistory(self, peer.lineage());
        return switch (topic) {
            case QUESTION -> ofQuestionOrAnswer(history);
            case KNOWN_AS_STARTED, KNOWN_AS_NEW -> ofAnswer(self, topic, history);
            case REMOVAL, BARE_REMOVAL -> ofRemoval(self, peer, topic, history);
            case OTHER -> needsPing(self, peer) ? Admission.UNANNOUNCED : history;
        };
    }

    /** A wiped founder must learn what it is, whatever its peers were restored from. */
    private static Admission ofQuestionOrAnswer(Admission history) {
        return history == Admission.OTHER_HISTORY ? history : Admission.ADMITTED;
    }

    private static Admission ofAnswer(Self self, Topic topic, Admission history) {
        if (history == Admission.UNCONFIRMED && self instanceof Self.Restored restored) {
            boolean wasAnotherDisk = topic == Topic.KNOWN_AS_STARTED && !restored.isPublished();
            return wasAnotherDisk ? Admission.HAS_SERVED : Admission.HAS_NOT_SERVED;
        }
        return ofQuestionOrAnswer(history);
    }

    private static Admission ofRemoval(Self self, Peer peer, Topic topic, Admission history) {
        if (peer.announced().isEmpty()) {
            boolean isNew = self instanceof Self.Newcomer || self instanceof Self.LoneFounder;
            return isNew ? Admission.ADMITTED : Admission.UNPROVEN_REMOVAL;
        }
        boolean bothHaveIds = self instanceof Self.Named && peer.lineage().hasId();
        if (bothHaveIds && topic == Topic.BARE_REMOVAL) {
            return Admission.OTHER_HISTORY; // its last ping may predate a forcing
        }
        return history == Admission.UNCONFIRMED ? Admission.WAS_REMOVED : history;
    }

    private static boolean needsPing(Self self, Peer peer) {
        boolean bothHaveIds = self instanceof Self.Named && peer.named().hasId();
        return self.lineage().isFromSnapshot() && peer.announced().isEmpty() && !bothHaveIds;
    }

    /** Whether a member without an id may send its log to the peer, which could not tell it from its own history's. */
    public static boolean mayAddress(Self self, Peer peer) {
        return !(self instanceof Self.Named)
                && peer.announced().isPresent()
                && ofHistory(self, peer.lineage()) == Admission.ADMITTED;
    }

    /** A peer that was restored alike, and had no id a moment ago, has its id from this restore. */
    public static boolean isOfThisRestore(Lineage own, Optional<Lineage> before, Lineage now) {
        return !own.hasId() && now.hasId() && before.equals(Optional.of(own));
    }

    /**
     * Why a member must exit: a majority of its voters has one other history, so it can never serve.
     *
     * @param theirs of a peer that is not admitted for another history or snapshot
     * @param voters what each voter announces
     */
    public static Optional<String> exitReason(Lineage own, Lineage theirs, List<Optional<Lineage>> voters) {
        long alike = voters.stream()
                .flatMap(Optional::stream)
                .filter(other -> theirs.hasId() ? other.id() == theirs.id() : other.equals(theirs))
                .count();
        if (2 * alike <= voters.size()) {
            return Optional.empty();
        }
        if (own.hasOtherSnapshotThan(theirs)) {
            return Optional.of("this member was restored from another snapshot than the majority, or only one side"
                    + " was; restore all members from one file");
        }
        String text = own.hasId()
                ? "this member has history %1$x, but the majority has history %2$x, of another founding or restore."
                        + " Its files are unchanged. If they are the right ones, stop the other members and start them"
                        + " on their own data of history %1$x; if not, replace this member with an empty one"
                : "this member has served in history %2$x before, which the majority still runs, and was restored"
                        + " since. Its files are unchanged. Stop the other members and restore them too, or replace"
                        + " this member with an empty one";
        return Optional.of(text.formatted(own.id(), theirs.id()));
    }
}
