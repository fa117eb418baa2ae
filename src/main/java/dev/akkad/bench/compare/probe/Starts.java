package dev.akkad.bench.compare.probe;

import dev.akkad.bench.compare.process.Cluster;
import dev.akkad.bench.compare.process.ProcessFigures;
import dev.akkad.bench.compare.report.Figure;
import dev.akkad.bench.compare.report.Statistic;
import java.io.IOException;
import java.util.List;

/**
 * What it takes to start a cluster on its data. Times are medians, from the start of the first process; memory is a
 * member's after the last start.
 *
 * @param liveHeapMebibytes not a number for etcd
 */
public record Starts(
        double readySeconds, double storeOpenSeconds, double anonymousMebibytes, double liveHeapMebibytes) {
    public static Starts measure(Cluster cluster, int count) throws IOException, InterruptedException {
        double[] ready = new double[count];
        double[] open = new double[count];
        for (int i = 0; i < count; i++) {
            cluster.restart();
            ready[i] = cluster.readySeconds();
            open[i] = cluster.storeOpenSeconds();
        }
        return new Starts(
                Statistic.MEDIAN.of(ready),
                Statistic.MEDIAN.of(open),
                cluster.mean(ProcessFigures::anonymousMebibytes),
                cluster.product().isAkkad() ? LiveHeap.mebibytes(cluster.pids().get(0)) : Double.NaN);
    }

    public List<Figure> figures() {
        return List.of(
                Figure.cost("start to ready, s", readySeconds),
                Figure.cost("start to store opened, s", storeOpenSeconds),
                Figure.cost("memory without mapped files, MiB", anonymousMebibytes),
                Figure.cost("live heap, MiB", liveHeapMebibytes));
    }
}
