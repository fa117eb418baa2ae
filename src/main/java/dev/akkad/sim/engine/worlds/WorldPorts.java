package dev.akkad.sim.engine.worlds;

import dev.akkad.api.Services;
import dev.akkad.api.call.AnswerLoss;
import dev.akkad.api.call.ApiSettings;
import dev.akkad.api.call.EventLoop;
import dev.akkad.api.call.GrpcCall;
import dev.akkad.api.call.GrpcMethod;
import dev.akkad.api.call.ListenAddress;
import dev.akkad.api.call.Loop;
import dev.akkad.api.call.MethodTable;
import dev.akkad.api.call.Oversight;
import dev.akkad.api.metrics.Metrics;
import dev.akkad.api.metrics.ServerVersion;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.GrpcError;
import dev.akkad.sim.SimulatedCluster;
import dev.akkad.sim.loop.Host;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** The client port of each simulated member: the real services, on that member's process and clock. */
final class WorldPorts {
    /** Nobody reads them, and no call is slow enough for the log. */
    private static final Metrics METRICS =
            new Metrics(ServerVersion.DEFAULT, new Metrics.Options(false, Duration.ofDays(365)));

    private static final MethodTable METHODS = Services.table(METRICS);

    /** They would pull the cluster from under the world's own faults and checks. */
    private static final Pattern ADMINISTRATION = Pattern.compile(
            "etcdserverpb\\.(Auth/.*|Cluster/Member(?!List).*|Maintenance/(Alarm|MoveLeader|Downgrade|Snapshot))");

    private final SimulatedCluster cluster;
    private final ApiSettings settings;
    private final IdentityHashMap<Host, Loop> loops = new IdentityHashMap<>();

    WorldPorts(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.settings =
                ApiSettings.on(new ListenAddress("simulated", 0)).withElectionTimeout(cluster.electionTimeout());
    }

    /** On the member's host. */
    void start(SimulatedCluster.Endpoint endpoint, String name, WorldTransport transport) {
        GrpcMethod method = METHODS.find("/" + name);
        if (method == null || method.handler() == null) {
            int slash = name.indexOf('/');
            transport.fail(METHODS.unimplemented(name.substring(0, Math.max(0, slash)), name.substring(slash + 1)));
        } else if (ADMINISTRATION.matcher(name).matches()) {
            transport.fail(new GrpcError(
                    GrpcCode.UNIMPLEMENTED,
                    name + " is not served in a simulated world, which administers its cluster itself"));
        } else {
            new GrpcCall(loops.computeIfAbsent(endpoint.host(), host -> open(endpoint)), method, transport).start();
        }
    }

    int messageBytesMax() {
        return settings.limits().messageBytesMax();
    }

    private Loop open(SimulatedCluster.Endpoint endpoint) {
        Loop loop = new Loop(
                new MemberLoop(endpoint), endpoint.member(), settings, METRICS, AnswerLoss.NONE, Oversight.topOnly());
        guardLeader(loop);
        return loop;
    }

    private void guardLeader(Loop loop) {
        loop.after(settings.electionTimeout().toMillis(), () -> {
            loop.leaderGuard().check();
            guardLeader(loop);
        });
    }

    private final class MemberLoop implements EventLoop {
        private final SimulatedCluster.Endpoint endpoint;
        private final Set<Long> pending = new HashSet<>();
        /** The world's loop picks among ready tasks at random, and an event loop keeps their order. */
        private final Queue<Runnable> tasks = new ArrayDeque<>();

        private long timers;

        private MemberLoop(SimulatedCluster.Endpoint endpoint) {
            this.endpoint = endpoint;
        }

        @Override
        public void execute(Runnable task) {
            tasks.add(task);
            cluster.loop().submit(endpoint.host(), () -> tasks.remove().run());
        }

        @Override
        public void afterReading(Runnable task) {
            execute(task);
        }

        /** A computation takes no simulated time. */
        @Override
        public void offload(Runnable task) {
            task.run();
        }

        @Override
        public long after(long millis, Runnable task) {
            long timer = timers++;
            pending.add(timer);
            cluster.loop().later(endpoint.host(), TimeUnit.MILLISECONDS.toNanos(millis), () -> {
                if (pending.remove(timer)) {
                    task.run();
                }
            });
            return timer;
        }

        @Override
        public boolean cancel(long timer) {
            return pending.remove(timer);
        }

        @Override
        public long nanos() {
            return endpoint.clock().monotonicNanos();
        }
    }
}
