package dev.akkad.bench.compare.rows;

import dev.akkad.bench.BenchException;
import dev.akkad.bench.Members;
import dev.akkad.bench.Probe;
import dev.akkad.bench.compare.process.Cluster;
import dev.akkad.bench.compare.process.Product;
import dev.akkad.bench.compare.report.Figure;
import dev.akkad.bench.compare.trial.Options;
import dev.akkad.bench.compare.trial.Trial;
import dev.akkad.machine.wire.pb.tenantpb.TenantList;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The row tenants: what a member's puts and its start cost when every thousand of its keys belong to a tenant. */
public final class TenantsRow {
    private static final double SECONDS = 5;
    private static final int ROUNDS = 7;
    private static final int KEYS_PER_TENANT = 1_000;
    private static final String WITH_TENANTS = " with tenants";

    private final Trial trial;
    private final Options options;
    private final int keys;

    private TenantsRow(Trial trial) {
        this.trial = trial;
        options = trial.options();
        keys = options.count("stored-keys");
    }

    public static void run(Trial trial) throws IOException, InterruptedException {
        new TenantsRow(trial).measure();
    }

    private void measure() throws IOException, InterruptedException {
        Map<String, Cluster> variants = new LinkedHashMap<>();
        variants.put("", filled(trial.locations().akkad()));
        variants.put(WITH_TENANTS, filled(trial.locations().akkad()));
        Product baseline = trial.locations().baseline();
        if (baseline != null) {
            variants.put(" of the baseline", filled(baseline));
        }
        Cluster shared = variants.get(WITH_TENANTS);
        Members.addTenants(shared.endpoints().getFirst(), prefixes());
        // The starts come first, because after a compaction only some members may have a cache of their index.
        for (int round = 0; round < options.count("rounds", ROUNDS); round++) {
            for (Map.Entry<String, Cluster> variant : variants.entrySet()) {
                variant.getValue().restart();
                add(Figure.cost(
                        "start" + variant.getKey() + ", s", variant.getValue().readySeconds()));
            }
        }
        if (options.number("warmup-seconds") > 0) {
            for (Cluster cluster : variants.values()) {
                putsPerSecond(cluster, options.number("warmup-seconds"));
            }
        }
        // The variants take turns, because their differences are smaller than the machine's drift.
        for (int round = 0; round < options.count("rounds", ROUNDS); round++) {
            for (Map.Entry<String, Cluster> variant : variants.entrySet()) {
                double puts = putsPerSecond(variant.getValue(), options.number("seconds", SECONDS));
                add(Figure.throughput("puts a second" + variant.getKey(), puts));
            }
            add(Figure.cost("listing all tenants, ms", listMillis(shared)));
        }
    }

    private Cluster filled(Product server) throws IOException, InterruptedException {
        Cluster cluster = trial.startWithLargeQuota(server, 1);
        trial.load(cluster, options.count("value-size")).fillBeforeStart(0, keys);
        return cluster;
    }

    /** The load's keys are numbers that are padded with zeros, so a tenant's prefix lacks their last three digits. */
    private List<String> prefixes() {
        String format = "bench/%0" + (options.space().keyLength() - "bench/".length() - 3) + "d";
        return IntStream.range(0, Math.ceilDiv(keys, KEYS_PER_TENANT))
                .mapToObj(format::formatted)
                .toList();
    }

    private double putsPerSecond(Cluster cluster, double seconds) throws IOException, InterruptedException {
        double puts = trial.load(cluster, options.count("value-size"))
                .of("put", keys)
                .run(seconds, Probe.NONE)
                .report()
                .perSecond();
        // A compaction of so many keys would outlast the round, and take the next variant's processor time.
        Members.compact(cluster.endpoints().getFirst());
        return puts;
    }

    private double listMillis(Cluster cluster) throws IOException, InterruptedException {
        long start = System.nanoTime();
        TenantList list = Members.tenants(cluster.endpoints().getFirst());
        double millis = (System.nanoTime() - start) / 1e6;
        long counted = list.getTenantsList().stream()
                .mapToLong(tenant -> tenant.getUsed().getKeys())
                .sum();
        if (counted != keys) {
            throw new BenchException("the tenants have " + counted + " of the " + keys + " keys");
        }
        return millis;
    }

    private void add(Figure figure) throws IOException {
        trial.add("tenants", trial.locations().akkad(), 1, keys + " keys", List.of(figure));
    }
}
