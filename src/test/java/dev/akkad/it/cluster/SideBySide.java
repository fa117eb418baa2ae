package dev.akkad.it.cluster;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;

/** A cluster of akkad and one of each etcd, for a class of tests that sends the same requests to all. */
public final class SideBySide implements AutoCloseable {
    private final Map<Program, ProcessCluster> clusters = new EnumMap<>(Program.class);

    public static SideBySide start(int size) {
        return start(size, Program.values());
    }

    public static SideBySide start(int size, Program... programs) {
        SideBySide started = new SideBySide();
        try {
            for (Program program : programs) {
                started.clusters.put(program, ProcessCluster.of(program, size));
            }
            return started;
        } catch (Throwable e) {
            started.close();
            throw e;
        }
    }

    public ProcessCluster cluster(Program program) {
        return Objects.requireNonNull(clusters.get(program));
    }

    public ProcessCluster akkad() {
        return cluster(Program.AKKAD);
    }

    public ProcessCluster etcd() {
        return cluster(Program.ETCD);
    }

    @Override
    public void close() {
        clusters.values().forEach(cluster -> {
            cluster.passed();
            cluster.close();
        });
    }
}
