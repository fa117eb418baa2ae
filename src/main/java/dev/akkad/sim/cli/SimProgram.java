package dev.akkad.sim.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import dev.akkad.base.Checks;
import dev.akkad.base.EnumNames;
import dev.akkad.base.input.FileText;
import dev.akkad.base.input.GoParse;
import dev.akkad.sim.Catalog;
import dev.akkad.sim.Explanation;
import dev.akkad.sim.Mutant;
import dev.akkad.sim.Scenario;
import dev.akkad.sim.Shrinker;
import dev.akkad.sim.Simulation;
import dev.akkad.sim.Sweep;
import dev.akkad.sim.options.Fault;
import dev.akkad.sim.options.Options;
import dev.akkad.sim.report.Coverage;
import dev.akkad.sim.report.Findings;
import dev.akkad.sim.report.Report;
import dev.akkad.sim.report.Trace;
import dev.akkad.sim.report.TraceFile;
import dev.akkad.tools.cli.Subprogram;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.parser.Invocation;
import dev.akkad.tools.parser.Ticker;
import dev.akkad.tools.parser.Values;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;
import org.slf4j.LoggerFactory;

/** {@code akkad sim}: a cluster on one thread, with virtual time and faults, replayed from a seed. */
public final class SimProgram {
    /** The exit code for an invalid command line. */
    public static final int USAGE = 64;

    private static final int FINDINGS_SHOWN = 5;
    private static final int SHRINK_MAX = 3;
    private static final String EXIT_CODES = """
            0   nothing is wrong
            1   safety: a guarantee was violated
            2   liveness: a request went unanswered, or the cluster did not recover
            3   not covered: too little happened
            4   internal: the simulation itself is broken
            64  invalid command line
            """;

    private static final Command<Invocation> COMMAND = Command.<Invocation>of(
                    "sim",
                    "",
                    "Runs the members' own actors in a simulated world; see docs/develop/simulation.md",
                    call -> call.end(new SimProgram(call).simulate()),
                    Flag.integer("seed", 0, "run this seed"),
                    Flag.text("seeds", "", "run each seed of a range, such as 1..500"),
                    Flag.integer("threads", 1, "parallel runs"),
                    Flag.list("only", "", "inject only these faults"),
                    Flag.list("without", "", "do not inject these faults"),
                    Flag.list("set", "", "NAME=VALUE: override a setting, or a fault's rate per minute"),
                    Flag.text("trace", "", "write the events of a single run to this file as JSON lines"),
                    Flag.text("scenario", "", "use settings and faults that provoke one kind of bug"),
                    Flag.text("mutant", "", "enable this deliberate bug in all members"),
                    Flag.bool("mutants", "run every mutant in its scenario; each must be detected"),
                    Flag.bool("no-shrink", "do not look for the smallest options that fail"),
                    Flag.text("pictures", ".", "write the HTML picture of a failing seed into this directory"),
                    Flag.bool("list", "list all settings, faults, scenarios and mutants"),
                    Flag.bool("describe", "with --list: describe each name also when the output is no terminal"))
            .examples(
                    "sim --seed 7",
                    "one run, the same each time",
                    "sim --seeds 1..500 --threads 2",
                    "a sweep",
                    "sim --seed 7 --trace run.jsonl",
                    "what happens, line by line",
                    "sim --seed 7 --only crash,partition",
                    "with only these faults",
                    "sim --scenario stale-read --mutant read-local",
                    "a bug that must be found",
                    "sim --list",
                    "what can be set, injected and run");

    public static final Subprogram PROGRAM =
            new Subprogram(COMMAND, USAGE, Findings.Kind.INTERNAL.exitCode(), EXIT_CODES);

    private final PrintWriter out;
    private final PrintWriter err;

    private final @Nullable Long seed;
    private final @Nullable String seeds;
    private final int threads;
    private final List<String> only;
    private final List<String> without;
    private final List<String> given;
    private final @Nullable Path trace;
    private final @Nullable String scenario;
    private final @Nullable String mutant;
    private final boolean mutants;
    private final boolean noShrink;
    private final boolean list;
    private final boolean describes;
    private final Path pictures;
    private final List<String> givenFlags;

