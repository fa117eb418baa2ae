package dev.akkad.engine.worlds;

import dev.akkad.sim.Fault;
import dev.akkad.sim.Options;
import dev.akkad.sim.Setting;
import dev.akkad.sim.loop.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The options of a user's world: those of {@code akkad sim}, without its clients and with more faults. */
final class WorldOptions {
    /** What would put keys or users of ours beside the program's. */
    private static final List<Setting> NEVER =
            List.of(Setting.CLIENTS, Setting.WATCHERS, Setting.LEASES, Setting.USERS, Setting.OUTAGES, Setting.SCRIPT);

    /** Off unless asked for: a program would have to cope with a full store and with tiny queues. */
    private static final List<String> ON_REQUEST =
            List.of(Setting.QUOTA_BYTES.key(), Setting.QUEUES.key(), Fault.DISK_FULL.key());

    /** Most programs are through in seconds, and must meet faults in that time. */
    private static final long FAULTS_FACTOR = 2;

    /** The name of that factor in {@code set}. */
    private static final String FAULTS = "faults";

    private static final long[] LOSS_PERMILLE = {0, 10, 40, 100};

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
        ON_REQUEST.forEach(key -> all.put(key, 0L));
        all.put(
                Setting.CLIENT_LOSS_PERMILLE.key(),
                LOSS_PERMILLE[Chance.stream(seed, "loss").nextInt(LOSS_PERMILLE.length)]);
        all.putAll(given);
        all.remove(FAULTS);
        return Options.of(seed, all);
    }

    /** The annotation that repeats a world of these options. */
    static String annotation(Options options) {
        Options usual = of(options.seed(), Map.of());
        List<String> set = new ArrayList<>();
        for (Setting setting : Setting.values()) {
            if (options.of(setting) != usual.of(setting)) {
                set.add(setting.key() + "=" + options.of(setting));
            }
        }
        List<String> changed = rates(options, usual::perMinute);
        List<String> left = rates(options, fault -> 0);
        if (left.size() + 1 < changed.size()) {
            set.add(FAULTS + "=0");
            set.addAll(left);
        } else {
            set.addAll(changed);
        }
        return "@EtcdWorlds(seed = %d%s)"
                .formatted(options.seed(), set.isEmpty() ? "" : ", set = \"" + String.join(" ", set) + "\"");
    }

    private static List<String> rates(Options options, ToLongFunction<Fault> implied) {
        return Stream.of(Fault.values())
                .filter(fault -> options.perMinute(fault) != implied.applyAsLong(fault))
                .map(fault -> fault.key() + "=" + options.perMinute(fault))
                .toList();
    }
}
