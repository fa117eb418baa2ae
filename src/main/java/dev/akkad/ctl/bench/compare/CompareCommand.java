package dev.akkad.ctl.bench.compare;

import dev.akkad.ctl.bench.BenchException;
import dev.akkad.ctl.bench.KeySpace;
import dev.akkad.ctl.bench.LoadSettings;
import dev.akkad.ctl.bench.Report;
import dev.akkad.ctl.bench.ReportText;
import dev.akkad.ctl.bench.kube.Programs;
import dev.akkad.ctl.cli.Command;
import dev.akkad.ctl.cli.Flag;
import dev.akkad.ctl.cli.Invocation;
import dev.akkad.ctl.cli.Values;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** {@code compare}: starts the servers itself and prints a table. */
public final class CompareCommand {
    /** The system property in which the launcher passes the checkout's path. */
    private static final String HOME_PROPERTY = "akkad.home";
    /** A measurement could not be made. */
    private static final int FAILED = 1;

    public static final Command<Invocation> COMMAND = Command.<Invocation>of(
                    "compare",
                    "",
                    "Run etcd and akkad in turn under the same loads, and print medians as a table",
                    call -> call.end(new CompareCommand(call).run()),
                    Flag.text(
                            "rows",
                            "put1,put100,put1000,range1,range100,range1000,srange100,srange1000,txn100,txn1000,"
                                    + "watch1000,watchkeys1000,lease1000,restart1000000",
                            "loads, each a name and a number: put, range, srange (serializable), txn, lease"
                                    + " or h2load with the requests in flight; watch with the watchers;"
                                    + " watchkeys, putlist or restart with the keys. Or overview, or some of its rows: "
                                    + Topic.names(Topic.OVERVIEW) + ". Or, always with the Go load: "
                                    + Topic.names(Topic.CLIENTS) + "; or storage rows: "
                                    + StorageRow.names() + "; or what a feature costs: "
                                    + StorageRow.names(StorageRow.FEATURES)),
                    Flag.text(
                            "load",
                            "akkad",
                            "the client: akkad, or go for etcd's Go client, which is built from the checkout unless"
                                    + " $AKKAD_GO_LOAD names the program. go runs the rows put, range, srange, txn,"
                                    + " watch and watchkeys, or young, warm and warm-single; without --rows, "
                                    + GoLoad.DEFAULT_ROWS.replace(",", ", ")),
                    Flag.fraction(
                            "compact-seconds",
                            "0",
                            "with --load go, compact the store this often; 0 is never. In storage rows 5 unless given"),
                    Flag.text(
                            "members",
                            "1,3",
                            "sizes of the clusters; unless given, 1 for kubernetes, kubernetes-old, fan-out,"
                                    + " burst and million, and 3 for gateway and ten-million;"
                                    + " 3 a side for follow and follow-into-etcd, and 1 for follow-delete"),
                    Flag.integer(
                            "rounds",
                            5,
                            "measurements of each row and server; of reopen, starts, and 3 unless given;"
                                    + " of backup 3, of audit and flood 7"),
                    Flag.fraction(
                            "seconds",
                            "10",
                            "length of one measurement; in the overview, of the warm rows, and 2 unless given;"
                                    + " of sustained, 120 unless given; of kubernetes-old, gateway and burst 20;"
                                    + " of ten-million 600; of backup, follow and follow-into-etcd 20,"
                                    + " of audit and flood 5"),
                    Flag.fraction(
                            "warmup-seconds",
                            "15",
                            "puts with 100 in flight after each start, for both servers; the"
                                    + " row's own load follows for a"
                                    + " third of that time. In the overview, all loads of the warm rows,"
                                    + " and 30 unless given"),
                    Flag.text("servers", "etcd,akkad", "servers to run, in this order"),
                    Flag.text(
                            "etcd",
                            "",
                            "the etcd program (default: $AKKAD_ETCD, or what bin/check --tools has fetched)"),
                    Flag.text(
                            "kubernetes",
                            "",
                            "the directory with kube-apiserver, kube-controller-manager, kube-scheduler and kubeadm,"
                                    + " 1.34 (default: $AKKAD_KUBERNETES,"
                                    + " or what bin/check --long kubernetes has fetched)"),
                    Flag.text("akkad", "", "the akkad program (default: this checkout's)"),
                    Flag.bool(
                            "spread", "with several members, spread the connections instead of using the leader alone"),
                    Flag.bool(
                            "together",
                            "measure all rows of a round on one cluster: much faster, with warmer members."
                                    + " Memory then accumulates over rows. Restart rows still get their own cluster"),
                    Flag.text(
                            "h2load",
                            "",
                            "the program for rows such as h2load1000 (bin/check --h2load"
                                    + " fetches .cache/tools/bin/h2load)"),
                    Flag.integer(
                            "keys", 10000, "size of the key space; of backup 50000 and of flood 3000 unless given"),
                    Flag.text(
                            "keep",
                            "",
                            "keep measurements in FILE as JSON lines, and do not measure again what is there already:"
                                    + " an interrupted comparison resumes"),
                    Flag.integer("key-size", 32, "length of a key"),
                    Flag.integer(
                            "value-size",
                            256,
                            "length of a value; in storage rows 2000 and 20000 unless given,"
                                    + " in backup and restore 2000, in million 1000, in ten-million 100"),
                    Flag.text("dir", "", "where the members' directories are made and removed (default: target/bench)"))
            .with(OverviewOptions.FLAGS)
            .with(StorageOptions.FLAGS)
            .with(FeatureOptions.FLAGS)
            .examples(
                    "bench compare --rows overview",
                    "from an idle cluster to full load: about 25 minutes",
                    "bench compare --rows idle,steady",
                    "only the quiet cluster",
                    "bench compare",
                    "the default rows: takes hours",
                    "bench compare --rows put1000,range1000 --members 3 --rounds 3 --seconds 5",
                    "a quick look",
                    "bench compare --load go --rows put100,range100",
                    "through etcd's Go client",
                    "bench compare --rows kubernetes --kubernetes DIR",
                    "under a real control plane: about 5 minutes",
                    "bench compare --rows million",
                    "a million keys: about 30 minutes",
                    "bench compare --rows storage",
                    "large values, bytes written and starts with a million keys: about 30 minutes",
                    "bench compare --rows large",
                    "akkad alone with 32 GiB: about 10 minutes and 40 GiB of disk",
                    "bench compare --rows restore,follow",
                    "how fast a backup is restored, and etcd's writes are copied",
                    "bench compare --keep figures.jsonl",
                    "resumable");

