package dev.akkad.member.membership.recovery;

import dev.akkad.machine.lineage.Lineage;

/**
 * A member that has answered.
 *
 * @param name for an operator
 * @param history its id and its snapshot
 * @param voters how many its cluster has; 0 if it is none of them
 */
public record Sighting(String name, long clusterId, long memberId, Lineage history, int voters, Activity activity) {
    /** The names are sent to peers. */
    public enum Activity {
        /** It takes no writes, and cannot without other members. */
        IDLE,
        /** The same, and if it was restored, it has yet to see that the backup's heartbeat has stopped. */
        STARTING,
        /** It is about to go on alone, by {@code --force-new-cluster}. */
        FORCING,
        /** It has a leader, or can take over from the other member of its pair. */
        SERVING;

        boolean mayServeAlone() {
            return this == FORCING || this == SERVING;
        }
    }

    /** What a member says of itself. */
    public record Standing(Lineage history, Activity activity) {}

    /** For a cluster that is known to serve, whatever its ids are. */
    public static Sighting serving(String name) {
        return new Sighting(name, 0, 0, Lineage.UNKNOWN, 0, Activity.SERVING);
    }
}
