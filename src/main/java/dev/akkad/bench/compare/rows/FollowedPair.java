package dev.akkad.bench.compare.rows;

import dev.akkad.bench.BenchException;
import dev.akkad.bench.Members;
import dev.akkad.bench.Target;
import dev.akkad.bench.compare.load.GoClients;
import dev.akkad.bench.compare.process.Cluster;
import dev.akkad.bench.compare.process.Product;
import dev.akkad.bench.compare.process.Tool;
import dev.akkad.bench.compare.trial.Trial;
import dev.akkad.tools.client.Loops;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A running source, and a target that was restored from its snapshot, for {@code akkadctl follow} to keep equal. */
final class FollowedPair {
    private final Trial trial;
    private final Cluster source;
    private final Cluster target;

    private FollowedPair(Trial trial, Cluster source, Cluster target) {
        this.trial = trial;
        this.source = source;
        this.target = target;
    }

    static FollowedPair start(Trial trial, Product from, Product to, int members)
            throws IOException, InterruptedException {
        Path restorer = Tool.beside(to, to.isAkkad() ? "akkadutl" : "etcdutl");
        Cluster source = trial.startWithLargeQuota(from, members);
        String snapshot = trial.file("seed.db").toString();
        trial.akkadctl("--endpoints=" + first(source), "--dial-timeout=60s", "snapshot", "save", snapshot)
                .finish();
        Cluster target = trial.startWithLargeQuota(to, members, null, identity -> {
            List<String> restore = new ArrayList<>(List.of("snapshot", "restore", snapshot));
            restore.addAll(identity);
            if (to.isAkkad()) {
                restore.add("--standby");
            }
            trial.tool(restorer, "", restore).finish();
        });
        return new FollowedPair(trial, source, target);
    }

    private static Target first(Cluster cluster) {
        return cluster.endpoints().get(0);
    }

    /** Clients of the source. */
    GoClients load() throws IOException, InterruptedException {
        return trial.load(source, trial.options().count("value-size"));
    }

    Target sourceLeader() throws IOException, InterruptedException {
        return Members.leader(source.endpoints());
    }

    /** Starts {@code akkadctl follow}. */
    Tool follow(String... flags) throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of(
                "--endpoints=" + String.join(",", source.clientUrls()),
                "follow",
                String.join(",", target.clientUrls())));
        arguments.addAll(List.of(flags));
        return trial.tool(trial.program("akkadctl"), "", arguments);
    }

    /** Waits until the target has all that the source has now, and returns the seconds that this took. */
    double catchUp(Tool replicator) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        long revision = Members.revision(sourceLeader());
        try (Loops loops = new Loops(1)) {
            replicator.await("copying revision " + revision, () -> {
                // The replicator would retry for ever.
                if (!target.ended().isEmpty()) {
                    throw new BenchException("a member of the target has exited");
                }
                return Members.hasRevision(loops, first(target), revision);
            });
            return (System.nanoTime() - begin) / 1e9;
        }
    }

    void checkEqual() throws IOException, InterruptedException {
        String original = Members.hash(sourceLeader(), Tool.SECONDS_MAX);
        String copy = Members.hash(first(target), Tool.SECONDS_MAX);
        if (!copy.equals(original)) {
            throw new BenchException("the copy's hash is " + copy + ", but the source's is " + original);
        }
    }
}