    private final Invocation call;

    private final boolean goLoad;
    private final double compactSeconds;
    private final String rows;
    private final String members;
    private final int rounds;
    private final double seconds;
    private final double warmupSeconds;
    private final String servers;
    private final @Nullable Path etcd;
    private final @Nullable Path akkad;
    private final boolean spread;
    private final boolean together;
    private final @Nullable Path h2load;
    private final int keys;
    private final @Nullable Path keep;
    private final int keySize;
    private final int valueSize;
    private final @Nullable Path directory;
    /** Whether a call has failed in a warm-up or a measurement. */
    private boolean callFailed;

    private CompareCommand(Invocation call) {
        Values flags = call.flags();
        this.call = call;
        this.goLoad = isGo(flags.text("load"));
        this.compactSeconds = OverviewOptions.seconds(flags, "compact-seconds", 0);
        this.rows = goLoad && !flags.isGiven("rows") ? GoLoad.DEFAULT_ROWS : flags.text("rows");
        this.members = flags.text("members");
        this.rounds = flags.count("rounds");
        this.seconds = flags.fraction("seconds");
        this.warmupSeconds = flags.fraction("warmup-seconds");
        this.servers = flags.text("servers");
        this.etcd = flags.isGiven("etcd") ? flags.path("etcd") : null;
        this.akkad = flags.isGiven("akkad") ? flags.path("akkad") : null;
        this.spread = flags.isSet("spread");
        this.together = flags.isSet("together");
        this.h2load = flags.isGiven("h2load") ? flags.path("h2load") : null;
        this.keys = flags.count("keys");
        this.keep = flags.isGiven("keep") ? flags.path("keep") : null;
        this.keySize = flags.count("key-size");
        this.valueSize = flags.count("value-size");
        this.directory = flags.isGiven("dir") ? flags.path("dir") : null;
    }

