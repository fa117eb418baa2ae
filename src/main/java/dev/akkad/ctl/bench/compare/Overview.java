package dev.akkad.ctl.bench.compare;

import dev.akkad.ctl.bench.BenchException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The schedule of the overview. Only one cluster has load at a time.
 *
 * <p>Starts and warm loads have the machine to themselves. The idle rows share one cluster of each product, which is
 * never loaded; steady and apiserver share another. While these age, the rounds that need a young cluster run.
 */
final class Overview {
    private static final int MEMBERS = 3;
    /** About what it takes to start and remove a cluster, or to give it its first puts. */
    private static final double START_SECONDS = 5;

    private final Set<Topic> topics;
    private final OverviewOptions options;
    private final List<Product> products;
    private final Path directory;
    private final OverviewTable table;
    private final Consumer<String> progress;
    private final Trials trials;
    private final long beginNanos = System.nanoTime();
    private final ArrayDeque<YoungRound> youngRounds = new ArrayDeque<>();
    private final List<Cluster> running = new ArrayList<>();
    private int started;
    private boolean complete = true;

    interface Trial {
        List<Figure> on(Cluster cluster) throws IOException, InterruptedException;
    }

    /** A round on new clusters. @param seconds about what it takes for one product */
    private record YoungRound(Series series, int number, double seconds) {}

    Overview(
            Set<Topic> topics,
            OverviewOptions options,
            LoadGenerator generator,
            List<Product> products,
            Path directory,
            OverviewTable table,
            Consumer<String> progress) {
        this.topics = topics;
        this.options = options;
        this.products = products;
        this.directory = directory;
        this.table = table;
        this.progress = progress;
        this.trials = new Trials(options, generator, progress);
    }

    /**
     * Returns false if a measurement failed or had errors; the others still run.
     *
     * @param clientRows those that are wanted run first, with the machine to themselves
     */
    boolean run(List<Series> clientRows) throws IOException, InterruptedException {
        try {
            clientRows.stream().filter(series -> !series.keepsClusters()).forEach(series -> plan(series, 0));
            plan(Topic.START, trials::start, 0);
            plan(Topic.START_TLS, trials::start, 0);
            runYoungRounds();
            for (Series series : clientRows) {
                if (series.keepsClusters()) {
                    runOld(series);
                }
            }
            plan(Topic.YOUNG, trials::young, options.youngAge() + options.youngSeconds());
            plan(Topic.LISTS, trials::lists, START_SECONDS + options.youngSeconds());
            quiet();
            runYoungRounds();
            warm(Topic.WARM, MEMBERS);
            warm(Topic.WARM_SINGLE, 1);
            return complete;
        } finally {
            discard(List.copyOf(running));
        }
    }

    private void quiet() throws IOException, InterruptedException {
        List<Cluster> resting = startEach(MEMBERS, Topic.IDLE, Topic.IDLE_OLD);
        // The next clusters start just before the idle windows, so that they come of age as those end.
        useWait(Topic.IDLE, resting, options.age() - START_SECONDS * products.size());
        List<Cluster> working = startEach(MEMBERS, Topic.STEADY, Topic.APISERVER);
        once(Topic.STEADY, "first puts", working, trials::firstPuts);
        rounds(Topic.IDLE, resting, cluster -> trials.idle(cluster, options.age()));
        if (!topics.contains(Topic.IDLE_OLD)) {
            discard(resting);
        }
        useWait(Topic.STEADY, working, options.age());
        rounds(Topic.STEADY, working, trials::steady);
        rounds(Topic.APISERVER, working, trials::apiServer);
        discard(working);
        useWait(Topic.IDLE_OLD, resting, options.oldAge());
        rounds(Topic.IDLE_OLD, resting, cluster -> trials.idle(cluster, options.oldAge()));
        discard(resting);
    }

    private void warm(Topic topic, int members) throws IOException, InterruptedException {
        List<Cluster> clusters = startEach(members, topic);
        once(topic, "warm-up", clusters, trials::warmUp);
        rounds(topic, clusters, trials::warm);
        discard(clusters);
    }

    private void runOld(Series series) throws IOException, InterruptedException {
        if (topics.contains(series.topic())) {
            List<Cluster> clusters = startEach(series.topic(), series.starter());
            rounds(series.topic(), clusters, series.trial());
            discard(clusters);
        }
    }

