package dev.akkad.it.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The resources of one process over time, and the live objects of each class; see {@link Growth}. */
final class Levels {
    /** The first third is the warm-up, and each of the others needs some quiet moment. */
    private static final int SAMPLES_MIN = 9;

    /** So that a leak of one object for each connection, or for a hundredth of the calls, shows within the hour. */
    private static final long OBJECTS_GROWTH_MAX = 200;

    /**
     * The table's own statistics include strings that have been collected, but its listing does not. The process stands
     * still during the listing, which takes seconds if it is streamed.
     */
    private static final String COUNT_INTERNED = "\"$JAVA_HOME/bin/jcmd\" -J-Djdk.attach.allowStreamingOutput=false"
            + " $pid VM.stringtable -verbose | grep -acE '^[0-9]+: '";

    /** The counts say that a class grows, but only two heap dumps say who holds its objects. */
    private static final Set<Integer> SAMPLES_WITH_DUMP = Set.of(1, 9, 17, 25);

    private enum Resource {
        RESIDENT_KIB(20 << 10, "awk '/^RssAnon/ { print $2 }' /proc/$pid/status"),
        THREADS(8, "ls /proc/$pid/task | wc -l"),
        DESCRIPTORS(10, "ls /proc/$pid/fd | wc -l"),
        // After those, because its collection frees what leaked objects hold.
        LIVE_HEAP_KIB(
                3 << 10,
                "\"$JAVA_HOME/bin/jcmd\" $pid GC.class_histogram | tee histogram"
                        + " | awk '/^Total/ { print int($3 / 1024) }'"),
        FILES(60, "find $folder tmp -type f | wc -l"),
        DISK_KIB(100 << 10, "du -sk $folder | cut -f 1");

        private final long growthMax;
        private final String script;

        Resource(long growthMax, String script) {
            this.growthMax = growthMax;
            this.script = script;
        }
    }

    private final Site site;
    private final Service service;
    private final String folder;
    private final Map<Resource, List<Long>> samples = new EnumMap<>(Resource.class);
    private final List<Map<String, Long>> histograms = new ArrayList<>();

    Levels(Site site, Service service, String folder) {
        this.site = site;
        this.service = service;
        this.folder = folder;
    }

    void sample() {
        String variables = "pid=%d folder=%s; ".formatted(service.pid().orElseThrow(), folder);
        for (Resource resource : Resource.values()) {
            samples.computeIfAbsent(resource, any -> new ArrayList<>())
                    .add(Long.parseLong(site.run(variables + resource.script).ok()));
        }
        long interned = Long.parseLong(site.run(variables + COUNT_INTERNED).ok());
        histograms.add(LiveObjects.count(Site.read(site.resolve("histogram")), interned));
        if (SAMPLES_WITH_DUMP.contains(histograms.size())) {
            String dump = "%s-%d.hprof".formatted(service.name(), histograms.size());
            site.run(variables + "\"$JAVA_HOME/bin/jcmd\" $pid GC.heap_dump \"$PWD/" + dump + "\"")
                    .ok();
        }
    }

    void log() {
        Violations.log("%s: %s; strings: %s; growing classes: %s"
                .formatted(service.name(), samples, countsOf(LiveObjects.STRING), growingClasses()));
    }

    void check() {
        samples.forEach((resource, values) -> {
            assertThat(values)
                    .as("the samples, for which a run needs 45 minutes")
                    .hasSizeGreaterThanOrEqualTo(SAMPLES_MIN);
            assertThat(Growth.ofLowest(values))
                    .as("the growth of %s of %s: %s", resource, service.name(), values)
                    .isLessThanOrEqualTo(resource.growthMax);
        });
        assertThat(growingClasses())
                .as("the classes whose live objects in %s grow steadily", service.name())
                .isEmpty();
    }

    private Map<String, List<Long>> growingClasses() {
        Map<String, List<Long>> growing = new TreeMap<>();
        for (String type : histograms.get(histograms.size() - 1).keySet()) {
            List<Long> counts = countsOf(type);
            if (Growth.isSteady(counts) && Growth.ofLowest(counts) > OBJECTS_GROWTH_MAX) {
                growing.put(type, counts);
            }
        }
        return growing;
    }

    private List<Long> countsOf(String type) {
        return histograms.stream().map(each -> each.getOrDefault(type, 0L)).toList();
    }
}
