package dev.akkad.tools.cli.command.monitor;

import com.google.protobuf.ByteString;
import dev.akkad.base.input.GoText;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseLeasesRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.StatusRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.StatusResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchCreateRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse;
import dev.akkad.machine.wire.pb.mvccpb.Event;
import dev.akkad.machine.wire.pb.tenantpb.PrefixesResponse;
import dev.akkad.tools.cli.command.cluster.EndpointCommands;
import dev.akkad.tools.client.Address;
import dev.akkad.tools.client.Client;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.KvCalls;
import dev.akkad.tools.client.Rpcs.LeaseCalls;
import dev.akkad.tools.client.Rpcs.MaintenanceCalls;
import dev.akkad.tools.client.WatchStream;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.print.Prefixes;
import dev.akkad.tools.print.Sizes;
import dev.akkad.tools.session.Arguments;
import dev.akkad.tools.session.Colours;
import dev.akkad.tools.session.MetricsPage;
import dev.akkad.tools.session.Pages;
import dev.akkad.tools.session.PrefixRows;
import dev.akkad.tools.session.Session;
import dev.akkad.tools.session.Visible;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/** top: a live view of members, prefixes, leases and watchers. Its reads need no majority. */
public final class TopCommand {
    static final String CLEAR_SCREEN = "\u001b[H\u001b[2J";

    private static final int ROWS = 10;

    /** The lines of a 24-line terminal left for members and prefixes after the headings. */
    private static final int LINES = 17;

    private static final int COLUMNS = 80;
    private static final int ENDPOINT_WIDTH = 21;
    private static final int NAME_WIDTH = 40;
    private static final Duration REFRESH_TIMEOUT = Duration.ofSeconds(2);

    public static final Command<Session> TOP = Command.<Session>of(
                    "top",
                    "[options]",
                    "Shows members, prefixes, leases and watchers, live",
                    TopCommand::top,
                    EndpointCommands.CLUSTER,
                    Flag.bool("clients", "show the clients that cost most in the last minute; needs root"),
                    Flag.duration("interval", "2s", "refresh interval"),
                    Flag.integer("count", 0, "number of refreshes (0 = until q is pressed; 1 without a terminal)"),
                    Flag.text("separator", "/", "separator between the parts of a key"),
                    Flag.integer("depth", 2, "how many parts of a key make a prefix"))
            .examples(
                    "top --cluster",
                    "lagging members, large and busy prefixes",
                    "top --clients --cluster",
                    "who makes the cluster slow");

    private final Session session;
    private final String separator;
    private final int depth;
    private final Map<Address, Client> clients = new HashMap<>();
    private final Map<String, Prefix> prefixes = new HashMap<>();
    private final Map<ByteString, Integer> sizes = new HashMap<>();

    private static final class Prefix {
        private long keys;
        private long bytes;
        private long historyBytes;
        private long changes;
    }

    private TopCommand(Session session) throws Failure {
        this.session = session;
        this.separator = session.flags().text("separator");
        this.depth = (int) session.flags().number("depth");
        if (separator.isEmpty() || depth <= 0) {
            throw Failure.arguments("--separator must not be empty and --depth must be positive");
        }
    }

    private static void top(Session session) throws Failure, InterruptedException {
        session.requireWords(0, "top command accepts no arguments");
        if (session.flags().isSet("clients")) {
            showClients(session);
        } else {
            new TopCommand(session).run();
        }
    }

    private static void showClients(Session session) throws Failure, InterruptedException {
        TopClientsView view = new TopClientsView(session, EndpointCommands.addresses(session, false));
        if (!session.flags().isGiven("cluster")) {
            view.addOtherMembers();
        }
        long millis = session.flags().duration("interval").toMillis();
        try (QuitKey quit = new QuitKey(session.io())) {
            boolean isComplete = view.show();
            for (long shown = 1; shown < refreshes(session) && !quit.await(millis); shown++) {
                isComplete = view.show();
            }
            if (!isComplete) {
                throw Failure.error("not every member has reported its clients");
            }
        }
    }

    private static long refreshes(Session session) {
        long count = session.flags().number("count");
        if (count != 0) {
            return count;
        }
        return session.io().isTerminal() ? Long.MAX_VALUE : 1;
    }