    private static boolean isGo(String load) {
        return switch (load) {
            case "akkad" -> false;
            case "go" -> true;
            default -> throw new IllegalArgumentException("--load: " + load + " (expected: akkad or go)");
        };
    }

    private int run() throws IOException, InterruptedException {
        Set<StorageRow> storageRows = StorageRow.parseAll(rows);
        Set<Topic> topics = Topic.parseAll(rows);
        if (!needsKubernetes(topics)) {
            OverviewOptions.refuse(call.flags(), List.of("kubernetes"), "the rows kubernetes and kubernetes-old");
        }
        FeatureOptions.refuseOwnFlags(storageRows, call.flags());
        if (!storageRows.isEmpty()) {
            return storage(StorageOptions.of(storageRows, call.flags()));
        }
        OverviewOptions.refuse(
                call.flags(),
                StorageOptions.FLAGS.stream()
                        .map(Flag::name)
                        .filter(name -> !name.equals("stored-keys") || Collections.disjoint(topics, ScaleRows.SIZED))
                        .toList(),
                "storage rows");
        if (goLoad) {
            OverviewOptions.refuse(call.flags(), List.of("h2load"), "--load akkad");
        } else {
            OverviewOptions.refuse(call.flags(), List.of("compact-seconds"), "--load go");
        }
        return topics.isEmpty() ? numberedRows(Row.parseAll(rows)) : overview(topics);
    }

    private int numberedRows(List<Row> wanted) throws IOException, InterruptedException {
        if (goLoad) {
            GoLoad.checkRows(wanted);
        }
        OverviewOptions.refuse(
                call.flags(), OverviewOptions.FLAGS.stream().map(Flag::name).toList(), "rows of the overview");
        List<Integer> sizes = sizes();
        LoadSettings.atLeast("--rounds", rounds, 1);
        KeySpace space = new KeySpace(keys, keySize);
        List<Product> products = products();
        LoadGenerator generator = reportingErrors(generator(space));
        Path own = ownDirectory(directory);
        Comparison comparison = new Comparison(
                generator, own.toAbsolutePath(), space, valueSize, warmupSeconds, seconds, spread, h2load);
        KeptMeasurements kept = KeptMeasurements.open(
                keep,
                new KeptMeasurements.Conditions(
                        keys, keySize, valueSize, warmupSeconds, seconds, spread, together, goLoad, compactSeconds));
        List<String> names = products.stream().map(Product::name).toList();
        Table table = goLoad ? Table.withSlowest(names) : new Table(names);
        boolean complete = true;
        try {
            for (int size : sizes) {
                for (List<Row> rowsOfOneCluster : clusters(wanted)) {
                    complete &= measure(comparison, products, size, rowsOfOneCluster, kept);
                }
                for (Row row : wanted) {
                    String title = title(size, row);
                    for (Product product : products) {
                        kept.of(title, product.name()).forEach(measured -> table.add(title, product.name(), measured));
                    }
                }
            }
        } finally {
            Cleanup.delete(own);
            out().print(table.summary());
            out().println();
            out().print(table.markdown());
            out().flush();
        }
        return complete && !callFailed && !kept.hasErrors() ? 0 : FAILED;
    }

    private LoadGenerator generator(KeySpace space) throws IOException, InterruptedException {
        return goLoad
                ? new GoLoad(goProgram(), space, valueSize, compactSeconds)
                : LoadGenerator.builtIn(space, valueSize);
    }

    private Path goProgram() throws IOException, InterruptedException {
        return GoProgram.find(home(), System.getenv(), this::progress);
    }

    /** The table has no line for a warm-up, and no error texts. */
    private LoadGenerator reportingErrors(LoadGenerator generator) {
        return (job, probe) -> {
            Report report = generator.run(job, probe);
            if (report.errorCount() > 0) {
                callFailed = true;
                progress(ReportText.plain(report).stripTrailing());
            }
            return report;
        };
    }