    private SimProgram(Invocation call) {
        Values flags = call.flags();
        this.out = call.out();
        this.err = call.err();
        this.seed = flags.isGiven("seed") ? flags.number("seed") : null;
        this.seeds = flags.isGiven("seeds") ? flags.text("seeds") : null;
        this.threads = flags.count("threads");
        this.only = flags.list("only");
        this.without = flags.list("without");
        this.given = flags.list("set");
        this.trace = flags.isGiven("trace") ? flags.path("trace") : null;
        this.scenario = flags.isGiven("scenario") ? flags.text("scenario") : null;
        this.mutant = flags.isGiven("mutant") ? flags.text("mutant") : null;
        this.mutants = flags.isSet("mutants");
        this.noShrink = flags.isSet("no-shrink");
        this.list = flags.isSet("list");
        this.describes = flags.isSet("describe") || Boolean.getBoolean("akkad.terminal");
        this.pictures = flags.path("pictures");
        this.givenFlags =
                COMMAND.flags().stream().map(Flag::name).filter(flags::isGiven).toList();
    }

    /** Turns logging off: the trace shows what happens. */
    private static void quiet() {
        ILoggerFactory loggers = LoggerFactory.getILoggerFactory();
        if (loggers instanceof LoggerContext context) {
            // Some loggers have their own level.
            context.getLoggerList().forEach(logger -> logger.setLevel(Level.OFF));
        }
    }

    private int simulate() throws IOException, InterruptedException {
        quiet();
        SimFlags.Mode mode = mode();
        SimFlags.ignored(mode, givenFlags).forEach(this::warn);
        if (mode.obeys("set")) { // also reports invalid options once, before any run
            SimFlags.overruled(overrides(), faults(only), faults(without), options(0))
                    .forEach(this::warn);
        }
        if (mode.obeys("pictures")) {
            requirePlaceForPictures();
        }
        return switch (mode) {
            case LIST -> list();
            case MUTANTS -> mutants();
            case SEED -> single(options(Objects.requireNonNull(seed)));
            case SEEDS, SCENARIO -> sweep(seeds == null ? "1.." + Scenario.SEEDS_MAX : seeds);
        };
    }

