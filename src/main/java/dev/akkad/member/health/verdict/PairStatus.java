package dev.akkad.member.health.verdict;

import dev.akkad.base.Bytes;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Where a cluster with a witness stands, as one of its members sees it. */
public sealed interface PairStatus {
    /** Either member may fail. */
    record Healthy() implements PairStatus {}

    /**
     * The loss of a member may stop the cluster.
     *
     * @param member the one that has the obstacle
     * @param detail the storage's error, if there is one
     */
    record NoFailover(Obstacle obstacle, long member, String detail) implements PairStatus {}

    /**
     * The survivor is the only voter.
     *
     * @param absent 0 = the other member was removed
     * @param takeover empty if it is alone through that removal
     */
    record OneCopy(long survivor, long absent, Optional<Takeover> takeover) implements PairStatus {}

    /**
     * This member takes no writes, because its peer may have gone on alone.
     *
     * @param peer 0 = it was removed
     * @param revision this member's; forcing it would lose any later write
     */
    record Waiting(Obstacle obstacle, long peer, long revision, String detail) implements PairStatus {}

    /** There are more than two voters, so the witness is not used. */
    record Suspended() implements PairStatus {}

    /** The kinds of status, as metrics and pages name them. */
    enum State {
        HEALTHY,
        NO_FAILOVER,
        ONE_COPY,
        WAITING,
        SUSPENDED
    }

    default State state() {
        if (this instanceof NoFailover) {
            return State.NO_FAILOVER;
        } else if (this instanceof OneCopy) {
            return State.ONE_COPY;
        } else if (this instanceof Waiting) {
            return State.WAITING;
        }
        return this instanceof Healthy ? State.HEALTHY : State.SUSPENDED;
    }

    /** Whether this member waits, and knows that only its peer can serve. */
    default boolean hasLostClaim() {
        return this instanceof Waiting waiting && waiting.obstacle() == Obstacle.CLAIM_LOST;
    }

    /** For the log. */
    default String summary() {
        if (this instanceof NoFailover status) {
            return "no failover: %s on member %x".formatted(status.obstacle(), status.member());
        } else if (this instanceof OneCopy status) {
            return "one copy, on member %x".formatted(status.survivor());
        } else if (this instanceof Waiting status) {
            return "waiting: " + status.obstacle();
        }
        return this instanceof Healthy ? "healthy" : "suspended";
    }

    /** @param revision both members have the writes up to this one */
    record Takeover(long wallMillis, long revision) {
        public Bytes encode() {
            return Bytes.wrap(ByteBuffer.allocate(2 * Long.BYTES)
                    .putLong(wallMillis)
                    .putLong(revision)
                    .array());
        }

        public static Optional<Takeover> decode(Bytes note) {
            ByteBuffer in = ByteBuffer.wrap(note.toByteArray());
            return in.remaining() < 2 * Long.BYTES
                    ? Optional.empty()
                    : Optional.of(new Takeover(in.getLong(), in.getLong()));
        }
    }

    /** Why a member could not take over. Members send the ordinals to each other, so add constants only at the end. */
    enum Obstacle {
        /** It runs without {@code --witness-file}. */
        NOT_CONFIGURED,
        /** Its check of the witness is under way. */
        UNCHECKED,
        /** The witness does not answer it, or answers with an error. */
        UNREACHABLE,
        /** The witness has no marker for this pairing. Two running members set it up by themselves. */
        NOT_SET_UP,
        /** It cannot find the marker or the token that the other member has written. */
        NOT_SHARED,
        /** The storage has overwritten an object in spite of the write's condition. */
        IGNORES_CONDITIONS,
        /** Another cluster uses the witness. */
        FOREIGN,
        /** This cluster was forced or restored elsewhere. */
        FENCED,
        /** The witness or a peer knows of more than its disk does. */
        OUTDATED,
        /** Its peer has another history, or has removed it. */
        OTHER_HISTORY,
        /** It has sent a claim, and has not learned the result or taken over yet. */
        CLAIM_OPEN,
        /** Its peer owns the claim. */
        CLAIM_LOST,
        STOPPING,
        /** It is opening its store, or has a CORRUPT alarm. */
        UNFIT,
        /** It is short of disk or heap, or far behind in applying. */
        STRAINED,
        /** A change of the voters or of the witness is not confirmed yet. */
        CHANGING,
        /** It does not answer, or holds up commits. */
        SILENT,
        /** It is the only voter, and has never had a witness. */
        NO_PEER,
        /** It has been away, and gRPC's clients may not have dialled it again. No member sends this one. */
        REDIAL
    }
}
