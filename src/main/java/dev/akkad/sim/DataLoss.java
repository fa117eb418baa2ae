package dev.akkad.sim;

import java.util.Arrays;
import java.util.stream.Collectors;

/** What happens to the data in an {@link AutopilotRun}. */
enum DataLoss {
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
    FIRST_WRITES;

    /** Few clients and slow ticks, because each replacement takes half a minute. */
    private static final String WORLD = "seconds=40 members=3|3|5 clients=2 think-millis=400 watchers=0 answers=0"
            + " tick-millis=100 strict=1 compare-millis=5000 progress-millis=10000 compact-millis=0|5000"
            + " snapshot-entries=30|1000 catch-up-entries=10 link-mean-micros=500|5000|30000 disk-micros=500|5000"
            + " loss-permille=0|0|30 replay-permille=0|0|20 reorder-permille=0|0|100 ghosts=0|1 opening-millis=0|0|500"
            + " crash=0|3 crash-before-journal=0|0|3 pause=0|4 partition=0|4 one-way=0|0|4 clog=0|0|6"
            + " hand-over=0|0|6 strike=0|0|8 disk-stall=0|0|4 client-timeout-millis=5000 ";

    /** The overrides of a scenario in which the seed chooses one of these. */
    static String anyOf(DataLoss... losses) {
        return Arrays.stream(losses)
                .map(loss -> Integer.toString(loss.ordinal() + 1))
                .collect(Collectors.joining("|", WORLD + Setting.AUTOPILOT.key() + "=", ""));
    }

    boolean isInFounding() {
        return this == IN_FOUNDING || this == FIRST_WRITES;
    }

    static DataLoss of(Options options) {
        return values()[Math.floorMod(options.of(Setting.AUTOPILOT) - 1, values().length)];
    }

    /** Autopilot must work with and without the initial corruption check. Under ALL_VALUES it lets nobody start. */
    static boolean checksAtStart(Options options) {
        return of(options) != ALL_VALUES && options.stream("initial check").nextBoolean();
    }
}
