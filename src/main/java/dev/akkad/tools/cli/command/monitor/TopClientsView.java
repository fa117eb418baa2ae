package dev.akkad.tools.cli.command.monitor;

import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.pb.clientspb.ClientUsage;
import dev.akkad.machine.wire.pb.clientspb.PrefixUsage;
import dev.akkad.machine.wire.pb.clientspb.TopRequest;
import dev.akkad.machine.wire.pb.clientspb.TopResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.Member;
import dev.akkad.tools.cli.command.cluster.MemberCommands;
import dev.akkad.tools.client.Address;
import dev.akkad.tools.client.Client;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.ClientCalls;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.print.Sizes;
import dev.akkad.tools.session.Arguments;
import dev.akkad.tools.session.Colours;
import dev.akkad.tools.session.Io;
import dev.akkad.tools.session.Session;
import dev.akkad.tools.session.Visible;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** top --clients: what each client has cost the members in the last minute. Needs no majority. */
final class TopClientsView {
    /** The name comes last, so that it is never cut: a rule of {@code --client-limits} needs all of it. */
    private static final String ROW = "%7s %6s %6s %6s %5s %5s %5s %5s  %s";

    private static final int TERMINAL_LINES = 23;
    private static final int PREFIXES_MAX = 3;

    private final Session session;
    private final Map<Address, Client> members = new LinkedHashMap<>();

    /** Advertised URLs that nobody asked for, by member. They may be out of reach from here. */
    private final Map<Address, Long> discovered = new HashMap<>();

    /** The sum over the members. The doubles are per second, since the reports cover different times. */
    private static final class Total {
        private final Map<String, Total> prefixes = new TreeMap<>();
        private double weight;
        private double calls;
        private double bytesIn;
        private double bytesOut;
        private long errors;
        private long readNanos;
        private long delayedNanos;
        private long limited;
        private long watches;

        void add(ClientUsage usage, double seconds) {
            addRates(usage.getWeight(), usage.getCalls(), usage.getBytesIn(), usage.getBytesOut(), seconds);
            errors += usage.getErrors();
            readNanos += usage.getReadNanos();
            delayedNanos += usage.getDelayedNanos();
            limited += usage.getLimited();
            watches += usage.getWatches();
            for (PrefixUsage each : usage.getPrefixesList()) {
                prefixes.computeIfAbsent(Arguments.text(each.getPrefix()), absent -> new Total())
                        .addRates(each.getWeight(), each.getCalls(), each.getBytesIn(), each.getBytesOut(), seconds);
            }
        }

        private void addRates(long cost, long count, long in, long out, double seconds) {
            weight += cost / seconds;
            calls += count / seconds;
            bytesIn += in / seconds;
            bytesOut += out / seconds;
        }
    }

    TopClientsView(Session session, List<Address> addresses) throws Failure {
        this.session = session;
        for (Address address : addresses) {
            members.put(address, session.at(address).reportingTo(warning -> {}));
        }
    }

    /** A client may call any member. Without the list, the endpoints' own answers say what is wrong. */
    void addOtherMembers() throws Failure, InterruptedException {
        List<Member> all;
        try {
            all = MemberCommands.members(session, false).getMembersList();
        } catch (Failure e) {
            return;
        }
        for (Member member : all) {
            for (String url : member.getClientURLsList()) {
                Address address = Address.parse(url);
                if (members.putIfAbsent(address, session.at(address).reportingTo(warning -> {})) == null) {
                    discovered.put(address, member.getID());
                }
            }
        }
    }

