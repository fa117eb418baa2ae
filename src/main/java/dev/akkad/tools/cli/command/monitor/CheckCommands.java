package dev.akkad.tools.cli.command.monitor;

import dev.akkad.base.input.GoText;
import dev.akkad.machine.wire.pb.etcdserverpb.CompactionRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.DefragmentRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.DeleteRangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.DeleteRangeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.tools.client.Address;
import dev.akkad.tools.client.Rpcs.KvCalls;
import dev.akkad.tools.client.Rpcs.MaintenanceCalls;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.session.AdviceCommands;
import dev.akkad.tools.session.Arguments;
import dev.akkad.tools.session.MetricsPage;
import dev.akkad.tools.session.Progress;
import dev.akkad.tools.session.Session;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** check perf, datascale: apply a standard load and report whether the cluster keeps up. */
public final class CheckCommands {

    private static final double ENOUGH = 0.9;
    private static final double SLOWEST_SECONDS_MAX = 0.5;
    private static final double DEVIATION_SECONDS_MAX = 0.1;
    private static final double NANOS_PER_SECOND = 1e9;
    private static final int DATA_BYTES = 512;
    private static final int PERF_KEY_BYTES = 256;
    private static final int PERF_VALUE_BYTES = 1024;

    public static final Command<Session> CHECK = Command.group(
            "check",
            "commands for checking properties of the etcd cluster",
            List.of(
                    Command.<Session>of(
                                    "perf",
                                    "[options]",
                                    "Check the performance of the etcd cluster",
                                    CheckCommands::perf,
                                    load("s(small), m(medium), l(large), xl(xLarge)"),
                                    Flag.text("prefix", "/etcdctl-check-perf/", "the prefix for writing the keys"),
                                    Flag.bool("auto-compact", "compact storage with last revision afterwards"),
                                    Flag.bool("auto-defrag", "defragment storage afterwards"),
                                    Flag.duration("duration", "60s", "how long to apply the load"))
                            .examples("check perf --load m", "a minute of 1,000 writes per second"),
                    Command.<Session>of(
                                    "datascale",
                                    "[options]",
                                    "Check the memory usage of holding data for different workloads on a given server"
                                            + " endpoint.",
                                    CheckCommands::dataScale,
                                    load("s(small), m(medium), l(large), xl(xLarge)"),
                                    Flag.text("prefix", "/etcdctl-check-datascale/", "the prefix for writing the keys"),
                                    Flag.bool("auto-compact", "compact storage with last revision afterwards"),
                                    Flag.bool("auto-defrag", "defragment storage afterwards"))
                            .examples("check datascale", "memory for 10,000 keys of 1 KiB")));

    private CheckCommands() {}

    private static Flag load(String help) {
        return Flag.text("load", "s", "the workload: " + help);
    }

    /** A load size: {@code perSecond} applies to perf, {@code keys} to datascale. */
    private record Size(int perSecond, int keys, int clients) {}

    private static Size size(Session session) throws Failure {
        String load = session.flags().text("load");
        return switch (load) {
            case "s", "small" -> new Size(150, 10_000, 50);
            case "m", "medium" -> new Size(1000, 100_000, 200);
            case "l", "large" -> new Size(8000, 1_000_000, 500);
            case "xl", "xLarge" -> new Size(15_000, 3_000_000, 1000);
            default -> throw new Failure(Failure.BAD_FEATURE, "unknown load option " + load);
        };
    }

    private static void perf(Session session) throws Failure, InterruptedException {
        Size size = size(session);
        requireEmpty(session);
        Duration duration = session.flags().duration("duration");
        Progress progress = new Progress(session.io(), "check perf");
        long total = size.perSecond() * duration.toMillis() / 1000;
        PutLoad.Result result = new PutLoad(session.flags().text("prefix"), PERF_KEY_BYTES, PERF_VALUE_BYTES)
                .run(session.client(), size.clients(), total, size.perSecond(), progress);
        progress.end();
        cleanUp(session);
        boolean isGood = report(session.io().out(), result, size.perSecond());
        session.println(isGood ? "PASS" : "FAIL");
        if (!isGood) {
            throw Failure.silent(Failure.ERROR);
        }
    }

