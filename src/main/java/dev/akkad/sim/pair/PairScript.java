package dev.akkad.sim.pair;

import dev.akkad.sim.options.Options;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.script.Stage;
import dev.akkad.sim.world.World;
import java.util.function.Consumer;

/** The runs of two members with a witness. Seeds are repeated by ordinal, so add constants only at the end. */
@SuppressWarnings("ImmutableEnumChecker") // stateless functions
public enum PairScript {
    RANDOM(RandomRun::play, RandomRun.SETTINGS),
    FAILURES(ServiceScripts::failInEveryWay, "fast-failover=0|1"),
    TURNS(ServiceScripts::takeTurns, "snapshot-entries=10 catch-up-entries=2"),
    STOPS(ServiceScripts::stopInTurn),
    POWER_CUT(ServiceScripts::losePower, "snapshot-entries=10 catch-up-entries=2"),
    DEAD_WITNESS(ServiceScripts::restartWithoutWitness),
    SICK_MEMBER(ServiceScripts::splitBesideTheSick),
    CRASH_POINTS(ServiceScripts::crashAtAWrite, "snapshot-entries=10 catch-up-entries=2 election-ticks=10"),
    SPLIT(ClaimScripts::split),
    EMPTIED_WITNESS(ClaimScripts::emptyBetweenClaims),
    OPEN_CLAIM(ClaimScripts::crashInTakeover),
    BAD_STORAGE(ClaimScripts::splitOnBadStorage),
    TORN_PROMOTION(ChangeScripts::crashInPromotion),
    BUSY_PROMOTION(ChangeScripts::writeBehindPromotion, "disk-micros=5000"),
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
    LOST_CLAIM(DisasterScripts::loseTheClaim, "snapshot-entries=10 catch-up-entries=2"),
    OPERATOR(OperatorMistakes::play, "snapshot-entries=4 catch-up-entries=2"),
    LEFT_SETTING(DisasterScripts::leaveTheSetting, "members=3"),
    ROLLBACK(HealthScripts::rollBackTheSurvivor),
    RESTARTED_LOSER(HealthScripts::restartTheLoser),
    COPIED_WITNESS(HealthScripts::copyTheWitness),
    NO_TOKEN(HealthScripts::withholdTheToken),
    LATE_RETURN(HealthScripts::returnLate),
    UNLOCKED_STORAGE(HealthScripts::setUpOnUnlockedStorage);

    /** The default heartbeat and election time-out. */
    private static final String COMMON = " members=2 tick-millis=50 election-ticks=20 strict=0 ghosts=1";

    private final Consumer<SimPair> steps;
    private final String overrides;

    PairScript(Consumer<SimPair> steps) {
        this(steps, "");
    }

    PairScript(Consumer<SimPair> steps, String overrides) {
        this.steps = steps;
        this.overrides = overrides;
    }

    /** The overrides with which a scenario selects this script. */
    public String settings() {
        return Setting.PAIR.key() + "=" + (ordinal() + 1) + (COMMON + " " + overrides).stripTrailing();
    }

    /** Whether these options select a script without random faults. */
    public static boolean isFixed(Options options) {
        return options.of(Setting.PAIR) > RANDOM.ordinal() + 1;
    }

    public static void play(World world) {
        PairScript script = values()[Math.floorMod(world.options().of(Setting.PAIR) - 1, values().length)];
        if (script != RANDOM) {
            world.nemesis().stop(); // or it would restart the members that exit
        }
        Stage.playUnstarted(world, stage -> script.steps.accept(new SimPair(stage)));
    }
}
