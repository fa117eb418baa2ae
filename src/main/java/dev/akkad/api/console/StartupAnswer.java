package dev.akkad.api.console;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.akkad.base.ByteCounts;
import dev.akkad.member.client.Startup;
import dev.akkad.member.health.verdict.Finding;
import dev.akkad.member.health.verdict.PairStatus;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The answer of every route until the member's state is whole. It is still unknown who may see what, so it tells
 * nothing but the progress, and whether it waits for the other member of its pair.
 */
final class StartupAnswer {
    private StartupAnswer() {}

    static void send(Exchange exchange, String name, Startup startup, Optional<PairStatus> pair) {
        Finding verdict = startup.verdict(pair);
        boolean waits = verdict.kind() == Finding.Kind.WAITING;
        ObjectNode json = Json.object()
                .put(
                        "error",
                        waits
                                ? verdict.headline()
                                : name + " is " + startup.phase().text() + ".")
                .put("status", Exchange.UNAVAILABLE);
        json.putObject("startup")
                .put("title", verdict.kind().title)
                .put("applied", startup.applied())
                .put("target", startup.target())
                .put("advice", waits ? explanation(verdict) : advice(startup, pair));
        exchange.answer(Exchange.UNAVAILABLE, json.toString());
    }

    private static String explanation(Finding verdict) {
        return Stream.concat(
                        verdict.because().stream(), verdict.advice().stream().map(Finding.Advice::text))
                .collect(Collectors.joining(" "));
    }

    private static String advice(Startup startup, Optional<PairStatus> pair) {
        return switch (startup.phase()) {
            case AWAITING_LEADER ->
                pair.orElse(null) instanceof PairStatus.NoFailover
                        ? "Start the other member. If the pair was healthy, this one soon takes over without it."
                        : "Start the other members, or fix the network in between: a leader needs a majority.";
            case AWAITING_SNAPSHOT -> "Received so far: " + ByteCounts.text(startup.snapshotBytes()) + ".";
            default -> "";
        };
    }
}