    private void plan(Topic topic, Trial trial, double seconds) {
        plan(new Series(topic, starter(topic, MEMBERS), trial), seconds);
    }

    private void plan(Series series, double seconds) {
        for (int number = 1; topics.contains(series.topic()) && number <= options.rounds(); number++) {
            youngRounds.add(new YoungRound(series, number, seconds));
        }
    }

    /** Runs the young rounds that fit before the clusters of a topic reach an age. */
    private void useWait(Topic topic, List<Cluster> ageing, double age) throws IOException, InterruptedException {
        if (!topics.contains(topic) || ageing.isEmpty()) {
            return;
        }
        while (!youngRounds.isEmpty()
                && ageing.get(0).ageSeconds() + youngRounds.element().seconds() * products.size() <= age) {
            runYoung(youngRounds.remove());
        }
    }

    private void runYoungRounds() throws IOException, InterruptedException {
        while (!youngRounds.isEmpty()) {
            runYoung(youngRounds.remove());
        }
    }

    private void runYoung(YoungRound round) throws IOException, InterruptedException {
        Series series = round.series();
        for (Product product : products) {
            List<Cluster> one = start(series.topic(), product, series.starter());
            once(series.topic(), "round " + round.number(), one, series.trial());
            discard(one);
        }
    }

    /** One cluster of each product, if any of these topics is wanted. */
    private List<Cluster> startEach(int members, Topic... users) throws IOException, InterruptedException {
        for (Topic topic : users) {
            if (topics.contains(topic)) {
                return startEach(topic, starter(topic, members));
            }
        }
        return List.of();
    }

    private List<Cluster> startEach(Topic topic, Series.Starter starter) throws IOException, InterruptedException {
        List<Cluster> clusters = new ArrayList<>();
        for (Product product : products) {
            clusters.addAll(start(topic, product, starter));
        }
        return clusters;
    }

    private static Series.Starter starter(Topic topic, int members) {
        boolean tls = topic == Topic.LISTS || topic == Topic.START_TLS;
        return (product, own) -> Cluster.start(product, members, own, tls);
    }

    /** The cluster, or none if it does not start. */
    private List<Cluster> start(Topic topic, Product product, Series.Starter starter)
            throws IOException, InterruptedException {
        try {
            Cluster cluster = starter.start(product, directory.resolve(product.name() + "-" + ++started));
            running.add(cluster);
            return List.of(cluster);
        } catch (BenchException e) {
            complete = false;
            print(topic, "start", product, "FAILED: " + e.getMessage());
            return List.of();
        }
    }

    private void rounds(Topic topic, List<Cluster> clusters, Trial trial) throws InterruptedException {
        for (int number = 1; number <= options.rounds(); number++) {
            once(topic, "round " + number, clusters, trial);
        }
    }

    private void once(Topic topic, String step, List<Cluster> clusters, Trial trial) throws InterruptedException {
        if (!topics.contains(topic)) {
            return;
        }
        for (Cluster cluster : clusters) {
            try {
                List<Figure> figures = trial.on(cluster);
                for (Figure figure : figures) {
                    table.add(topic, cluster.product().name(), figure);
                    complete &= !figure.name().equals(Figure.ERRORS);
                }
                String values = figures.stream()
                        .map(figure -> Figure.text(figure.value()))
                        .collect(Collectors.joining(", "));
                print(topic, step, cluster.product(), figures.isEmpty() ? "done" : values);
            } catch (IOException | UncheckedIOException e) {
                complete = false;
                print(topic, step, cluster.product(), "FAILED: " + e.getMessage());
            }
        }
    }

    private void discard(List<Cluster> clusters) throws IOException, InterruptedException {
        for (Cluster cluster : clusters) {
            if (running.remove(cluster)) {
                cluster.discard();
            }
        }
    }

    private void print(Topic topic, String step, Product product, String what) {
        long seconds = (System.nanoTime() - beginNanos) / 1_000_000_000;
        progress.accept(String.format(
                Locale.ROOT,
                "%d:%02d %s, %s, %s: %s",
                seconds / 60,
                seconds % 60,
                topic.word(),
                step,
                product.name(),
                what));
    }
}
