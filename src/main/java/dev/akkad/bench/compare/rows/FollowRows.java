package dev.akkad.bench.compare.rows;

import dev.akkad.bench.BenchException;
import dev.akkad.bench.Members;
import dev.akkad.bench.Probe;
import dev.akkad.bench.Report;
import dev.akkad.bench.compare.process.Product;
import dev.akkad.bench.compare.process.Tool;
import dev.akkad.bench.compare.report.Figure;
import dev.akkad.bench.compare.trial.Options;
import dev.akkad.bench.compare.trial.Trial;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The rows of {@code akkadctl follow}. A figure stands in the column of the target; the source is the other server. */
public final class FollowRows {
    private static final double SECONDS = 20;
    private static final Pattern CUT_OVER = Pattern.compile("Cut over in (\\d+) ms");

    private FollowRows() {}

    public static void intoAkkad(Trial trial) throws IOException, InterruptedException {
        for (int members : trial.options().sizes(3)) {
            trial.nested("follow", inner -> intoAkkad(inner, members));
        }
    }

    /** The replicator replays a backlog, then keeps up with etcd at its full speed, and then cuts over. */
    private static void intoAkkad(Trial trial, int members) throws IOException, InterruptedException {
        Product akkad = trial.locations().akkad();
        FollowedPair pair = start(trial, akkad, members);
        List<Figure> figures = new ArrayList<>();
        Tool replicator = replayBacklog(trial, pair, figures);
        // The first comparison reads both stores, which is no part of keeping up.
        replicator.awaitOutput("hashes equal");
        figures.add(Figure.neutral(
                "revisions a second that the source writes while followed",
                write(trial, pair).perSecond()));
        figures.add(Figure.cost("from its last write until the target has it, s", pair.catchUp(replicator)));

        // With the usual limits, a slow machine would abort the cut-over instead of showing how long it takes.
        String said = pair.follow("--cut-over", "--no-wait", "--max-lag=2s", "--hold-timeout=15s")
                .finish();
        Matcher took = CUT_OVER.matcher(said);
        if (!took.find()) {
            throw new BenchException("the cut-over does not say how long it took: " + said);
        }
        figures.add(Figure.cost("cut-over, ms", Double.parseDouble(took.group(1))));
        pair.checkEqual();
        trial.add("follow", akkad, members, trial.options().count("value-size") + " bytes", figures);
    }

    public static void intoEtcd(Trial trial) throws IOException, InterruptedException {
        for (int members : trial.options().sizes(3)) {
            trial.nested("follow-into-etcd", inner -> intoEtcd(inner, members));
        }
    }

    /** Only a backlog: etcd replays more slowly than akkad writes, so it would never keep up. */
    private static void intoEtcd(Trial trial, int members) throws IOException, InterruptedException {
        FollowedPair pair = start(trial, trial.locations().etcd(), members);
        List<Figure> figures = new ArrayList<>();
        replayBacklog(trial, pair, figures);
        pair.checkEqual();
        trial.add(
                "follow-into-etcd",
                trial.locations().etcd(),
                members,
                trial.options().count("value-size") + " bytes",
                figures);
    }

    public static void delete(Trial trial) throws IOException, InterruptedException {
        for (int members : trial.options().sizes(1)) {
            trial.forEachServer("follow-delete", (inner, target) -> delete(inner, target, members));
        }
    }

    /** One revision with an event for every key. */
    private static void delete(Trial trial, Product target, int members) throws IOException, InterruptedException {
        FollowedPair pair = start(trial, target, members);
        Tool replicator = pair.follow();
        pair.load().fill(0, trial.options().count("stored-keys"));
        pair.catchUp(replicator);
        long keys = Members.deleteAll(pair.sourceLeader(), Tool.SECONDS_MAX);
        double seconds = pair.catchUp(replicator);
        pair.checkEqual();
        trial.add(
                "follow-delete",
                target,
                members,
                keys + " keys",
                List.of(Figure.cost("from the delete until the target has it, s", seconds)));
    }

    /** Adds the figures of the replay, and returns the replicator, which runs on. */
    private static Tool replayBacklog(Trial trial, FollowedPair pair, List<Figure> figures)
            throws IOException, InterruptedException {
        long before = Members.revision(pair.sourceLeader());
        Report alone = write(trial, pair);
        long backlog = Members.revision(pair.sourceLeader()) - before;
        Tool replicator = pair.follow();
        pair.catchUp(replicator);
        figures.add(Figure.neutral("revisions a second that the source writes alone", alone.perSecond()));
        figures.add(Figure.throughput(
                "revisions a second replayed, with the follower's start", backlog / replicator.ageSeconds()));
        return replicator;
    }

    private static Report write(Trial trial, FollowedPair pair) throws IOException, InterruptedException {
        Options options = trial.options();
        return pair.load()
                .of("put", options.count("keys"))
                .run(options.number("seconds", SECONDS), Probe.NONE)
                .report();
    }

    private static FollowedPair start(Trial trial, Product target, int members)
            throws IOException, InterruptedException {
        return FollowedPair.start(
                trial,
                target.isAkkad() ? trial.locations().etcd() : trial.locations().akkad(),
                target,
                members);
    }
}