    private int overview(Set<Topic> topics) throws IOException, InterruptedException {
        if (goLoad) {
            GoLoad.checkTopics(topics);
        }
        if (!Topic.CLIENTS.containsAll(topics)) {
            OverviewOptions.refuse(call.flags(), List.of("members"), "rows with a number");
        } else {
            OverviewOptions.refuse(
                    call.flags(), List.of("warmup-seconds", "rate"), "other rows than " + Topic.names(Topic.CLIENTS));
        }
        OverviewOptions options = OverviewOptions.of(call.flags());
        List<Product> products = products();
        LoadGenerator generator = generator(options.space());
        Path own = ownDirectory(directory).toAbsolutePath();
        List<Series> clientRows = clientRows(topics, options, own);
        OverviewTable table = new OverviewTable();
        try {
            return new Overview(topics, options, generator, products, own, table, this::progress).run(clientRows)
                    ? 0
                    : FAILED;
        } finally {
            out().print(table.markdown());
            out().flush();
            Cleanup.delete(own);
        }
    }

    private List<Series> clientRows(Set<Topic> topics, OverviewOptions options, Path own)
            throws IOException, InterruptedException {
        List<Series> series = new ArrayList<>();
        if (!Collections.disjoint(topics, Topic.CLIENTS)) {
            List<Integer> sizes = call.flags().isGiven("members") ? sizes() : List.of();
            Programs kubernetes = needsKubernetes(topics) ? Programs.in(kubernetesDirectory(), Cleanup::start) : null;
            ClientRows clients = new ClientRows(options, goProgram(), sizes);
            if (kubernetes != null) {
                series.addAll(clients.throughKubernetes(kubernetes, own));
            }
            series.addAll(clients.direct());
            series.addAll(new ScaleRows(clients, options, call.flags()).series());
        }
        return series;
    }

    private static boolean needsKubernetes(Set<Topic> topics) {
        return topics.contains(Topic.KUBERNETES) || topics.contains(Topic.KUBERNETES_OLD);
    }

    private Path kubernetesDirectory() {
        if (call.flags().isGiven("kubernetes")) {
            return call.flags().path("kubernetes");
        }
        String variable = System.getenv().getOrDefault("AKKAD_KUBERNETES", "");
        return variable.isEmpty() ? home().resolve(".cache/tools/kubernetes") : Path.of(variable);
    }

    private int storage(StorageOptions options) throws IOException, InterruptedException {
        if (!goLoad && call.flags().isGiven("load")) {
            throw new IllegalArgumentException("--load: akkad (expected with storage rows: go)");
        }
        List<Integer> sizes = sizes();
        boolean compares = !Collections.disjoint(options.rows(), StorageRow.STORAGE);
        List<Product> products = compares ? products() : List.of();
        Product large = Collections.disjoint(options.rows(), StorageRow.LARGE) ? null : product("akkad");
        FeatureOptions features = Collections.disjoint(options.rows(), StorageRow.FEATURES) ? null : features(options);
        Path own = Cleanup.createDirectories(ownDirectory(directory).toAbsolutePath());
        try {
            Disk.requireFree(
                    own,
                    Math.max(
                            compares ? StorageComparison.bytesNeeded(options, Collections.max(sizes)) : 0,
                            large == null ? 0 : LargeStore.bytesNeeded(options)));
            if (features != null) {
                Disk.requireFree(own, FeatureRows.bytesNeeded(features));
            }
            Path program = goProgram();
            StorageOutput output = new StorageOutput(out(), this::progress);
            if (compares) {
                new StorageComparison(options, program, products, own, output).run(sizes);
            }
            if (large != null) {
                LargeStore.run(options, large, program, own, output);
            }
            if (features != null) {
                FeatureRows.run(features, program, own, output);
            }
            return output.hasFailed() ? FAILED : 0;
        } finally {
            Cleanup.delete(own);
        }
    }

    /** Finds every server that the rows will start, so that a missing one is known before the first is measured. */
    private FeatureOptions features(StorageOptions options) throws BenchException {
        Values flags = call.flags();
        return new FeatureOptions(
                options,
                flags,
                sizes(),
                FeatureOptions.takes(options.rows(), "servers") ? products() : List.of(),
                product("akkad"),
                Collections.disjoint(options.rows(), FollowRows.ROWS) ? null : product("etcd"),
                flags.isGiven("baseline") ? new Product("akkad", executable(flags.path("baseline"), null, "")) : null);
    }

