package dev.akkad.bench.compare.rows;

import dev.akkad.bench.Report;
import dev.akkad.bench.compare.probe.ProcessorProbe;
import dev.akkad.bench.compare.process.Cluster;
import java.io.IOException;

/**
 * One numbered row measured once for one server. The names of the components are those in the file of {@code --keep}.
 *
 * @param leaderMicros processor time of the leader per counted event, in microseconds
 * @param followerMicros of each follower; 0 with one member
 * @param residentMebibytes mean over the members, right after the load
 * @param readySeconds from exec until every member had answered a linearizable read
 */
record Measurement(
        Report report, double leaderMicros, double followerMicros, double residentMebibytes, double readySeconds) {
    static Measurement of(Report report, ProcessorProbe probe, int leader, Cluster cluster) throws IOException {
        double micros = report.count() == 0 ? 0 : 1e6 / report.count();
        int followers = cluster.pids().size() - 1;
        return new Measurement(
                report,
                probe.seconds(leader) * micros,
                followers == 0 ? 0 : (probe.sum() - probe.seconds(leader)) * micros / followers,
                cluster.residentMebibytes(),
                cluster.readySeconds());
    }
}