    /** Prints the table. Returns whether every member that was asked for has answered. */
    boolean show() throws Failure, InterruptedException {
        Map<Long, TopResponse> reports = new TreeMap<>(); // by id, because a member may have several addresses
        List<String> problems = new ArrayList<>();
        boolean isComplete = true;
        for (Map.Entry<Address, Client> member : members.entrySet()) {
            Long other = discovered.get(member.getKey());
            if (other != null && reports.containsKey(other)) {
                continue;
            }
            try {
                TopResponse report =
                        member.getValue().call(ClientCalls.TOP, TopRequest.getDefaultInstance(), session.deadline());
                reports.put(report.getMemberId(), report);
            } catch (RpcException e) {
                if (other == null && !e.isTransient() && e.code() != GrpcCode.UNIMPLEMENTED) {
                    throw Session.failure(Failure.ERROR, e);
                }
                problems.add(problem(member.getKey(), e));
                isComplete &= other != null;
            }
        }
        Io io = session.io();
        if (io.isTerminal()) {
            io.out().print(TopCommand.CLEAR_SCREEN);
        }
        if (!reports.isEmpty()) {
            lines(reports.values()).stream()
                    .limit(io.isTerminal() ? Math.max(2, TERMINAL_LINES - problems.size()) : Long.MAX_VALUE)
                    .forEach(io.out()::println);
        }
        session.flush();
        problems.forEach(session::warn);
        return isComplete;
    }

    /** Why a member did not answer a call of {@link ClientCalls}. */
    static String problem(Address address, RpcException e) {
        if (e.code() == GrpcCode.UNIMPLEMENTED) {
            return address.text() + " does not record its clients: it is etcd, or an older akkad";
        }
        return e.tried().isEmpty() ? address.text() + ": " + e.text() : e.tried();
    }

    private List<String> lines(Collection<TopResponse> reports) {
        Map<String, Total> clients = new TreeMap<>();
        Total others = new Total();
        for (TopResponse report : reports) {
            double seconds = (double) report.getSeconds();
            report.getClientsList()
                    .forEach(usage -> clients.computeIfAbsent(usage.getName(), absent -> new Total())
                            .add(usage, seconds));
            others.add(report.getOthers(), seconds);
        }
        List<String> lines = new ArrayList<>();
        lines.add("last "
                + reports.stream().mapToLong(TopResponse::getSeconds).max().orElseThrow() + " s on "
                + reports.size() + (reports.size() == 1 ? " member" : " members")
                + ", heaviest first");
        lines.add(new Colours(session.io())
                .bold(ROW.formatted(
                        "CALLS/S", "IN/S", "OUT/S", "ERRORS", "READ", "WATCH", "OVER", "DELAY", "CLIENT, PREFIXES")));
        heaviest(clients).forEach(client -> {
            lines.add(row(client.getKey(), client.getValue()));
            heaviest(client.getValue().prefixes)
                    .limit(PREFIXES_MAX)
                    .forEach(prefix -> lines.add(row(
                            "  " + (prefix.getKey().isEmpty() ? "(no prefix)" : prefix.getKey()), prefix.getValue())));
        });
        if (others.weight > 0) {
            lines.add(row("(others)", others));
        }
        return lines;
    }

    private static Stream<Map.Entry<String, Total>> heaviest(Map<String, Total> totals) {
        return totals.entrySet().stream().sorted(Comparator.comparingDouble(each -> -each.getValue().weight));
    }

    private String row(String name, Total total) {
        return ROW.formatted(
                decimal(total.calls),
                Sizes.text(Math.round(total.bytesIn)),
                Sizes.text(Math.round(total.bytesOut)),
                count(total.errors),
                time(total.readNanos),
                count(total.watches),
                count(total.limited),
                time(total.delayedNanos),
                Visible.line(name));
    }

    private static String decimal(double number) {
        return String.format(Locale.ROOT, number < 10 ? "%.1f" : "%.0f", number);
    }

    private static String count(long count) {
        if (count == 0) {
            return "";
        }
        return count < 100_000 ? Long.toString(count) : count / 1000 + "k";
    }

    private static String time(long nanos) {
        Duration time = Duration.ofNanos(nanos);
        if (time.toSeconds() == 0) {
            return time.toMillis() == 0 ? "" : time.toMillis() + "ms";
        }
        return time.toSeconds() < 1000 ? decimal(time.toMillis() / 1e3) + "s" : time.toMinutes() + "m";
    }
}
