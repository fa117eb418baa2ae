package dev.akkad.page;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.akkad.base.ByteCounts;
import dev.akkad.member.Startup;

/**
 * The answer of every route until the member's state is whole. It is still unknown who may see what, so it tells
 * nothing but the progress.
 */
final class StartupAnswer {
    private StartupAnswer() {}

    static void send(Exchange exchange, String name, Startup startup) {
        ObjectNode json = Json.object()
                .put("error", name + " is " + startup.phase().text() + ".")
                .put("status", Exchange.UNAVAILABLE);
        json.putObject("startup")
                .put("applied", startup.applied())
                .put("target", startup.target())
                .put("advice", advice(startup));
        exchange.answer(Exchange.UNAVAILABLE, json.toString());
    }

    private static String advice(Startup startup) {
        return switch (startup.phase()) {
            case AWAITING_LEADER ->
                "Start the other members, or fix the network in between: a leader needs a majority.";
            case AWAITING_SNAPSHOT -> "Received so far: " + ByteCounts.text(startup.snapshotBytes()) + ".";
            default -> "";
        };
    }
}
