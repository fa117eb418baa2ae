package dev.akkad.sim.cli;

import dev.akkad.base.EnumNames;
import dev.akkad.sim.options.Fault;
import dev.akkad.sim.options.Options;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.pair.PairScript;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the flags of {@code akkad sim} that a command line gives in vain. */
final class SimFlags {
    private static final List<String> OF_RUNS =
            List.of("only", "without", "set", "scenario", "mutant", "no-shrink", "pictures");

    /** What the command does: the first of these whose flag is given. */
    enum Mode {
        LIST,
        MUTANTS,
        SEED,
        SEEDS,
        SCENARIO;

        boolean obeys(String flag) {
            return flag.equals(EnumNames.of(this))
                    || switch (this) {
                        case LIST -> flag.equals("describe");
                        case MUTANTS -> false;
                        case SEED -> flag.equals("trace") || OF_RUNS.contains(flag);
                        case SEEDS, SCENARIO -> flag.equals("threads") || OF_RUNS.contains(flag);
                    };
        }
    }

    private SimFlags() {}

    static List<String> ignored(Mode mode, List<String> given) {
        return given.stream()
                .filter(flag -> !mode.obeys(flag))
                .map(flag -> "--" + flag + " has no effect with --" + EnumNames.of(mode)
                        + (flag.equals("trace") ? "; it needs one --seed" : ""))
                .toList();
    }

    /**
     * @param set the values of {@code --set}
     * @param options what all flags together have made
     */
    static List<String> overruled(Map<String, Long> set, Set<Fault> only, Set<Fault> without, Options options) {
        List<String> warnings = new ArrayList<>();
        set.forEach((name, value) -> {
            if (!value.equals(options.overrides().get(name))) {
                warnings.add(
                        "--set " + name + "=" + value + " has no effect, because --only or --without overrules it");
            }
        });
        only.stream()
                .filter(fault -> options.perMinute(fault) == 0)
                .forEach(fault ->
                        warnings.add("--only " + fault.key() + " has no effect, because --without names it too"));
        boolean isScripted = options.of(Setting.SCRIPT) != 0 || PairScript.isFixed(options);
        if (isScripted && !(set.isEmpty() && only.isEmpty() && without.isEmpty())) {
            warnings.add("this scenario plays a script, which may ignore the clients, faults and seconds that you set");
        }
        return warnings;
    }
}
