package dev.akkad.ctl.bench.compare;

import dev.akkad.ctl.bench.BenchException;
import dev.akkad.ctl.bench.Members;
import dev.akkad.ctl.bench.Probe;
import dev.akkad.ctl.bench.Report;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The rows of {@code akkadctl follow}. A figure stands in the column of the target; the source is the other server. */
final class FollowRows {
    static final Set<StorageRow> ROWS =
            Set.of(StorageRow.FOLLOW, StorageRow.FOLLOW_INTO_ETCD, StorageRow.FOLLOW_DELETE);

    private static final double SECONDS = 20;
    private static final Pattern CUT_OVER = Pattern.compile("Cut over in (\\d+) ms");

    private FollowRows() {}

    /** The follower replays a backlog, then keeps up with etcd at its full speed, and then cuts over. */
    static void intoAkkad(RowRun rowRun, int members) throws IOException, InterruptedException {
        Product akkad = rowRun.options().akkad();
        FollowedPair pair = start(rowRun, akkad, members);
        List<Figure> figures = new ArrayList<>();
        Tool follower = replayBacklog(rowRun, pair, figures);
        // The first comparison reads both stores, which is no part of keeping up.
        follower.awaitOutput("hashes equal");
        figures.add(new Figure(
                "revisions a second that the source writes while followed",
                write(rowRun, pair).perSecond()));
        figures.add(new Figure("from its last write until the target has it, s", pair.catchUp(follower)));

        // With the usual limits, a slow machine would abort the cut-over instead of showing how long it takes.
        String said = pair.follow("--cut-over", "--no-wait", "--max-lag=2s", "--hold-timeout=15s")
                .finish();
        Matcher took = CUT_OVER.matcher(said);
        if (!took.find()) {
            throw new BenchException("the cut-over does not say how long it took: " + said);
        }
        figures.add(new Figure("cut-over, ms", Double.parseDouble(took.group(1))));
        pair.checkEqual();
        rowRun.add(akkad, members, rowRun.options().shortValue() + " bytes", figures);
    }

    /** Only a backlog: etcd replays more slowly than akkad writes, so it would never keep up. */
    static void intoEtcd(RowRun rowRun, int members) throws IOException, InterruptedException {
        FollowedPair pair = start(rowRun, etcd(rowRun), members);
        List<Figure> figures = new ArrayList<>();
        replayBacklog(rowRun, pair, figures);
        pair.checkEqual();
        rowRun.add(etcd(rowRun), members, rowRun.options().shortValue() + " bytes", figures);
    }

    /** One revision with an event for every key. */
    static void delete(RowRun rowRun, Product target, int members) throws IOException, InterruptedException {
        FollowedPair pair = start(rowRun, target, members);
        Tool follower = pair.follow();
        pair.load().fill(0, rowRun.options().storage().storedKeys());
        pair.catchUp(follower);
        long keys = Members.deleteAll(pair.sourceLeader(), RowRun.SECONDS_MAX);
        double seconds = pair.catchUp(follower);
        pair.checkEqual();
        rowRun.add(
                target,
                members,
                keys + " keys",
                List.of(new Figure("from the delete until the target has it, s", seconds)));
    }

    /** Adds the figures of the replay, and returns the follower, which runs on. */
    private static Tool replayBacklog(RowRun rowRun, FollowedPair pair, List<Figure> figures)
            throws IOException, InterruptedException {
        long before = Members.revision(pair.sourceLeader());
        Report alone = write(rowRun, pair);
        long backlog = Members.revision(pair.sourceLeader()) - before;
        Tool follower = pair.follow();
        pair.catchUp(follower);
        figures.add(new Figure("revisions a second that the source writes alone", alone.perSecond()));
        figures.add(
                new Figure("revisions a second replayed, with the follower's start", backlog / follower.ageSeconds()));
        return follower;
    }

    private static Report write(RowRun rowRun, FollowedPair pair) throws IOException, InterruptedException {
        FeatureOptions options = rowRun.options();
        return pair.load()
                .of("put", options.keys())
                .run(options.seconds(SECONDS), Probe.NONE)
                .report();
    }

    private static FollowedPair start(RowRun rowRun, Product target, int members)
            throws IOException, InterruptedException {
        return FollowedPair.start(
                rowRun, target.isAkkad() ? etcd(rowRun) : rowRun.options().akkad(), target, members);
    }

    private static Product etcd(RowRun rowRun) {
        return Objects.requireNonNull(rowRun.options().etcd());
    }
}
