package dev.akkad.tools.cli.command.monitor;

import dev.akkad.base.ByteCounts;
import dev.akkad.base.DaemonThreads;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.pb.verdictpb.VerdictRequest;
import dev.akkad.machine.wire.pb.verdictpb.VerdictResponse;
import dev.akkad.machine.wire.pb.verdictpb.VerdictResponse.Finding;
import dev.akkad.tools.client.Address;
import dev.akkad.tools.client.Client;
import dev.akkad.tools.client.ClientSettings;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.VerdictCalls;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.print.GoJson;
import dev.akkad.tools.session.AdviceCommands;
import dev.akkad.tools.session.Arguments;
import dev.akkad.tools.session.PrefixRows;
import dev.akkad.tools.session.Session;
import dev.akkad.tools.session.Visible;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** {@code status}: asks all endpoints at once, and prints the verdict of the best informed. */
public final class StatusCommand {
    public static final Command<Session> STATUS = Command.<Session>of(
                    "status", "", "Prints the verdict on the cluster, what to do, and the members", StatusCommand::run)
            .examples("status", "exits 0 if healthy, 7 on a warning, 8 if failing", "status -w json", "for scripts");

    private static final Comparator<VerdictResponse> BY_KNOWLEDGE = Comparator.comparing(VerdictResponse::getHasLeader)
            .thenComparing(verdict -> !verdict.getJudge().isEmpty())
            .thenComparingLong(VerdictResponse::getTerm)
            .thenComparing(VerdictResponse::getIsLeader);

    private static final List<String> KINDS_OF_SHORTAGE =
            List.of("no-space", "near-quota", "heap-full", "heap-nearly-full");

    private static final int PREFIXES_NAMED = 3;

    private final Session session;
    private final Map<Address, VerdictResponse> answers = new LinkedHashMap<>();
    private final List<String> failures = new ArrayList<>();

    private StatusCommand(Session session) {
        this.session = session;
    }

    private static void run(Session session) throws Failure, InterruptedException {
        session.requireWords(0, "status command accepts no arguments");
        List<Address> addresses = session.client().settings().addresses();
        String format = session.flags().text("write-out");
        if (!List.of("simple", "table", "json").contains(format)) {
            throw Failure.arguments("status supports the output formats simple, table and json");
        }
        StatusCommand status = new StatusCommand(session);
        status.askAll(addresses);
        status.print(format.equals("json"));
    }

    private void askAll(List<Address> addresses) throws Failure, InterruptedException {
        Map<Address, Future<VerdictResponse>> asked = new LinkedHashMap<>();
        for (Address address : new LinkedHashSet<>(addresses)) {
            asked.put(address, askInBackground(address));
        }
        for (var each : asked.entrySet()) {
            try {
                answers.put(each.getKey(), each.getValue().get());
            } catch (ExecutionException e) {
                failures.add(
                        e.getCause() instanceof RpcException failure
                                        && !failure.tried().isEmpty()
                                ? failure.tried()
                                : each.getKey().text() + ": " + Session.reason(e));
            }
        }
        if (answers.isEmpty()) {
            throw Failure.error("no verdict: " + String.join("; ", failures));
        }
    }

    private Future<VerdictResponse> askInBackground(Address address) throws Failure {
        ClientSettings settings = session.client().settings().at(List.of(address));
        Client withoutLogin = session.newClient(
                new Client(settings.withToken(settings.login().token()), session.loops()).dialingOnce());
        Client withLogin = session.at(address);
        Deadline deadline = session.deadline();
        FutureTask<VerdictResponse> answer = new FutureTask<>(() -> ask(withoutLogin, withLogin, deadline));
        DaemonThreads.start("akkadctl-status", answer);
        return answer;
    }

    private static VerdictResponse ask(Client withoutLogin, Client withLogin, Deadline deadline)
            throws RpcException, InterruptedException {
        VerdictRequest request = VerdictRequest.newBuilder()
                .setName(withLogin.settings().user())
                .setPassword(withLogin.settings().login().password())
                .build();
        try {
            return withoutLogin.call(VerdictCalls.GET, request, deadline);
        } catch (RpcException e) {
            if (e.code() != GrpcCode.UNIMPLEMENTED) {
                throw e;
            }
            return EtcdStatus.ask(withLogin, deadline);
        }
    }

    private List<String> words(VerdictResponse.Command command, Address judge) {
        List<String> endpoints = command.getEndpointsCount() == 0 ? List.of(judge.text()) : command.getEndpointsList();
        return new AdviceCommands(session).words(endpoints, command.getArgumentsList());
    }