    private List<Integer> sizes() {
        return Arrays.stream(members.split(",", -1)).map(CompareCommand::size).toList();
    }

    private List<Product> products() throws BenchException {
        List<Product> products = new ArrayList<>();
        for (String name : servers.split(",", -1)) {
            products.add(product(name));
        }
        return products;
    }

    static Path ownDirectory(@Nullable Path directory) throws IOException {
        Path base = directory == null ? home().resolve("target/bench") : directory;
        return Cleanup.deleteAtExit(Files.createDirectories(base)
                .resolve("run-" + ProcessHandle.current().pid()));
    }

    private List<List<Row>> clusters(List<Row> wanted) {
        List<List<Row>> clusters = new ArrayList<>();
        List<Row> shared =
                together ? wanted.stream().filter(row -> !row.restarts()).toList() : List.of();
        if (!shared.isEmpty()) {
            clusters.add(shared);
        }
        wanted.stream().filter(row -> !shared.contains(row)).map(List::of).forEach(clusters::add);
        return clusters;
    }

    private static String title(int size, Row row) {
        return Cluster.title(size) + ", " + row.title();
    }

    /** Measures the rounds that are not kept already. Returns false if a row failed; the others still run. */
    private boolean measure(
            Comparison comparison, List<Product> products, int size, List<Row> shared, KeptMeasurements kept)
            throws IOException, InterruptedException {
        boolean complete = true;
        for (int number = 1; number <= rounds; number++) {
            for (Product product : products) {
                int round = number;
                List<Row> missing = shared.stream()
                        .filter(row -> kept.of(title(size, row), product.name()).size() < round)
                        .toList();
                if (!missing.isEmpty()) {
                    Round results = new Round(kept, size, round, product.name());
                    comparison.measure(product, size, missing, results);
                    complete &= results.complete;
                }
            }
        }
        return complete;
    }

    /** Stores and prints one product's results of one round. */
    private final class Round implements Comparison.Results {
        private final KeptMeasurements kept;
        private final int size;
        private final int number;
        private final String product;
        private boolean complete = true;

        Round(KeptMeasurements kept, int size, int number, String product) {
            this.kept = kept;
            this.size = size;
            this.number = number;
            this.product = product;
        }

        @Override
        public void measured(Row row, Measurement measurement) throws IOException {
            kept.add(title(size, row), product, measurement);
            print(row, measurement.line());
        }

        @Override
        public void failed(Row row, BenchException cause) {
            print(row, "FAILED: " + cause.getMessage());
            complete = false;
        }

        private void print(Row row, String what) {
            progress(title(size, row) + ", round " + number + ", " + product + ": " + what);
        }
    }

    private void progress(String line) {
        PrintWriter err = call.err();
        err.println(line);
        err.flush();
    }

    private static int size(String text) {
        if (!text.matches("[1-9]")) {
            throw new IllegalArgumentException("--members: " + text + " (expected: 1 to 9)");
        }
        return Integer.parseInt(text);
    }

    private Product product(String name) throws BenchException {
        return switch (name) {
            case "etcd" -> new Product(name, executable(etcd, System.getenv("AKKAD_ETCD"), ".cache/tools/bin/etcd"));
            case "akkad" -> new Product(name, executable(akkad, null, "bin/akkad"));
            default -> throw new IllegalArgumentException("--servers: " + name + " (expected: etcd or akkad)");
        };
    }

    static Path executable(@Nullable Path option, @Nullable String variable, String usual) throws BenchException {
        Path path = option != null ? option : variable != null ? Path.of(variable) : home().resolve(usual);
        if (!Files.isExecutable(path)) {
            throw new BenchException("no program at " + path + " (etcd is fetched by bin/check --tools)");
        }
        return path.toAbsolutePath();
    }

    private static Path home() {
        return Path.of(System.getProperty(HOME_PROPERTY, ""));
    }

    private PrintWriter out() {
        return call.out();
    }
}
