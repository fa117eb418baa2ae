package dev.akkad.ctl.bench.compare;

import dev.akkad.ctl.bench.Probe;
import java.io.IOException;
import java.io.UncheckedIOException;

/** The disk traffic of a member in the measured window, as the mean over a cluster. */
final class DiskProbe implements Probe {
    private final Cluster cluster;
    private double written;
    private double read;

    DiskProbe(Cluster cluster) {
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

    double writtenBytes() {
        return written;
    }

    double readBytes() {
        return read;
    }
}
