package dev.akkad.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.parser.Invocation;
import dev.akkad.tools.parser.Ticker;
import dev.akkad.tools.parser.Values;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The commands that run one load against running servers and print its report. */
public final class LoadCommands {
    private static final int KEYS = 10_000;
    private static final int KEYS_OF_PREFIX = 1_000;

    public static final List<Command<Invocation>> ALL = List.of(
            Command.<Invocation>of(
                            "put",
                            "",
                            "Put random keys of the key space",
                            call -> new LoadCommands(call).put(),
                            Flag.bool(
                                    "beside-lists",
                                    "fill the key space, then list it repeatedly from one extra client"))
                    .examples(
                            "bench put --clients 1000",
                            "with a thousand requests in flight, for ten seconds",
                            "bench put --endpoints 10.0.0.1:2379,10.0.0.2:2379 --leader --total 100000",
                            "a fixed number",
                            "bench put --rate 20 --seconds 60",
                            "the latency on a quiet cluster")
                    .with(LoadOptions.FLAGS),
            Command.<Invocation>of(
                            "range",
                            "",
                            "Put every key of the key space, then read random ones",
                            call -> new LoadCommands(call).range(),
                            Flag.bool("serializable", "use serializable reads"),
                            Flag.integer(
                                    "limit",
                                    0,
                                    "read this many keys starting at the random one (default: only that key)"),
                            Flag.bool("no-fill", "do not put the keys first"))
                    .examples(
                            "bench range --clients 100",
                            "linearizable reads of one key each",
                            "bench range --clients 100 --serializable --no-fill",
                            "local reads of existing keys")
                    .with(LoadOptions.FLAGS),
            Command.<Invocation>of(
                            "txn",
                            "",
                            "Compare a random key's version (always true), then put the key",
                            call -> new LoadCommands(call).txn())
                    .examples("bench txn --clients 100 --json", "machine-readable output")
                    .with(LoadOptions.FLAGS),
            Command.<Invocation>of(
                            "watch",
                            "",
                            "Put a key (or with --prefix any of many keys) and wait for the event of every watcher",
                            call -> new LoadCommands(call).watch(),
                            Flag.integer("watchers", 1, "watchers, spread over one stream per connection"),
                            Flag.bool("prefix", "watch all keys of the key space instead of one key"))
                    .examples(
                            "bench watch --watchers 1000",
                            "fan-out of one key",
                            "bench watch --watchers 100 --prefix",
                            "each watches all keys")
                    .with(LoadOptions.FLAGS),
            Command.<Invocation>of(
                            "lease",
                            "",
                            "Keep leases alive: each client has one, and each connection one stream",
                            call -> new LoadCommands(call).lease())
                    .examples("bench lease --clients 1000", "a thousand leases, always kept alive")
                    .with(LoadOptions.FLAGS),
            Command.<Invocation>of(
                            "apiserver",
                            "",
                            "Make the calls of a Kubernetes API server, which compacts the whole store every 5 seconds",
                            call -> new LoadCommands(call).apiServer(),
                            Flag.integer(
                                    "objects",
                                    MixLoad.OBJECTS,
                                    "objects under bench-registry/, of 2048 bytes unless --value-size is given"),
                            Flag.bool("erase-history", "also run on a store that others use, and erase their history"))
                    .examples("bench apiserver --rate 200 --seconds 60", "a busy small cluster")
                    .with(LoadOptions.FLAGS),
            Command.<Invocation>of(
                            "page",
                            "",
                            "Put with and without viewers of akkad's page in turn, and compare",
                            call -> new LoadCommands(call).page(),
                            Flag.text("page-url", "http://127.0.0.1:2382", "the page, without TLS or authentication"),
                            Flag.integer("viewers", 5, "concurrent viewers of the page"),
                            Flag.integer("rounds", 5, "pairs of runs"))
                    .examples("bench page --clients 1000", "what five viewers cost akkad local")
                    .with(LoadOptions.FLAGS));

    private final Invocation call;
    private final Values flags;
    private final LoadOptions load;

    private LoadCommands(Invocation call) {
        this.call = call;
        this.flags = call.flags();
        this.load = new LoadOptions(flags);
    }

