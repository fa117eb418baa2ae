package dev.akkad.it.faults;

import static dev.akkad.it.cluster.TestPair.LIMIT;

import dev.akkad.Eventually;
import dev.akkad.it.cluster.Evidence;
import dev.akkad.it.cluster.Load;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.it.cluster.TestPair;
import dev.akkad.it.cluster.Watchers;
import dev.akkad.sim.check.Op;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;

/**
 * Makes either member of a healthy pair fail, again and again. Writes must resume while each fault lasts, a kept lease
 * must survive, and the history must be linearizable. {@code -Dakkad.pair.faults} and {@code -Dakkad.pair.seed} choose
 * the faults.
 */
final class PairFaults {
    /** More than the clients can have had in flight at the fault. */
    private static final int WRITES = 20;

    private static final Pattern CLAIM = Pattern.compile("claiming the pair");

    private enum Fault {
        KILL,
        PAUSE,
        PARTITION,
        HUNG_DISK
    }

    private final TestPair pair;
    private final Random random;

    PairFaults(TestPair pair, long defaultSeed) {
        this.pair = pair;
        this.random = new Random(Long.getLong("akkad.pair.seed", defaultSeed));
    }

    void run() {
        TestCluster cluster = pair.healthy().cluster();
        List<Fault> deck = Arrays.asList(Fault.values());
        try (KeptLease lease = new KeptLease(cluster);
                Watchers watchers = Watchers.start(cluster);
                Load load = Load.start(cluster)) {
            for (int done = 0; done < Integer.getInteger("akkad.pair.faults", deck.size()); done++) {
                if (done % deck.size() == 0) {
                    Collections.shuffle(deck, random);
                }
                Fault fault = deck.get(done % deck.size());
                boolean ofLeader = random.nextBoolean();
                String direction = List.of("both", "in", "out").get(random.nextInt(3));
                String title = "fault %d: %s%s of the %s"
                        .formatted(
                                done + 1,
                                fault,
                                fault == Fault.PARTITION ? " " + direction : "",
                                ofLeader ? "leader" : "follower");
                Eventually.holds(title + " strikes a healthy pair", LIMIT, () -> {
                    System.out.println(title);
                    return survive(load, fault, ofLeader, direction);
                });
                lease.assertAlive();
            }
            pair.healthy();
            lease.assertAlive();
            List<Op> ops = load.stop();
            cluster.awaitSameHash(LIMIT);
            Evidence.judge(cluster, ops, watchers);
        }
    }

    /** Returns false if the victim had just claimed, as it may on a busy machine. Its peer must then wait for it. */
    private boolean survive(Load load, Fault fault, boolean ofLeader, String direction) {
        pair.healthy();
        load.spread();
        int victim = ofLeader ? pair.cluster().leader() : pair.cluster().follower();
        long claims = claims(victim);
        pair.healthy();
        load.around(() -> inject(fault, victim, direction));
        boolean wasHealthy = claims(victim) == claims;
        if (wasHealthy) {
            load.awaitProgress(WRITES, LIMIT);
        }
        load.spread(); // the loser must not answer from its old state
        switch (fault) {
            case KILL -> pair.cluster().start(victim);
            case PAUSE -> pair.member(victim).resume();
            case PARTITION, HUNG_DISK -> pair.labs().heal(victim);
        }
        return wasHealthy;
    }

    private void inject(Fault fault, int victim, String direction) {
        switch (fault) {
            case KILL -> pair.member(victim).kill();
            case PAUSE -> pair.member(victim).pause();
            case PARTITION ->
                pair.labs().fault(victim, "link", Map.of("peer", "all", "direction", direction, "lossPercent", 100));
            case HUNG_DISK -> pair.labs().fault(victim, "disk", Map.of("file", "journal", "slowMillis", 60_000));
        }
    }

    private long claims(int index) {
        return CLAIM.matcher(pair.member(index).log()).results().count();
    }
}
