package dev.akkad.sim.options;

import java.util.Arrays;
import java.util.stream.Collectors;

/** What happens to the data in an {@code AutopilotRun}. */
public enum DataLoss {
    /** Faults and lost disks begin before the cluster is founded. */
    IN_FOUNDING,
    /** A disk is lost, and later another if a majority remains. */
    DISKS,
    /** The replacement's disk is lost with its first entries, and all processes crash. */
    LEARNER,
    /** A lost volume returns, before or after its member is replaced. */
    OLD_VOLUME,
    /** A majority is emptied while the rest is away. Nothing may happen until the volumes return. */
    MAJORITY,
    /** A journal fails its checksum. */
    JOURNAL,
    ONE_VALUE,
    /** Each member has a different value, so none may be rebuilt. */
    ALL_VALUES,
    /** All founders crash when only one of them has written its journal. */
    FIRST_WRITES,
    /** A disk is lost, and the member's URL leads now to its host and now to a twin. */
    TWINS,
    /** A twin asks from a host that the URL does not lead to, while the member is stopped for a long time. */
    IMPOSTOR,
    /** The same with a caller that has no credentials, at an address of its own. */
    STRANGER,
    /** As {@link #MAJORITY}, while the URLs of the absent members lead to the emptied ones. */
    STALE_NAMES,
    /** After a long stop, a member runs for a few seconds without its volume. */
    LATE_VOLUME,
    /** All volumes are lost, the hosts found a second cluster, and the volumes return one by one. */
    REFOUNDED,
    /** A value is wrong on the leader, and a member that was away gets a snapshot of it. */
    COPIED_VALUE,
    /** A journal is damaged on a volume without room for a second copy. */
    TIGHT_DISK,
    /** A disk is lost while another member is so far behind that it needs a snapshot. */
    LONE_COPY;

    /** Few clients and slow ticks, because each replacement takes half a minute. */
    private static final String WORLD = "seconds=40 members=3|3|5 clients=2 think-millis=400 watchers=0 answers=0"
            + " tick-millis=100 strict=1 compare-millis=5000 progress-millis=10000 compact-millis=0|5000"
            + " snapshot-entries=30|1000 catch-up-entries=10 link-mean-micros=500|5000|30000 disk-micros=500|5000"
            + " loss-permille=0|0|30 replay-permille=0|0|20 reorder-permille=0|0|100 ghosts=0|1 opening-millis=0|0|500"
            + " crash=0|3 crash-before-journal=0|0|3 pause=0|4 partition=0|4 one-way=0|0|4 clog=0|0|6"
            + " hand-over=0|0|6 strike=0|0|8 disk-stall=0|0|4 client-timeout-millis=5000 users=0|0|1 ";

    /** The overrides of a scenario in which the seed chooses one of these. */
    public static String anyOf(DataLoss... losses) {
        return Arrays.stream(losses)
                .map(loss -> Integer.toString(loss.ordinal() + 1))
                .collect(Collectors.joining("|", WORLD + Setting.AUTOPILOT.key() + "=", ""));
    }

    public boolean isInFounding() {
        return this == IN_FOUNDING || this == FIRST_WRITES;
    }

    /** Whether every member gets its data back, so that none may be removed. */
    public boolean keepsMembers() {
        return this == IMPOSTOR || this == STRANGER || this == LATE_VOLUME || this == REFOUNDED;
    }

    public static DataLoss of(Options options) {
        return values()[Math.floorMod(options.of(Setting.AUTOPILOT) - 1, values().length)];
    }

    /** Autopilot must work with and without the initial corruption check. A tie in it lets nobody start. */
    public static boolean checksAtStart(Options options) {
        return of(options) != ALL_VALUES
                && of(options) != COPIED_VALUE
                && options.stream("initial check").nextBoolean();
    }
}