    private void run() throws Failure, InterruptedException {
        List<Address> addresses = EndpointCommands.addresses(session, false);
        for (Address address : addresses) {
            clients.put(address, session.at(address).reportingTo(warning -> {}));
        }
        long revision = Pages.after(
                request -> session.call(
                        KvCalls.RANGE, request.toBuilder().setSerializable(true).build()),
                ByteString.EMPTY,
                ByteString.EMPTY,
                0,
                (keyValue, unused) -> put(
                        keyValue.getKey(),
                        keyValue.getKey().size() + keyValue.getValue().size(),
                        0));
        session.client().reportingTo(warning -> {}); // from now on the table shows who is unreachable

        long millis = session.flags().duration("interval").toMillis();
        try (WatchStream watch = WatchStream.open(session.client(), this::changed, failure -> {}, warning -> {});
                QuitKey quit = new QuitKey(session.io())) {
            watch.create(WatchCreateRequest.newBuilder()
                    .setKey(Prefixes.ALL)
                    .setRangeEnd(Prefixes.ALL)
                    .setStartRevision(revision + 1)
                    .build());

            for (long refresh = 1; refresh <= refreshes(session) && !quit.await(millis); refresh++) {

                show(addresses, millis);
            }
        }
    }

    private synchronized void put(ByteString key, int bytes, int changes) {
        Prefix prefix = prefixes.computeIfAbsent(name(key), unused -> new Prefix());
        Integer before = sizes.put(key, bytes);
        prefix.keys += before == null ? 1 : 0;
        prefix.bytes += bytes - (before == null ? 0 : before);
        prefix.changes += changes;
    }

    private synchronized void changed(WatchResponse response) {
        for (Event event : response.getEventsList()) {
            ByteString key = event.getKv().getKey();
            if (event.getType() == Event.EventType.PUT) {
                put(key, key.size() + event.getKv().getValue().size(), 1);
            } else {
                Integer before = sizes.remove(key);
                Prefix prefix = prefixes.computeIfAbsent(name(key), unused -> new Prefix());
                prefix.keys -= before == null ? 0 : 1;
                prefix.bytes -= before == null ? 0 : before;
                prefix.changes++;
            }
        }
    }

    private String name(ByteString key) {
        String text = Arguments.text(key);
        int at = 0;
        for (int i = 0; i < depth; i++) {
            int next = text.indexOf(separator, at == 0 && text.startsWith(separator) ? separator.length() : at);
            if (next < 0) {
                return at == 0 ? text : text.substring(0, at);
            }
            at = next + separator.length();
        }
        return text.substring(0, at);
    }

    private void show(List<Address> addresses, long millis) throws Failure, InterruptedException {
        PrintStream out = session.io().out();
        if (session.io().isTerminal()) {
            out.print(CLEAR_SCREEN);
        }
        members(out, addresses);
        out.println("leases " + leases());
        out.println();
        prefixes(out, millis, history(out));
        session.flush();
    }

    /** Short by default, so that a dead member does not hold up the view of the others. */
    private Deadline deadline() throws Failure {
        return session.flags().isGiven("command-timeout") ? session.deadline() : Deadline.after(REFRESH_TIMEOUT);
    }

    private String leases() throws Failure, InterruptedException {
        try {
            return Integer.toString(session.client()
                    .call(LeaseCalls.LEASES, LeaseLeasesRequest.getDefaultInstance(), deadline())
                    .getLeasesCount());
        } catch (RpcException e) {
            if (!e.isTransient()) {
                throw Session.failure(Failure.ERROR, e);
            }
            return "-";
        }
    }

    /** Is empty if the member cannot tell, or does not answer. */
    private List<PrefixesResponse.Row> history(PrintStream out) throws Failure, InterruptedException {
        try {
            return PrefixRows.of(
                    session.client(), PrefixRows.request(separator, depth).setHistoryOnly(true), deadline());
        } catch (RpcException e) {
            if (!e.isTransient()) {
                throw Session.failure(Failure.ERROR, e);
            }
            out.println("The history is left out, because the member has not answered.");
            return List.of();
        }
    }

