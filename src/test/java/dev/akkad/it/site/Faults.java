package dev.akkad.it.site;

import java.nio.file.Files;
import java.util.Random;

/** What happens to one member. Each method ends its fault before it returns. */
final class Faults {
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

    /** From one peer or both, in one direction or both. */
    void partition(Draw draw) {
        int victim = site.members().indexOf(draw.victim());
        int directions = draw.random().nextInt(3);
        for (int distance = 1 + draw.random().nextInt(2); distance > 0; distance--) {
            if (directions != 0) {
                site.network().cut(victim, (victim + distance) % 3);
            }
            if (directions != 1) {
                site.network().cut((victim + distance) % 3, victim);
            }
        }
        draw.meanwhile().run();
        site.network().heal();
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
