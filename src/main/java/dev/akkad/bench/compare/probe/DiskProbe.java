package dev.akkad.bench.compare.probe;

import dev.akkad.bench.Probe;
import dev.akkad.bench.compare.process.Cluster;
import dev.akkad.bench.compare.process.ProcessFigures;
import java.io.IOException;
import java.io.UncheckedIOException;

/** The disk traffic of a member in the measured window, as the mean over a cluster. */
public final class DiskProbe implements Probe {
    private final Cluster cluster;
    private double written;
    private double read;

    public DiskProbe(Cluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public void windowBegins() {
        written = -mean(ProcessFigures::writtenBytes);
        read = -mean(ProcessFigures::readBytes);
    }

    @Override
    public void windowEnds() {
        written += mean(ProcessFigures::writtenBytes);
        read += mean(ProcessFigures::readBytes);
    }

    private double mean(Cluster.Gauge gauge) {
        try {
            return cluster.mean(gauge);
        } catch (IOException e) {
            throw new UncheckedIOException("a server has ended", e);
        }
    }

    public double writtenBytes() {
        return written;
    }

    public double readBytes() {
        return read;
    }
}