    private void print(boolean isJson) throws Failure, InterruptedException {
        var best = Collections.max(answers.entrySet(), Map.Entry.comparingByValue(BY_KNOWLEDGE));
        VerdictResponse verdict = withOwnFindings(
                best.getValue().getJudge().isEmpty()
                        ? EtcdStatus.merge(
                                best.getValue(),
                                answers.values().stream()
                                        .filter(answer -> answer.getJudge().isEmpty())
                                        .toList())
                        : withLargestPrefixes(best.getValue(), best.getKey()));
        String text =
                isJson ? GoJson.of(verdict) : new StatusText(command -> words(command, best.getKey())).of(verdict);
        text.lines().forEach(line -> session.println(isJson ? line : Visible.text(session.io(), line)));
        session.flush();
        String severity = verdict.getFindings(0).getSeverity();
        if (!severity.equals("good")) {
            throw Failure.silent(severity.equals("warning") ? Failure.CLUSTER_WARNING : Failure.CLUSTER_FAILING);
        }
    }

    /** Finding them takes a walk over all keys and the right to read them, so a verdict does not come with them. */
    private VerdictResponse withLargestPrefixes(VerdictResponse verdict, Address judge)
            throws Failure, InterruptedException {
        VerdictResponse.Builder more = verdict.toBuilder();
        Optional<Finding.Builder> shortage = more.getFindingsBuilderList().stream()
                .filter(finding -> KINDS_OF_SHORTAGE.contains(finding.getKind()))
                .findFirst();
        if (shortage.isPresent()) {
            shortage.get().addAllBecause(largestPrefixes(judge));
        }
        return more.build();
    }

    private List<String> largestPrefixes(Address judge) throws Failure, InterruptedException {
        try {
            return PrefixRows.of(
                            session.at(judge), PrefixRows.request("/", 2).setLimit(PREFIXES_NAMED), session.deadline())
                    .stream()
                    .map(row -> "%s takes %s: %s live, and %s of history."
                            .formatted(
                                    row.getName().isEmpty()
                                            ? "A very long key"
                                            : Visible.line(Arguments.text(row.getName())),
                                    ByteCounts.text(row.getLiveBytes() + row.getHistoryBytes()),
                                    ByteCounts.text(row.getLiveBytes()),
                                    ByteCounts.text(row.getHistoryBytes())))
                    .toList();
        } catch (RpcException e) {
            return List.of("The largest prefixes cannot be named: " + e.text() + ".");
        }
    }

    /** Adds what only a client can see. */
    private VerdictResponse withOwnFindings(VerdictResponse verdict) {
        List<String> reasons = new ArrayList<>(failures);
        List<String> listed =
                verdict.getFindingsList().stream().map(Finding::getKind).toList();
        answers.forEach((address, answer) -> {
            if (isOfOtherCluster(answer, verdict)) {
                reasons.add(address.text() + " belongs to another cluster, " + answer.getCluster());
            } else if (isOfOtherHistory(answer, verdict)) {
                reasons.add(address.text() + " belongs to another history, " + answer.getHistory());
            } else if (!isGood(answer)) {
                answer.getFindingsList().stream()
                        .filter(finding -> !listed.contains(finding.getKind()))
                        .forEach(finding -> reasons.add(address.text() + ": " + finding.getHeadline()));
            }
        });
        if (reasons.isEmpty()) {
            return verdict;
        }
        Finding.Builder finding = Finding.newBuilder()
                .setKind("endpoint")
                .setSeverity("warning")
                .setTitle("Endpoint fails")
                .setHeadline("An endpoint does not serve this cluster, or reports a fault of its own.")
                .addAllBecause(reasons);
        if (!verdict.getJudge().isEmpty()) {
            answers.values().stream()
                    .flatMap(answer -> adviceOnForeign(answer, verdict).stream())
                    .distinct()
                    .forEach(text -> finding.addAdviceBuilder().setText(text));
        }
        return (isGood(verdict) ? verdict.toBuilder().clearFindings() : verdict.toBuilder())
                .addFindings(finding)
                .build();
    }

    /** The verdict may be that of the old members, so the advice takes no side. */
    private static Optional<String> adviceOnForeign(VerdictResponse answer, VerdictResponse verdict) {
        if (isOfOtherCluster(answer, verdict)) {
            return Optional.of("Check the endpoints. After a recovery, either side may have the data from before it:"
                    + " see docs/repair/lost-data.md.");
        }
        return isOfOtherHistory(answer, verdict)
                ? Optional.of("Either history may have the right data: see docs/repair/lost-data.md.")
                : Optional.empty();
    }

    private static boolean isGood(VerdictResponse verdict) {
        return verdict.getFindings(0).getSeverity().equals("good");
    }

    private static boolean isOfOtherCluster(VerdictResponse answer, VerdictResponse verdict) {
        return !answer.getCluster().isEmpty() && !answer.getCluster().equals(verdict.getCluster());
    }

    /** A forcing keeps the cluster id, and so may a second founding or recovery. */
    private static boolean isOfOtherHistory(VerdictResponse answer, VerdictResponse verdict) {
        return !answer.getHistory().isEmpty()
                && !verdict.getHistory().isEmpty()
                && !answer.getHistory().equals(verdict.getHistory());
    }
}