    private void put() throws Failure, IOException, InterruptedException {
        Workload puts = UnaryLoad.put(load.space(KEYS), load.valueLength(0));
        boolean lists = flags.isSet("beside-lists");
        run(lists ? new BesideLists(puts, load.endpoint(), load.space(KEYS)) : puts, load.clients(), lists);
    }

    private void page() throws IOException, InterruptedException, BenchException {
        LoadSettings.atLeast("--rounds", flags.count("rounds"), 1);
        List<Double> ratios = new ArrayList<>();
        try (LoadRun run = LoadRun.connect(load.settings(LoadOptions.connectionsFor(load.clients())))) {
            for (int round = 1; round <= flags.count("rounds"); round++) {
                // Each goes first in every other round, so that a drift favours neither.
                double[] perSecond = new double[2];
                for (int viewed : round % 2 == 0 ? List.of(0, 1) : List.of(1, 0)) {
                    perSecond[viewed] = putsPerSecond(run, viewed * flags.count("viewers"));
                }
                ratios.add(perSecond[1] / perSecond[0]);
                call.out()
                        .printf(
                                Locale.ROOT,
                                "round %d: %.0f puts/s unseen, %.0f with viewers%n",
                                round,
                                perSecond[0],
                                perSecond[1]);
                call.out().flush();
            }
        }
        ratios.sort(null);
        call.out()
                .printf(
                        Locale.ROOT,
                        "with viewers : without = %.3f (median; %.3f to %.3f)%n",
                        ratios.get(ratios.size() / 2),
                        ratios.get(0),
                        ratios.get(ratios.size() - 1));
    }

    private double putsPerSecond(LoadRun run, int viewers) throws InterruptedException, BenchException {
        PageViewers looking = new PageViewers(URI.create(flags.text("page-url")), viewers);
        try (looking) {
            Report report = run.run(UnaryLoad.put(load.space(KEYS), load.valueLength(0)), Probe.NONE);
            if (report.errorCount() > 0) {
                throw new BenchException("puts failed: " + ReportText.plain(report));
            }
            return report.count() / report.seconds();
        }
    }

    private void range() throws Failure, IOException, InterruptedException {
        LoadSettings.atLeast("--limit", flags.count("limit"), 0);
        load.valueLength(0);
        run(
                UnaryLoad.range(load.space(KEYS), flags.isSet("serializable"), flags.count("limit")),
                load.clients(),
                !flags.isSet("no-fill"));
    }

    private void txn() throws Failure, IOException, InterruptedException {
        run(UnaryLoad.txn(load.space(KEYS), load.valueLength(0)), load.clients(), false);
    }

    private void watch() throws Failure, IOException, InterruptedException {
        boolean prefix = flags.isSet("prefix");
        int watchers = flags.count("watchers");
        KeySpace keys = load.space(prefix ? KEYS_OF_PREFIX : 1);
        run(
                new WatchLoad(keys, load.valueLength(Template.STAMP_BYTES), watchers, prefix),
                Math.max(load.clients(), watchers),
                false);
    }

    private void lease() throws Failure, IOException, InterruptedException {
        run(new LeaseLoad(load.clients()), load.clients(), false);
    }

    private void apiServer() throws Failure, IOException, InterruptedException {
        if (flags.isGiven("keys") || flags.isGiven("key-size")) {
            throw new IllegalArgumentException("apiserver names its keys itself: use --objects");
        }
        int valueLength = flags.isGiven("value-size") ? load.valueLength(0) : MixLoad.OBJECT_BYTES;
        run(new MixLoad(flags.count("objects"), valueLength, flags.isSet("erase-history")), load.clients(), false);
    }

    /**
     * @param users the clients or watchers that share the connections
     * @param fills whether to put all keys first
     */
    private void run(Workload workload, int users, boolean fills) throws Failure, IOException, InterruptedException {
        try (LoadRun run = LoadRun.connect(load.settings(LoadOptions.connectionsFor(users)))) {
            Ticker.start("load");
            if (fills) {
                run.fill(load.space(KEYS), load.valueLength(0));
            }
            Report report = run.run(workload, Probe.NONE);
            Ticker.stop();
            call.out()
                    .print(
                            flags.isSet("json")
                                    ? new ObjectMapper().writeValueAsString(ReportText.fields(report)) + "\n"
                                    : ReportText.plain(report));
            call.end(report.count() == 0 && report.errorCount() > 0 ? Failure.ERROR : 0);
        }
    }
}
