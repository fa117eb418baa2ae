package dev.akkad.member.peer.codec;

/**
 * What a member announces so that priorities and distances can choose the leader.
 *
 * @param appliedIndex 0 while the member is unfit to lead
 * @param transfers the number of the latest leadership transfer that it knows of; 0 = none
 * @param transferAgeMillis the time since that transfer
 * @param waitMillis how long a voter must be in sync before the next one
 */
public record Candidacy(int priority, long appliedIndex, long transfers, long transferAgeMillis, long waitMillis) {
    /** Of a cluster without priorities, whose members are near each other. */
    public static final Candidacy NONE = new Candidacy(0, 0, 0, 0, 0);
}
