package dev.akkad.embed.jetcd;

import dev.akkad.embed.AkkadCluster;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A cluster that is built first and started later. gRPC clients reach it at {@code cluster://NAME}. Thread-safe. */
public final class EtcdCluster implements AutoCloseable {
    private final String name;
    private final AkkadCluster.Builder builder;
    private final boolean keepsData;
    private final List<EtcdContainer> containers;
    private final Set<Integer> stopped = ConcurrentHashMap.newKeySet();
    /** Null before the start and after the close. */
    private volatile @Nullable AkkadCluster akkad;

    private List<String> lastLog = List.of();

    EtcdCluster(String name, List<String> members, AkkadCluster.Builder builder, boolean keepsData) {
        this.name = name;
        this.builder = builder;
        this.keepsData = keepsData;
        this.containers = IntStream.range(0, members.size())
                .mapToObj(place -> new EtcdContainer(this, place, members.get(place)))
                .toList();
        ClusterNames.registerWithGrpc();
    }

    /** Returns when all members serve. After {@link #close} they start empty, on new ports. */
    public synchronized void start() {
        if (akkad == null) {
            akkad = builder.start();
            ClusterNames.add(this);
        } else if (!stopped.isEmpty()) {
            akkad().heal();
        }
        stopped.clear();
    }

    synchronized void start(int place) {
        if (akkad == null) {
            start();
        } else if (stopped.contains(place)) {
            akkad().members().get(place).restart();
            stopped.remove(place);
        }
    }

    /** Kills all members. By default, they keep their data and ports until {@link #close}. */
    public synchronized void stop() {
        containers.forEach(EtcdContainer::stop);
    }

    synchronized void stop(int place) {
        if (akkad != null) {
            akkad().members().get(place).kill();
            stopped.add(place);
            if (!keepsData && stopped.size() == containers.size()) {
                close();
            }
        }
    }

    boolean isRunning(int place) {
        return akkad != null && !stopped.contains(place);
    }

    /** Stops, waits and starts. */
    public void restart(long delay, TimeUnit unit) throws InterruptedException {
        stop();
        unit.sleep(delay);
        start();
    }

    /** Ends all members and frees their ports and data. */
    @Override
    public synchronized void close() {
        AkkadCluster closing = akkad;
        if (closing != null) {
            ClusterNames.remove(this);
            akkad = null;
            closing.close();
            lastLog = closing.log();
        }
    }

    /** The name in {@code cluster://NAME}. */
    public String clusterName() {
        return name;
    }

    /** See {@link EtcdContainer#clientEndpoint}. */
    public List<URI> clientEndpoints() {
        return akkad().clientEndpoints();
    }

    /** See {@link EtcdContainer#peerEndpoint}. */
    public List<URI> peerEndpoints() {
        return containers.stream().map(EtcdContainer::peerEndpoint).toList();
    }

    /** All members, stopped ones too. */
    public List<EtcdContainer> containers() {
        return containers;
    }

    /**
     * The embedded cluster, for faults and {@code reset()}.
     *
     * @throws IllegalStateException before the start and after the close
     */
    public AkkadCluster akkad() {
        AkkadCluster started = akkad;
        if (started == null) {
            throw new IllegalStateException("the cluster " + name + " is not started");
        }
        return started;
    }

    synchronized List<String> log() {
        return akkad == null ? lastLog : akkad().log();
    }
}