    private SimFlags.Mode mode() {
        if (list || mutants) {
            return list ? SimFlags.Mode.LIST : SimFlags.Mode.MUTANTS;
        }
        return Stream.of(SimFlags.Mode.SEED, SimFlags.Mode.SEEDS, SimFlags.Mode.SCENARIO)
                .filter(mode -> givenFlags.contains(EnumNames.of(mode)))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("--seed, --seeds, --scenario or --mutants is needed"));
    }

    /** Before any run, because a sweep may take hours to find its first failure. */
    private void requirePlaceForPictures() {
        for (Path path = pictures; path != null; path = path.getParent()) {
            Checks.require(
                    !Files.exists(path) || Files.isDirectory(path),
                    "--pictures %s (expected: a directory, but %s is a file)",
                    pictures,
                    path);
        }
    }

    private void warn(String text) {
        err.println("Warning: " + text);
        err.flush();
    }

    /** Scripts read the two columns, so a pipe gets the third only on request. */
    private int list() throws IOException {
        String format = describes ? "%-8s %-30s %s%n" : "%-8s %s%n";
        Catalog.entries().forEach(entry -> out.printf(format, entry.kind(), entry.name(), entry.description()));
        if (!describes) {
            err.println("Add --describe to see what each name means.");
        }
        return 0;
    }

    private @Nullable Mutant mutant() {
        return mutant == null ? null : Mutant.named(mutant);
    }

    private Options base(long ofSeed) {
        return scenario == null ? Options.of(ofSeed) : Scenario.named(scenario).options(ofSeed);
    }

    private Map<String, Long> overrides() {
        Map<String, Long> overrides = new TreeMap<>();
        for (String each : given) {
            String[] parts = each.split("=", 2);
            Checks.require(parts.length == 2, "--set %s (expected: NAME=VALUE)", each);
            long value = GoParse.flagNumber(parts[1]);
            Checks.require(value > 0 || !parts[0].equals("members"), "--set %s (expected: at least 1)", each);
            overrides.put(parts[0], value);
        }
        return overrides;
    }

    private Options options(long ofSeed) {
        Options options = base(ofSeed);
        for (Map.Entry<String, Long> override : overrides().entrySet()) {
            options = options.with(override.getKey(), override.getValue());
        }
        if (!only.isEmpty()) {
            options = options.only(faults(only));
        }
        for (Fault fault : faults(without)) {
            options = options.with(fault, 0);
        }
        return options;
    }

    private static Set<Fault> faults(List<String> names) {
        Set<Fault> faults = EnumSet.noneOf(Fault.class);
        for (String name : names) {
            faults.add(Fault.named(name));
        }
        return faults;
    }

    // One run.

    private int single(Options options) throws IOException {
        out.println(options.describe());
        out.flush();
        Ticker.start("simulating");
        Report report = trace == null ? Simulation.run(options, Trace.NONE, mutant()) : traced(options, trace);
        Ticker.stop();
        show(report);
        explain(report);
        shrink(report);
        return report.exitCode();
    }

    private Report traced(Options options, Path file) throws IOException {
        try (TraceFile lines = new TraceFile(Files.newBufferedWriter(file), options, about(options))) {
            return Simulation.run(options, lines, mutant());
        }
    }

    /** What a trace and its picture say of their run. */
    private Map<String, String> about(Options options) throws IOException {
        Map<String, String> about = new TreeMap<>(Map.of("again", command(options)));
        if (scenario != null) {
            about.put("scenario", scenario);
            about.put("purpose", Catalog.description("scenario", scenario));
        }
        if (mutant != null) {
            about.put("mutant", mutant);
            about.put("bug", Catalog.description("mutant", mutant));
        }
        return about;
    }

    private void show(Report report) {
        report.tally().all().forEach((what, times) -> out.printf("%10d  %s%n", times, what));
        out.printf(
                "seed %d: digest %s, %d steps, %.1f virtual seconds: %s%n",
                report.options().seed(),
                report.digest(),
                report.steps(),
                report.virtualNanos() / 1e9,
                report.findings().isEmpty() ? "sound" : report.findings().get(0).kind());
        printFindings(report);
    }

    private void printFindings(Report report) {
        report.findings().stream().limit(FINDINGS_SHOWN).forEach(finding -> out.println("  " + finding));
        if (report.findings().size() > FINDINGS_SHOWN) {
            out.println("  and " + (report.findings().size() - FINDINGS_SHOWN) + " more");
        }
        if (!report.findings().isEmpty()) {
            out.println("  again: " + command(report.options()));
        }
        out.flush();
    }

    /** A picture that cannot be written must not hide the violation's exit code. */
    private void explain(Report report) {
        if (report.findings().isEmpty()) {
            return;
        }
        String name = Stream.of(
                        "akkad-sim",
                        scenario,
                        mutant,
                        Long.toString(report.options().seed()))
                .filter(Objects::nonNull)
                .collect(Collectors.joining("-", "", ".html"));
        Path picture = pictures.resolve(name).toAbsolutePath().normalize();
        try {
            Explanation.of(report, mutant(), about(report.options()), picture, line -> out.println("  " + line));
            out.println("  picture: " + picture.toUri());
        } catch (IOException | UncheckedIOException e) {
            warn("cannot write the picture, which needs java.io.tmpdir and the directory of --pictures: "
                    + FileText.of(e));
        }
        out.flush();
    }

    private void shrink(Report report) {
        if (report.findings().isEmpty() || noShrink) {
            return;
        }
        Ticker.start("shrinking");
        Options smallest =
                Shrinker.shrink(report.options(), report.findings().get(0).kind(), mutant());
        Ticker.stop();
        out.println("  smallest: " + command(smallest));
        out.flush();
    }

    private String command(Options options) {
        return "akkad sim --seed " + options.seed() + (scenario == null ? "" : " --scenario " + scenario)
                + options.flagsBeyond(base(options.seed())) + (mutant == null ? "" : " --mutant " + mutant);
    }

    // Sweeps.

    /** A self-test: if the checks miss a known bug, a clean sweep means nothing. */
    private boolean isCanaryFound() {
        return Mutant.CANARY.convict().isUnsafe();
    }

    private int mutants() {
        int missed = 0;
        for (Mutant each : Mutant.all()) {
            Report report = each.convict();
            boolean isFound = each.isConvictedBy(report);
            missed += isFound ? 0 : 1;
            out.printf(
                    "%-28s %-18s %s%n",
                    each.key(),
                    each.scenario().key(),
                    isFound
                            ? "seed " + report.options().seed() + " "
                                    + report.findings().get(0)
                            : "NOT FOUND");
            out.flush();
        }
        return missed == 0 ? 0 : Findings.Kind.INTERNAL.exitCode();
    }

    private int sweep(String range) throws InterruptedException {
        String[] ends = range.split("\\.\\.", -1);
        if (ends.length != 2 || GoParse.flagNumber(ends[0]) > GoParse.flagNumber(ends[1])) {
            throw new IllegalArgumentException("--seeds " + range + " (expected: A..B)");
        }
        Checks.require(threads > 0, "--threads %d (expected: at least 1)", threads);
        Mutant unused = mutant(); // an unknown one is refused before any run
        if (!isCanaryFound()) {
            out.println("self-test failed: the checks do not detect the mutant " + Mutant.CANARY.key());
            return Findings.Kind.INTERNAL.exitCode();
        }
        long started = System.nanoTime();
        Progress progress = new Progress(started);
        Sweep sweep = new Sweep(
                GoParse.flagNumber(ends[0]), GoParse.flagNumber(ends[1]), this::options, mutant(), progress::ended);
        progress.size = sweep.size();
        sweep.run(threads);
        sweep.tally().all().forEach((what, times) -> out.printf("%10d  %s%n", times, what));
        progress.summary();
        progress.failed.stream().limit(SHRINK_MAX).forEach(this::shrink);
        return progress.failed.isEmpty() ? coverage(sweep) : progress.worst();
    }

    private int coverage(Sweep sweep) {
        if (sweep.size() < Coverage.SEEDS_MIN
                || !only.isEmpty()
                || !without.isEmpty()
                || !given.isEmpty()
                || scenario != null) {
            return 0;
        }
        List<String> missing = Coverage.missing(sweep.tally());
        missing.forEach(what -> out.println("never happened: " + what));
        out.flush();
        return missing.isEmpty() ? 0 : Findings.Kind.NOT_COVERED.exitCode();
    }

    /** Reports a sweep's progress. */
    private final class Progress {
        private final long started;
        private final List<Report> failed = new ArrayList<>();
        private long size;
        private long done;
        private long shownAt;

        private Progress(long started) {
            this.started = started;
        }

        private void ended(Report report) {
            done++;
            if (!report.findings().isEmpty()) {
                failed.add(report);
                out.println("seed " + report.options().seed() + " fails");
                printFindings(report);
                if (failed.size() <= SHRINK_MAX) {
                    explain(report);
                }
            }
            long now = System.nanoTime();
            if (now - shownAt > TimeUnit.SECONDS.toNanos(10)) {
                shownAt = now;
                err.println(text());
                err.flush();
            }
        }

        private String text() {
            double minutes = (System.nanoTime() - started) / 6e10;
            int bar = (int) (20 * done / Math.max(1, size));
            return "[%s%s] %d of %d seeds, %.0f a minute, %d fail"
                    .formatted("#".repeat(bar), ".".repeat(20 - bar), done, size, done / minutes, failed.size());
        }

        private void summary() {
            out.println(text());
            out.flush();
        }

        private int worst() {
            return failed.stream().mapToInt(Report::exitCode).min().orElse(0);
        }
    }
}