    private void members(PrintStream out, List<Address> addresses) throws Failure, InterruptedException {
        Colours colours = new Colours(session.io());
        out.println(colours.bold(String.format(
                "%-21s %-16s %-8s %7s %10s %4s %8s",
                "ENDPOINT", "MEMBER", "ROLE", "DB SIZE", "RAFT INDEX", "LAG", "WATCHERS")));
        List<String> problems = new ArrayList<>();
        Map<Address, StatusResponse> statuses = new HashMap<>();
        long newest = 0;
        for (Address address : addresses) {
            try {
                StatusResponse status = Objects.requireNonNull(clients.get(address))
                        .call(MaintenanceCalls.STATUS, StatusRequest.getDefaultInstance(), deadline());
                statuses.put(address, status);
                if (status.getLeader() == 0) {
                    problems.add(address.text() + " has no leader: its data may be stale");
                }
                newest = Math.max(newest, status.getRaftIndex());
            } catch (RpcException e) {
                problems.add(e.tried().isEmpty() ? address.text() + " " + e.getMessage() : e.tried());
            }
        }
        for (Address address : addresses) {
            StatusResponse status = statuses.get(address);
            if (status != null) {
                boolean leads = status.getLeader() == status.getHeader().getMemberId();
                out.println(String.format(
                        "%-21s %-16s %-8s %7s %10d %4d %8s",
                        session.io().isTerminal()
                                ? shortened(address.text().replaceFirst(".*://", ""), ENDPOINT_WIDTH)
                                : address.text(),
                        GoText.hex(status.getHeader().getMemberId()),
                        leads ? "leader" : status.getIsLearner() ? "learner" : "follower",
                        Sizes.text(status.getDbSize()),
                        status.getRaftIndex(),
                        newest - status.getRaftAppliedIndex(),
                        watchers(address)));
            }
        }
        problems.forEach(line -> out.println(colours.red(session.io().isTerminal() ? shortened(line, COLUMNS) : line)));
    }

    private String watchers(Address address) throws Failure {
        try {
            MetricsPage page = MetricsPage.of(address, session.client().settings());
            return Long.toString((long) page.value("etcd_debugging_mvcc_watcher_total"));
        } catch (IOException e) {
            return "-";
        }
    }

    private synchronized void prefixes(PrintStream out, long millis, List<PrefixesResponse.Row> history) {
        prefixes.values().forEach(prefix -> prefix.historyBytes = 0);
        for (PrefixesResponse.Row row : history) {
            prefixes.computeIfAbsent(Arguments.text(row.getName()), unused -> new Prefix()).historyBytes =
                    row.getHistoryBytes();
        }
        Colours colours = new Colours(session.io());
        out.println(colours.bold(String.format("%-40s %10s %10s %10s", "LARGEST PREFIXES", "KEYS", "SIZE", "HISTORY")));
        top(
                        Comparator.comparingLong((Prefix prefix) -> prefix.bytes + prefix.historyBytes),
                        prefix -> prefix.bytes + prefix.historyBytes > 0)
                .forEach(entry -> out.println(String.format(
                        "%-40s %10d %10s %10s",
                        shortened(Visible.text(session.io(), entry.getKey()), NAME_WIDTH),
                        entry.getValue().keys,
                        Sizes.text(entry.getValue().bytes),
                        entry.getValue().historyBytes == 0 ? "-" : Sizes.text(entry.getValue().historyBytes))));
        out.println();
        out.println(colours.bold(String.format("%-40s %10s", "BUSIEST PREFIXES", "CHANGES/S")));
        top(Comparator.comparingLong((Prefix prefix) -> prefix.changes), prefix -> prefix.changes > 0)
                .forEach(entry -> out.println(String.format(
                        "%-40s %10.1f",
                        shortened(Visible.text(session.io(), entry.getKey()), NAME_WIDTH),
                        entry.getValue().changes * 1000.0 / Math.max(1, millis))));
        prefixes.values().forEach(prefix -> prefix.changes = 0);
    }

    private List<Map.Entry<String, Prefix>> top(Comparator<Prefix> order, Predicate<Prefix> wanted) {
        return prefixes.entrySet().stream()
                .filter(entry -> wanted.test(entry.getValue()))
                .sorted(Map.Entry.<String, Prefix>comparingByValue(order)
                        .reversed()
                        .thenComparing(Map.Entry::getKey))
                .limit(session.io().isTerminal() ? Math.max(1, (LINES - clients.size()) / 2) : ROWS)
                .toList();
    }

    private static String shortened(String name, int width) {
        return name.length() <= width ? name : name.substring(0, width - 1) + "\u2026";
    }
}
