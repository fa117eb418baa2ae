package dev.akkad.sim.engine.worlds;

import dev.akkad.sim.loop.Chance;
import dev.akkad.sim.options.Fault;
import dev.akkad.sim.options.Options;
import dev.akkad.sim.options.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The options of a user's world: those of {@code akkad sim}, without its clients and with more faults. */
final class WorldOptions {
    /** What would put keys or users of ours beside the program's. */
    private static final List<Setting> NEVER = List.of(
            Setting.CLIENTS,
            Setting.WATCHERS,
            Setting.LEASES,
            Setting.USERS,
            Setting.OUTAGES,
            Setting.AUTOPILOT,
            Setting.PAIR,
            Setting.SCRIPT);

    /** Off unless asked for: a program would have to cope with a full store and with tiny queues. */
    private static final List<String> ON_REQUEST =
            List.of(Setting.QUOTA_BYTES.key(), Setting.QUEUES.key(), Fault.DISK_FULL.key(), Fault.SMALL_VOLUME.key());

    /** Off unless asked for too, so that a seed which a test names keeps its faults and its elections. */
    private static final List<String> ADDED_LATER = List.of(
            Setting.FAST_FAILOVER.key(),
            Fault.FALSE_ALARM.key(),
            Setting.DISTANCE_MICROS.key(),
            Setting.ANNOUNCING.key(),
            Setting.OLDER_MEMBER.key(),
            Setting.QUIET_VICTIM.key());

    /** Most programs are through in seconds, and must meet faults in that time. */
    private static final long FAULTS_FACTOR = 2;

    /** The name of that factor in {@code set}. */
    private static final String FAULTS = "faults";

    private static final long[] LOSS_PERMILLE = {0, 10, 40, 100};

    /** What {@code faults=0} turns off beside the faults that have a rate. */
    private static final List<Setting> OFF_WHEN_CALM = List.of(
            Setting.CLIENT_LOSS_PERMILLE,
            Setting.LOSS_PERMILLE,
            Setting.DUPLICATE_PERMILLE,
            Setting.REORDER_PERMILLE,
            Setting.REPLAY_PERMILLE,
            Setting.DRIFT_PERMILLE,
            Setting.DEAD_URLS,
            Setting.COMPACT_MILLIS,
            Setting.KEPT_MILLIS);

    /** Slow links and disks cause elections. */
    private static final List<Setting> FAST_WHEN_CALM =
            List.of(Setting.LINK_MIN_MICROS, Setting.LINK_MEAN_MICROS, Setting.DISK_MICROS);

    private static final long FAST_MICROS = 500;

    private WorldOptions() {}

    /** @throws IllegalArgumentException unless {@code set} is a list of {@code name=number} */
    static Map<String, Long> parse(String set) {
        Map<String, Long> given = new TreeMap<>();
        for (String word : set.isBlank() ? new String[0] : set.strip().split("\\s+", -1)) {
            if (!word.matches("[a-z-]+=\\d{1,9}")) {
                throw new IllegalArgumentException("set: " + word + " (expected: NAME=NUMBER, see akkad sim --list)");
            }
            given.put(word.substring(0, word.indexOf('=')), Long.valueOf(word.substring(word.indexOf('=') + 1)));
        }
        Options options = of(1, given);
        for (Setting setting : NEVER) {
            if (given.getOrDefault(setting.key(), 0L) != 0) {
                throw new IllegalArgumentException("set: " + setting.key() + " is for akkad's own clients");
            }
        }
        for (Setting setting :
                List.of(Setting.MEMBERS, Setting.TICK_MILLIS, Setting.COMPACTION_BATCH, Setting.THROUGHPUT)) {
            if (options.of(setting) == 0) {
                throw new IllegalArgumentException("set: " + setting.key() + "=0 (expected: at least 1)");
            }
        }
        return given;
    }

    static Options of(long seed, Map<String, Long> given) {
        Options drawn = Options.of(seed);
        Map<String, Long> all = new TreeMap<>();
        for (Fault fault : Fault.values()) {
            all.put(fault.key(), drawn.perMinute(fault) * given.getOrDefault(FAULTS, FAULTS_FACTOR));
        }
        NEVER.forEach(setting -> all.put(setting.key(), 0L));
        ADDED_LATER.forEach(key -> all.put(key, 0L));
        ON_REQUEST.forEach(key -> all.put(key, 0L));
        all.put(
                Setting.CLIENT_LOSS_PERMILLE.key(),
                LOSS_PERMILLE[Chance.stream(seed, "loss").nextInt(LOSS_PERMILLE.length)]);
        if (turnsFaultsOff(given)) {
            OFF_WHEN_CALM.forEach(setting -> all.put(setting.key(), 0L));
            FAST_WHEN_CALM.forEach(setting -> all.put(setting.key(), Math.min(drawn.of(setting), FAST_MICROS)));
        }
        all.putAll(given);
        all.remove(FAULTS);
        return Options.of(seed, all);
    }

    private static boolean turnsFaultsOff(Map<String, Long> given) {
        return given.getOrDefault(FAULTS, FAULTS_FACTOR) == 0;
    }

    /** Whether the test has turned the faults off, and none on again. */
    static boolean wantsNoFaults(Map<String, Long> given) {
        return turnsFaultsOff(given) && isCalm(of(1, given));
    }

    static boolean isCalm(Options options) {
        return isClusterCalm(options) && options.of(Setting.CLIENT_LOSS_PERMILLE) == 0;
    }

    static boolean isClusterCalm(Options options) {
        return options.of(Setting.LOSS_PERMILLE) == 0
                && Stream.of(Fault.values()).allMatch(fault -> options.perMinute(fault) == 0);
    }

    /** The annotation that repeats a world of these options. */
    static String annotation(Options options) {
        List<String> fromUsual = differences(options, of(options.seed(), Map.of()));
        List<String> fromCalm = differences(options, of(options.seed(), Map.of(FAULTS, 0L)));
        fromCalm.add(FAULTS + "=0");
        List<String> set = fromCalm.size() < fromUsual.size() ? fromCalm : fromUsual;
        return "@EtcdWorlds(seed = %d%s)"
                .formatted(options.seed(), set.isEmpty() ? "" : ", set = \"" + String.join(" ", set) + "\"");
    }

    private static List<String> differences(Options options, Options implied) {
        List<String> set = new ArrayList<>();
        for (Setting setting : Setting.values()) {
            if (options.of(setting) != implied.of(setting)) {
                set.add(setting.key() + "=" + options.of(setting));
            }
        }
        for (Fault fault : Fault.values()) {
            if (options.perMinute(fault) != implied.perMinute(fault)) {
                set.add(fault.key() + "=" + options.perMinute(fault));
            }
        }
        return set;
    }
}
