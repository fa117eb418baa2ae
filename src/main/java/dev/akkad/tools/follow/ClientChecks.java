package dev.akkad.tools.follow;

import dev.akkad.base.input.FileText;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.session.MetricsPage;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Finds the clients that talk to the source directly, from its metrics. A member cannot tell which streams came through
 * a front, so the evidence is certain only while no front has a connection: by chance, or during the cut-over.
 */
record ClientChecks(Roster source, Roster target) {
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration POLL = Duration.ofMillis(5);
    private static final String STARTED = "grpc_server_started_total";
    private static final String HANDLED = "grpc_server_handled_total";
    private static final String HEALTH = "grpc_service=\"grpc.health.v1.Health\"";
    private static final List<String> LASTING = List.of("Watch", "LeaseKeepAlive", "Lock", "Campaign", "Observe");
    private static final List<String> WRITES = List.of("Put", "DeleteRange", "Txn");
    private static final String REMEDY =
            "Point every client at the fronts; those that discover members, as Vault does, must stay there too.";

    /**
     * @param streams without the watches of replicators and backups, each of which has a badge; see {@code ChangeFeed}
     */
    private record Traffic(long streams, long writes) {
        static Traffic of(List<MetricsPage> pages) {
            long streams = 0;

            long writes = 0;
            for (MetricsPage page : pages) {
                long badges = open(page, "Watch", HEALTH);
                long all = LASTING.stream()
                                .mapToLong(method -> open(page, method, ""))
                                .sum()
                        - badges;
                streams += Math.max(0, all - badges);

                writes += WRITES.stream()
                        .mapToLong(method -> (long) page.value(STARTED, label(method)))
                        .sum();
            }
            return new Traffic(streams, writes);
        }

        private static long open(MetricsPage page, String method, String service) {
            return (long) (page.value(STARTED, label(method), service) - page.value(HANDLED, label(method), service));
        }
    }

    static String label(String method) {
        return "grpc_method=\"" + method + "\"";
    }

    static List<MetricsPage> pages(List<Roster.Node> nodes) {
        return nodes.stream().flatMap(node -> node.metrics().stream()).toList();
    }

    List<Risk> direct() throws RpcException, Failure, InterruptedException {
        OptionalLong accepted = acceptedByIdleFronts();
        List<MetricsPage> pages = pages(source.nodes());
        Traffic before = Traffic.of(pages);
        List<Risk> risks = new ArrayList<>();
        if (pages.size() < source.nodes().size()) {
            risks.add(Risk.warning(
                    "a member of the source serves no /metrics at its client URL, so its clients are unknown", REMEDY));
        }
        if (accepted.isPresent()) {
            Deadline.after(INTERVAL).await();
            Traffic after = Traffic.of(pages(source.nodes()));
            long streams = Math.min(before.streams(), after.streams());
            if (accepted.equals(acceptedByIdleFronts()) && (streams > 0 || after.writes() > before.writes())) {
                risks.add(Risk.failure(
                        ("clients bypass the fronts: the source has %d open streams and took %d writes"
                                        + " in a second, while no front had a connection")
                                .formatted(streams, after.writes() - before.writes()),
                        REMEDY));
            }
        } else if (before.streams() > 0) {
            risks.add(Risk.warning(
                    "the source has %d open streams, and the fronts have clients".formatted(before.streams()),
                    "A cut-over aborts if any stream remains once the fronts are closed."));
        }
        return risks;
    }

    /** The connections that all fronts have ever accepted; empty if one is open, or if that is unknown. */
    private OptionalLong acceptedByIdleFronts() throws RpcException, Failure, InterruptedException {
        long accepted = 0;
        for (Roster.Node node :
                Stream.concat(source.nodes().stream(), target.nodes().stream()).toList()) {
            if (node.client().hasStandbyState() && node.client().status().getFrontsCount() > 0) {
                Optional<MetricsPage> page = node.metrics().filter(found -> found.has("akkad_front_connections"));
                if (page.isEmpty() || page.get().value("akkad_front_connections") > 0) {
                    return OptionalLong.empty();
                }
                accepted += (long) page.get().value("akkad_front_accepted_total");
            }
        }
        return OptionalLong.of(accepted);
    }

    /** Since the members started, and apart from this command's own; see {@code Cluster.members}. */
    long questionsForMembers() {
        return (long) pages(source.nodes()).stream()
                .mapToDouble(page -> page.value(STARTED, label("MemberList"))
                        - page.value(HANDLED, label("Check"), "grpc_code=\"NotFound\""))
                .sum();
    }

    /**
     * Once all fronts are closed. The source takes a moment to notice that.
     *
     * @param measured the members that serve their metrics
     * @throws IOException if one of those does not now
     */
    static Optional<Risk> remaining(List<Roster.Node> measured, Duration patience)
            throws IOException, InterruptedException {
        Deadline deadline = Deadline.after(patience);
        long streams = streams(measured, patience);
        while (streams > 0 && !deadline.isOver()) {
            Deadline.after(POLL).await();
            streams = streams(measured, patience);
        }
        return streams == 0
                ? Optional.empty()
                : Optional.of(Risk.failure(
                        "clients bypass the fronts: the source kept %d streams when they closed".formatted(streams),
                        REMEDY));
    }

    private static long streams(List<Roster.Node> measured, Duration timeout) throws IOException {
        List<MetricsPage> pages = new ArrayList<>();
        for (Roster.Node node : measured) {
            try {
                pages.add(MetricsPage.of(node.address(), node.client().settings(), timeout));
            } catch (IOException e) {
                throw new IOException("cannot count the clients of " + node.title() + ": " + FileText.of(e), e);
            }
        }
        return Traffic.of(pages).streams();
    }
}