    private static boolean report(PrintStream out, PutLoad.Result result, int limit) {
        boolean isGood = true;
        if (!result.errors().isEmpty()) {
            out.println("FAIL: too many errors");
            result.errors().forEach((text, count) -> out.println("FAIL: ERROR(" + text + ") -> " + count));
            isGood = false;
        }
        double perSecond = result.latencies().count() / result.seconds();
        long throughput = (long) perSecond;
        if (perSecond / limit > ENOUGH) {
            out.println("PASS: Throughput is " + throughput + " writes/s");
        } else {
            out.println("FAIL: Throughput too low: " + throughput + " writes/s");
            isGood = false;
        }
        double slowest = result.latencies().max() / NANOS_PER_SECOND;
        if (slowest <= SLOWEST_SECONDS_MAX) {
            out.println("PASS: Slowest request took " + seconds(slowest));
        } else {
            out.println("Slowest request took too long: " + seconds(slowest));
            isGood = false;
        }
        double deviation = result.latencies().deviation() / NANOS_PER_SECOND;
        if (deviation <= DEVIATION_SECONDS_MAX) {
            out.println("PASS: Stddev is " + seconds(deviation));
        } else {
            out.println("Stddev too high: " + seconds(deviation));
            isGood = false;
        }
        return isGood;
    }

    private static String seconds(double seconds) {
        return String.format(Locale.ROOT, "%fs", seconds);
    }

    private static void dataScale(Session session) throws Failure, InterruptedException, IOException {
        Size size = size(session);
        requireEmpty(session);
        double before = memory(session);
        session.println("Start data scale check for work load [" + size.keys() + " key-value pairs, " + 2 * DATA_BYTES
                + " bytes per key-value, " + size.clients() + " concurrent clients].");
        Progress progress = new Progress(session.io(), "check datascale");
        PutLoad.Result result = new PutLoad(session.flags().text("prefix"), DATA_BYTES, DATA_BYTES)
                .run(session.client(), size.clients(), size.keys(), 0, progress);
        progress.end();
        double used = (memory(session) - before) / (1 << 20);
        cleanUp(session);
        if (!result.errors().isEmpty()) {
            session.println("FAIL: too many errors");
            result.errors().forEach((text, count) -> session.println("FAIL: ERROR(" + text + ") -> " + count));
            throw Failure.silent(Failure.ERROR);
        }
        session.println("PASS: Approximate system memory used : " + String.format(Locale.ROOT, "%.2f", used) + " MB.");
    }

    private static double memory(Session session) throws Failure, IOException {
        Address first = session.client().settings().addresses().get(0);
        double bytes = MetricsPage.of(first, session.client().settings()).value("process_resident_memory_bytes");
        if (bytes <= 0) {
            throw Failure.error("FAIL: Could not read process_resident_memory_bytes before the put operations.");
        }
        return bytes;
    }

    private static void requireEmpty(Session session) throws Failure, InterruptedException {
        String prefix = session.flags().text("prefix");
        Arguments.Keys keys = Arguments.Keys.withPrefix(Arguments.bytes(prefix));
        RangeResponse found = session.call(
                KvCalls.RANGE,
                RangeRequest.newBuilder()
                        .setKey(keys.key())
                        .setRangeEnd(keys.end())
                        .setLimit(1)
                        .build());
        if (found.getKvsCount() > 0) {
            throw new Failure(
                            Failure.INVALID_INPUT,
                            "prefix " + GoText.quote(prefix) + " has keys. Delete with 'etcdctl del --prefix " + prefix
                                    + "' first")
                    .withHint("akkadctl: if nobody needs those keys, this deletes them at the same endpoints:\n  "
                            + String.join(" ", new AdviceCommands(session).words(List.of("del", "--prefix", prefix))));
        }
    }

    private static void cleanUp(Session session) throws Failure, InterruptedException {
        Arguments.Keys keys =
                Arguments.Keys.withPrefix(Arguments.bytes(session.flags().text("prefix")));
        DeleteRangeResponse deleted = Session.slowCall(
                session.client(),
                KvCalls.DELETE,
                DeleteRangeRequest.newBuilder()
                        .setKey(keys.key())
                        .setRangeEnd(keys.end())
                        .build());
        PrintStream out = session.io().out();
        if (session.flags().isSet("auto-compact")) {
            long revision = deleted.getHeader().getRevision();
            out.println("Compacting with revision " + revision);
            Session.slowCall(
                    session.client(),
                    KvCalls.COMPACT,
                    CompactionRequest.newBuilder()
                            .setRevision(revision)
                            .setPhysical(true)
                            .build());
            out.println("Compacted with revision " + revision);
        }
        if (session.flags().isSet("auto-defrag")) {
            for (Address address : session.client().settings().addresses()) {
                out.println("Defragmenting " + GoText.quote(address.text()));
                Session.slowCall(
                        session.at(address), MaintenanceCalls.DEFRAGMENT, DefragmentRequest.getDefaultInstance());
                out.println("Defragmented " + GoText.quote(address.text()));
            }
        }
    }
}
