package dev.akkad.bench.compare.probe;

import dev.akkad.bench.Probe;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** Processor time of some processes during the measured window. */
public final class ProcessorProbe implements Probe {
    private final List<Long> pids;
    private final double[] seconds;
    private List<ProcessorTime> before = List.of();
    private long beginNanos;
    private long windowNanos;

    public ProcessorProbe(List<Long> pids) {
        this.pids = List.copyOf(pids);
        seconds = new double[pids.size()];
    }

    @Override
    public void windowBegins() {
        beginNanos = System.nanoTime();
        before = read();
    }

    @Override
    public void windowEnds() {
        windowNanos = System.nanoTime() - beginNanos;
        List<ProcessorTime> after = read();
        for (int i = 0; i < seconds.length; i++) {
            seconds[i] = after.get(i).secondsSince(before.get(i));
        }
    }

    private List<ProcessorTime> read() {
        List<ProcessorTime> times = new ArrayList<>();
        for (long pid : pids) {
            try {
                times.add(ProcessorTime.of(pid));
            } catch (IOException e) {
                throw new UncheckedIOException("a server has ended", e);
            }
        }
        return times;
    }

    /** Milliseconds of all processes in each second of the window. */
    public double millisPerSecond() {
        return sum() * 1e12 / windowNanos;
    }

    /** CPU seconds of the process at this index. */
    public double seconds(int place) {
        return seconds[place];
    }

    public double sum() {
        double sum = 0;
        for (double one : seconds) {
            sum += one;
        }
        return sum;
    }
}
