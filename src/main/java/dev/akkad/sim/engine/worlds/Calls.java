package dev.akkad.sim.engine.worlds;

import dev.akkad.embed.internal.Wire;
import dev.akkad.sim.SimulatedCluster;
import dev.akkad.sim.engine.threads.Life;
import dev.akkad.sim.engine.threads.Scheduler;
import dev.akkad.sim.loop.Chance;
import dev.akkad.sim.options.Setting;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/** The network between the user's processes and the members, and the calls that are on it. */
final class Calls {
    /** Of {@code client-loss-permille}, half goes to requests and half to answers. */
    private static final int LOSS_SCALE = 2000;

    private static final long WATCH_DELAY_NANOS_MAX = TimeUnit.SECONDS.toNanos(3);

    private final SimulatedCluster cluster;
    private final Scheduler scheduler;
    private final Story story;
    private final Cuts cuts;
    private final WorldPorts ports;
    private final AnswerCheck answers;
    private final SplittableRandom random;
    private final Set<Exchange> open = new LinkedHashSet<>();

    Calls(SimulatedCluster cluster, Scheduler scheduler, Story story, AnswerCheck answers) {
        this.cluster = cluster;
        this.scheduler = scheduler;
        this.story = story;
        this.answers = answers;
        this.cuts = new Cuts(cluster, story);
        this.ports = new WorldPorts(cluster);
        this.random = Chance.stream(cluster.options().seed(), "calls");
        cluster.whenCrashed(() -> List.copyOf(open).forEach(Exchange::checkMember));
    }

    /** On a thread of {@code life}. */
    Wire.Call open(Life life, Wire.Head head, Wire.Listener listener) {
        Exchange exchange = new Exchange(this, life, head, listener, story.call(life.name(), head.method()));
        scheduler.onLoop(() -> {
            open.add(exchange);
            exchange.begin();
        });
        return exchange;
    }

    void closed(Exchange exchange) {
        open.remove(exchange);
    }

    /** The process is gone, and its connections with it. */
    void hangUp(Life life) {
        List.copyOf(open).stream().filter(exchange -> exchange.isOf(life)).forEach(Exchange::abandon);
        story.ended(life.name());
    }

    /** The world has failed. */
    void reportPending() {
        open.forEach(Exchange::reportPending);
    }

    /** Under faults, every second watch starts late. Or no write would fall between a list and its watch. */
    long startDelayNanos(String method) {
        boolean isLate = method.endsWith("/Watch")
                && cluster.isInFaultPhase()
                && !WorldOptions.isCalm(cluster.options())
                && random.nextBoolean();
        return isLate ? random.nextLong(WATCH_DELAY_NANOS_MAX) : 0;
    }

    boolean loses() {
        return cluster.isInFaultPhase()
                && random.nextInt(LOSS_SCALE) < cluster.options().of(Setting.CLIENT_LOSS_PERMILLE);
    }

    SimulatedCluster cluster() {
        return cluster;
    }

    Scheduler scheduler() {
        return scheduler;
    }

    Story story() {
        return story;
    }

    Cuts cuts() {
        return cuts;
    }

    WorldPorts ports() {
        return ports;
    }

    AnswerCheck answers() {
        return answers;
    }

    SplittableRandom random() {
        return random;
    }
}
