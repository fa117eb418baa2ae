package dev.akkad.bench.compare.rows;

import dev.akkad.bench.compare.load.IncidentLoad;
import dev.akkad.bench.compare.process.Cluster;
import dev.akkad.bench.compare.report.Figure;
import dev.akkad.bench.compare.report.Statistic;
import dev.akkad.bench.compare.trial.Rounds;
import dev.akkad.bench.compare.trial.Trial;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The rows killed-leader and incidents: for how long writes pause when one of three members fails. */
public final class IncidentRows {
    private static final int MEMBERS = 3;
    private static final long FREEZE_SECONDS = 4;

    enum Fault {
        STOPPED,
        KILLED,
        FROZEN
    }

    record Incident(String title, boolean ofLeader, Fault fault) {}

    private static final Incident KILLED_LEADER = new Incident("the leader is killed", true, Fault.KILLED);
    private static final List<Incident> OTHERS = List.of(
            new Incident("the leader is stopped", true, Fault.STOPPED),
            new Incident("the leader is frozen", true, Fault.FROZEN),
            new Incident("a follower is stopped", false, Fault.STOPPED),
            new Incident("a follower is killed", false, Fault.KILLED),
            new Incident("a follower is frozen", false, Fault.FROZEN));

    private IncidentRows() {}

    static List<Incident> all() {
        return Stream.concat(Stream.of(KILLED_LEADER), OTHERS.stream()).toList();
    }

    public static void killedLeader(Trial trial) throws IOException, InterruptedException {
        run(trial, "killed-leader", List.of(KILLED_LEADER));
    }

    public static void others(Trial trial) throws IOException, InterruptedException {
        run(trial, "incidents", OTHERS);
    }

    private static void run(Trial trial, String row, List<Incident> incidents)
            throws IOException, InterruptedException {
        List<Cluster> clusters = Rounds.startEach(trial, row, (server, own) -> Cluster.start(server, MEMBERS, own));
        for (Incident incident : incidents) {
            new Rounds(
                            trial,
                            row,
                            incident.title() + ": ",
                            cluster -> measure(trial, cluster, incident, FREEZE_SECONDS))
                    .on(clusters);
        }
    }

    static List<Figure> measure(Trial trial, Cluster cluster, Incident incident, long freezeSeconds)
            throws IOException, InterruptedException {
        Path program = trial.locations().goProgram();
        long warmUpMillis = Math.round(trial.options().number("warmup-seconds", 2) * 1_000);
        int victim = cluster.leaderFirst().get(incident.ofLeader() ? 0 : 1);
        try (IncidentLoad load = new IncidentLoad(program, cluster.clientUrls())) {
            TimeUnit.MILLISECONDS.sleep(warmUpMillis);
            switch (incident.fault()) {
                case STOPPED -> cluster.stop(victim);
                case KILLED -> cluster.kill(victim);
                case FROZEN -> cluster.freeze(victim, freezeSeconds);
            }
            return figures(load.finish());
        } finally {
            cluster.revive(victim);
        }
    }

    private static List<Figure> figures(IncidentLoad.Impact impact) {
        int ended = impact.endedWatches() + impact.endedSessions() + impact.lostLocks();
        return List.of(
                Figure.cost("pause of the writes, ms", impact.pauseMillis()),
                new Figure(
                        "longest pause, in all rounds, ms",
                        impact.pauseMillis(),
                        Figure.Better.LESS,
                        Statistic.MAXIMUM),
                Figure.errors(impact.errors()),
                new Figure(
                        "watches, sessions and locks ended, in all rounds", ended, Figure.Better.LESS, Statistic.SUM));
    }
}
