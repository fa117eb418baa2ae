package dev.akkad.sim;

import dev.akkad.sim.loop.Chance;
import dev.akkad.sim.options.Fault;
import dev.akkad.sim.options.Options;
import java.util.Map;
import java.util.TreeMap;

/** Turns the overrides of a {@link Scenario} into the options of one run. */
final class ScenarioOptions {
    /** The base of all scenarios: short, busy, and without other faults. */
    private static final String COMMON =
            "seconds=15 members=3 clients=6 think-millis=20 keys=4 read-percent=40 watchers=1"
                    + " leases=0 compact-millis=0 client-timeout-millis=1000 client-loss-permille=0 link-min-micros=500"
                    + " link-mean-micros=1000 loss-permille=0 duplicate-permille=0 reorder-permille=0"
                    + " replay-permille=0 ghosts=0 disk-micros=500 tick-millis=20 election-ticks=10"
                    + " snapshot-entries=1000 catch-up-entries=50 progress-millis=1000 throughput=1 drift-permille=0"
                    + " kubernetes=0 minority=0 outages=1 answers=1 opening-millis=0 nested-permille=0"
                    + " kept-millis=0 compare-millis=0 greedy-permille=0 queues=0 quota-bytes=0 users=0"
                    + " link-kilobits=0 fast-failover=0 distance-micros=0 announcing=1 older-member=0"
                    + " forced-alone=0 checkpoint-millis=0 freeze-percent=0 dead-urls=0 quiet-victim=0";

    private ScenarioOptions() {}

    static Options draw(String overrides, long seed) {
        Map<String, Long> given = new TreeMap<>();
        for (Fault fault : Fault.values()) {
            given.put(fault.key(), 0L);
        }
        for (String part : (COMMON + " " + overrides).split(" ", -1)) {
            int at = part.indexOf('=');
            String key = part.substring(0, at);
            String[] choices = part.substring(at + 1).split("\\|", -1);
            given.put(
                    key,
                    Long.parseLong(
                            choices[Chance.stream(seed, "choice of " + key).nextInt(choices.length)]));
        }
        return Options.of(seed, given);
    }
}
