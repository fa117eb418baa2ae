package dev.akkad.ctl.bench.compare;

import java.io.IOException;
import java.util.List;

/**
 * What it takes to start a cluster on its data. Times are medians, from the start of the first process; memory is a
 * member's after the last start.
 *
 * @param liveHeapMebibytes not a number for etcd
 */
record Starts(double readySeconds, double storeOpenSeconds, double anonymousMebibytes, double liveHeapMebibytes) {
    static Starts measure(Cluster cluster, int count) throws IOException, InterruptedException {
        double[] ready = new double[count];
        double[] open = new double[count];
        for (int i = 0; i < count; i++) {
            cluster.restart();
            ready[i] = cluster.readySeconds();
            open[i] = cluster.storeOpenSeconds();
        }
        return new Starts(
                Table.median(ready),
                Table.median(open),
                cluster.mean(ProcessFigures::anonymousMebibytes),
                cluster.product().isAkkad() ? LiveHeap.mebibytes(cluster.pids().get(0)) : Double.NaN);
    }

    List<Figure> figures() {
        return List.of(
                new Figure("start to ready, s", readySeconds),
                new Figure("start to store opened, s", storeOpenSeconds),
                new Figure("memory without mapped files, MiB", anonymousMebibytes),
                new Figure("live heap, MiB", liveHeapMebibytes));
    }
}
