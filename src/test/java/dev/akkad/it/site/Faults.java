package dev.akkad.it.site;

import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** What happens to one member. Each method ends its fault before it returns. */
final class Faults {
    private static final int MISSED_MEGABYTES = 20;
    private static final Map<String, String> MEGABYTE = Map.of("app/ballast", "x".repeat(1 << 20));

    /** The members read it every 30 seconds. */
    private static final Duration WITNESS_NOTICED = Duration.ofSeconds(45);

    private final Site site;
    private final Traffic traffic;

    /** @param meanwhile lets the fault last */
    record Draw(Service victim, Random random, Runnable meanwhile) {}

    Faults(Site site, Traffic traffic) {
        this.site = site;
        this.traffic = traffic;
    }

    void kill(Draw draw) {
        draw.victim().kill();
        draw.meanwhile().run();
        draw.victim().start();
    }

    void killBackup(Draw draw) {
        site.backup().kill();
        draw.meanwhile().run();
        site.backup().start();
    }

    void pause(Draw draw) {
        draw.victim().signal("STOP");
        draw.meanwhile().run();
        draw.victim().signal("CONT");
    }

    /** From one peer or all, in one direction or both. */
    void partition(Draw draw) {
        int victim = site.place(draw.victim());
        List<Service> peers = new ArrayList<>(site.members());
        peers.remove(draw.victim());
        Collections.shuffle(peers, draw.random());
        int directions = draw.random().nextInt(3);
        for (Service peer : peers.subList(0, 1 + draw.random().nextInt(peers.size()))) {
            if (directions != 0) {
                site.network().cut(victim, site.place(peer));
            }
            if (directions != 1) {
                site.network().cut(site.place(peer), victim);
            }
        }
        draw.meanwhile().run();
        site.network().heal();
    }

    /** The member returns over a link so slow that it is behind for longer than a call waits. */
    void catchUpSlowly(Service victim) {
        victim.kill();
        for (int i = 0; i < MISSED_MEGABYTES; i++) {
            traffic.insist("a megabyte is written", client -> client.swap("app/none", 0, MEGABYTE));
        }
        site.network().throttle(site.place(victim));
        victim.start();
        site.insist("ETCDCTL_ENDPOINTS=%s akkadctl endpoint health".formatted(site.url(victim)));
        site.network().heal();
    }

    /** A pair must say that it cannot fail over, and serve meanwhile. */
    void loseWitness(Operator operator) {
        site.run("mv witness witness.away").ok();
        operator.awaitFinding("No failover", WITNESS_NOTICED);
        traffic.awaitEach("writes", "reads");
        site.run("mv witness.away witness").ok();
    }

    /** The numbers are milliseconds: what a sync takes, how long the disk pauses, and how often. */
    void slowDisk(Draw draw) {
        String file = "disk." + draw.victim().pid().orElseThrow();
        site.write(file, draw.random().nextBoolean() ? "200 0 1" : "5 3000 5000");
        draw.meanwhile().run();
        site.write(file, "");
    }

    void loseDisk(Draw draw) {
        draw.victim().kill();
        detach(draw.victim());

        draw.meanwhile().run();
        draw.victim().start();
    }

    void loseAllDisks() {
        site.services().parallelStream().forEach(Service::kill);
        site.members().forEach(this::detach);
    }

    private void detach(Service member) {
        site.run("rm -rf old-%1$s; mv prod/%1$s/data old-%1$s".formatted(member.name()))
                .ok();
    }

    /** The volume that the member lost last, or else a snapshot of its present one. */
    void returnOldVolume(Draw draw) {
        Service victim = draw.victim();
        if (!Files.exists(site.resolve("old-" + victim.name()))) {
            victim.kill();
            site.run("cp -a prod/%1$s/data old-%1$s".formatted(victim.name())).ok();
            victim.start();
            site.insist("etcdctl endpoint health");
        }
        victim.kill();
        // Until both others have all its writes, the manual promises nothing for a member that forgets some.
        traffic.awaitAnyWrite();
        site.run("rm -rf prod/%1$s/data; mv old-%1$s prod/%1$s/data".formatted(victim.name()))
                .ok();

        victim.start();
    }
}
