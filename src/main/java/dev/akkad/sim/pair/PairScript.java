package dev.akkad.sim.pair;

import dev.akkad.sim.options.Options;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.script.Stage;
import dev.akkad.sim.world.World;
import java.util.function.Consumer;

/** The runs of two members with a witness. Seeds are repeated by ordinal, so add constants only at the end. */
@SuppressWarnings("ImmutableEnumChecker") // stateless functions
public enum PairScript {
    RANDOM(RandomRun::play),
    FAILURES(ServiceScripts::failInEveryWay),
    TURNS(ServiceScripts::takeTurns),
    STOPS(ServiceScripts::stopInTurn),
    POWER_CUT(ServiceScripts::losePower),
    DEAD_WITNESS(ServiceScripts::restartWithoutWitness),
    SICK_MEMBER(ServiceScripts::splitBesideTheSick),
    CRASH_POINTS(ServiceScripts::crashAtAWrite),
    SPLIT(ClaimScripts::split),
    EMPTIED_WITNESS(ClaimScripts::emptyBetweenClaims),
    OPEN_CLAIM(ClaimScripts::crashInTakeover),
    BAD_STORAGE(ClaimScripts::splitOnBadStorage),
    TORN_PROMOTION(ChangeScripts::crashInPromotion),
    BUSY_PROMOTION(ChangeScripts::writeBehindPromotion),
    GROWING(ChangeScripts::splitWhileGrowing),
    SHRINKING(ChangeScripts::splitWhileShrinking),
    THIRD_VOTER(ChangeScripts::growAndShrink),
    REPLACEMENT(ChangeScripts::replaceTheAbsent),
    DROPPED_FLAG(ChangeScripts::dropTheFlag),
    OLD_DISK(DisasterScripts::returnAfterLaterTakeover),
    SHORT_LOG(DisasterScripts::returnWithinPairing),
    LOST_SURVIVOR(DisasterScripts::forceTheAbsent),
    FORCING(DisasterScripts::forceWhileWitnessIsDown),
    UNFENCED(DisasterScripts::returnBeforeTheFence),
    LOST_CLAIM(DisasterScripts::loseTheClaim);

    /** The default heartbeat and election time-out. */
    private static final String COMMON = " members=2 tick-millis=50 election-ticks=20 strict=0 ghosts=1";

    private static final String OF_RANDOM =
            " seconds=25 election-ticks=10 clients=2 think-millis=250 keys=8 leases=0|1 compact-millis=0|3000"
                    + " snapshot-entries=20|200 catch-up-entries=5 fast-failover=0|1 ghosts=0|1 disk-micros=200|3000"
                    + " opening-millis=0|300 drift-permille=0|50 loss-permille=0|0|30 reorder-permille=0|100"
                    + " duplicate-permille=0|30 replay-permille=0|0|10 crash=0|3 crash-all=0|0|2 pause=0|6 partition=0|8"
                    + " one-way=0|0|6 clog=0|0|12 disk-stall=0|6 busy=0|0|4 hand-over=0|6 crash-before-journal=0|0|3"
                    + " crash-after-journal=0|0|3 crash-at-snapshot=0|0|6 kill-raft-member=0|6 kill-keyspace=0|0|4 strike=0|12"
                    + " disk-full=0|0|0|4 store-stuck=0|0|0|4 journal-fails=0|0|0|2 false-alarm=0|0|6 compare-millis=0|0|3000"
                    + " freeze-percent=0|0|50 link-mean-micros=1000|10000 throughput=1|5";

    private final Consumer<SimPair> steps;

    PairScript(Consumer<SimPair> steps) {
        this.steps = steps;
    }

    /** The overrides with which a scenario selects this script. */
    public String settings() {
        return Setting.PAIR.key() + "=" + (ordinal() + 1) + COMMON + (this == RANDOM ? OF_RANDOM : "");
    }

    /** Whether these options select a script without random faults. */
    public static boolean isFixed(Options options) {
        return options.of(Setting.PAIR) > RANDOM.ordinal() + 1;
    }

    public static void play(World world) {
        PairScript script = values()[Math.floorMod(world.options().of(Setting.PAIR) - 1, values().length)];
        Stage.playUnstarted(world, stage -> script.steps.accept(new SimPair(stage)));
    }
}
