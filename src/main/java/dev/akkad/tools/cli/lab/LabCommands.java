package dev.akkad.tools.cli.lab;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.akkad.base.input.GoDuration;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.parser.Invocation;
import dev.akkad.tools.parser.Values;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The commands of {@code akkad lab}. */
public final class LabCommands {
    private static final Flag ENDPOINT = Flag.text("endpoint", "", "the member's --listen-lab-url");

    public static final List<Command<Invocation>> ALL = List.of(
            Command.<Invocation>of(
                            "kill",
                            "<actor>",
                            "Kills an actor as a bug would; the actor restarts from disk",
                            call -> ask(
                                    call,
                                    "kill",
                                    LabClient.request()
                                            .put("actor", call.words().get(0))),
                            ENDPOINT)
                    .examples("lab kill keyspace --endpoint 127.0.0.1:2390", "the actor restarts from disk"),
            Command.<Invocation>of(
                            "pause",
                            "<actor>",
                            "Pauses an actor; its messages are delivered in order afterwards",
                            LabCommands::pause,
                            ENDPOINT,
                            Flag.text("for", "", "how long, such as 500ms; 10m at most"))
                    .examples("lab pause raft-member --for 500ms --endpoint 127.0.0.1:2390", "a stalled leader"),
            Command.<Invocation>of(
                            "disk",
                            "",
                            "Makes writes of the journal or the store fail, or take longer",
                            LabCommands::disk,
                            ENDPOINT,
                            Flag.text("file", "", "journal or store"),
                            Flag.integer(
                                    "fail-next",
                                    0,
                                    "fail the next N writes; the member exits at the first, because its"
                                            + " disk cannot be trusted"),
                            Flag.text("slow", "", "delay each write by this much, until set to 0 or healed"))
                    .examples(
                            "lab disk --file journal --slow 200ms --endpoint 127.0.0.1:2390",
                            "a slow disk",
                            "lab disk --file store --fail-next 1 --endpoint 127.0.0.1:2390",
                            "the member exits"),
            Command.<Invocation>of(
                            "link",
                            "<cut|delay|drop|heal>",
                            "Cuts, delays, heals or drops messages on a link of the member, in one direction or both",
                            LabCommands::link,
                            ENDPOINT,
                            Flag.list("to", "", "messages to this peer, or to all"),
                            Flag.list("from", "", "messages from this peer, or from all"),
                            Flag.list("peer", "", "both directions"),
                            Flag.text("by", "", "for delay: how much later, such as 200ms; 1m at most"),
                            Flag.integer("percent", 0, "for drop: the share of messages that are lost"))
                    .examples(
                            "lab link cut --peer m2 --endpoint 127.0.0.1:2390",
                            "both directions",
                            "lab link cut --to all --endpoint 127.0.0.1:2390",
                            "it receives but cannot send",
                            "lab link delay --by 100ms --peer m2 --endpoint 127.0.0.1:2390",
                            "late, in order",
                            "lab link drop --percent 30 --from m3 --endpoint 127.0.0.1:2390",
                            "some are lost"),
            Command.<Invocation>of(
                            "clock",
                            "",
                            "Shifts the member's wall clock; monotonic time is unaffected",
                            call -> ask(call, "clock", LabClient.request().put("jumpMillis", millis(call, "jump"))),
                            ENDPOINT,
                            Flag.text("jump", "", "such as 5s, or -1h"))
                    .examples("lab clock --jump -1h --endpoint 127.0.0.1:2390", "an hour back"),
            Command.<Invocation>of(
                            "crash",
                            "",
                            "Halts the process at once, or at a named failpoint",
                            LabCommands::crash,
                            ENDPOINT,
                            Flag.text("at", "", "a named point; akkad lab points shows all"))
                    .examples(
                            "lab crash --endpoint 127.0.0.1:2390",
                            "at once",
                            "lab crash --at raftAfterSave --endpoint 127.0.0.1:2390",
                            "after the next journal write"),
            Command.<Invocation>of(
                            "point",
                            "<point> <terms>",
                            "Sets what happens at a named point, in gofail's terms",
                            LabCommands::point,
                            ENDPOINT)
                    .examples(
                            "lab point beforeCommit '5.0%sleep(100)' --endpoint 127.0.0.1:2390",
                            "five times in a hundred"),
            Command.<Invocation>of(
                            "points",
                            "",
                            "Shows the named points, and what is set for them",
                            LabCommands::points,
                            ENDPOINT)
                    .examples("lab points --endpoint 127.0.0.1:2390", "where a member can be stopped"),
            Command.<Invocation>of(
                            "status",
                            "",
                            "Shows the active faults as JSON",
                            call -> call.out().println(client(call).get("/lab").toPrettyString()),
                            ENDPOINT)
                    .examples("lab status --endpoint 127.0.0.1:2390", "all active faults"),
            Command.<Invocation>of(
                            "heal",
                            "",
                            "Clears all faults; messages that are already delayed still arrive late",
                            call -> ask(call, "heal", LabClient.request()),
                            ENDPOINT)
                    .examples("lab heal --endpoint 127.0.0.1:2390", "back to normal"));

    private LabCommands() {}

    private static void pause(Invocation call) throws Failure, LabException {
        ask(call, "pause", LabClient.request().put("actor", call.words().get(0)).put("millis", millis(call, "for")));
    }

    private static void disk(Invocation call) throws Failure, LabException {
        ObjectNode request = LabClient.request().put("file", call.required("file"));
        if (call.flags().isGiven("fail-next")) {
            request.put("failNext", call.flags().number("fail-next"));
        }
        if (call.flags().isGiven("slow")) {
            request.put("slowMillis", millis(call, "slow"));
        }
        ask(call, "disk", request);
    }

    private static void link(Invocation call) throws Failure, LabException {
        ObjectNode fault = linkFault(call);
        Values flags = call.flags();
        Map<String, List<String>> peersByDirection =
                new TreeMap<>(Map.of("out", flags.list("to"), "in", flags.list("from"), "both", flags.list("peer")));
        if (peersByDirection.values().stream().allMatch(List::isEmpty)) {
            throw Failure.arguments("which link? (expected: --to, --from or --peer)");
        }
        for (Map.Entry<String, List<String>> each : peersByDirection.entrySet()) {
            for (String name : each.getValue()) {
                ask(call, "link", fault.deepCopy().put("peer", name).put("direction", each.getKey()));
            }
        }
    }

    private static ObjectNode linkFault(Invocation call) throws Failure {
        String what = call.words().get(0);
        boolean isDelay = what.equals("delay");
        boolean isDrop = what.equals("drop");
        if (call.flags().isGiven("by") != isDelay || call.flags().isGiven("percent") != isDrop) {
            throw Failure.arguments(
                    isDelay || isDrop
                            ? what + " needs " + (isDelay ? "--by alone" : "--percent alone")
                            : "--by goes with delay, --percent with drop");
        }
        ObjectNode fault = LabClient.request();
        return switch (what) {
            case "cut" -> fault.put("lossPercent", 100);
            case "heal" -> fault.put("lossPercent", 0).put("delayMillis", 0);
            case "delay" -> fault.put("delayMillis", millis(call, "by"));
            case "drop" -> fault.put("lossPercent", call.flags().number("percent"));
            default -> throw Failure.arguments(what + " (expected: cut, delay, drop or heal)");
        };
    }

    private static void crash(Invocation call) throws Failure, LabException {
        if (call.flags().isGiven("at")) {
            client(call).put(call.flags().text("at"), "panic");
            call.out().println("the process ends at " + call.flags().text("at"));
        } else {
            ask(call, "crash", LabClient.request());
        }
    }

    private static void point(Invocation call) throws Failure, LabException {
        client(call).put(call.words().get(0), call.words().get(1));
        call.out().println(String.join("=", call.words()));
    }

    private static void points(Invocation call) throws Failure, LabException {
        client(call).get("/lab/points").properties().forEach(point -> {
            String terms = point.getValue().path("terms").asText();
            long count = point.getValue().path("count").asLong();
            String set = terms.isEmpty() ? "" : ": " + terms + ", triggered " + count + " times";
            call.out()
                    .printf(
                            "%-26s %s%s%n",
                            point.getKey(), point.getValue().path("meaning").asText(), set);
        });
    }

    private static LabClient client(Invocation call) throws Failure {
        return new LabClient(call.required("endpoint"));
    }

    /** Injects a fault and prints the member's description of it. */
    private static void ask(Invocation call, String fault, ObjectNode request) throws Failure, LabException {
        call.out().println(client(call).post(fault, request));
    }

    /** Parses a duration flag such as {@code 1.5s}, which must be whole milliseconds. */
    private static long millis(Invocation call, String flag) throws Failure {
        String text = call.required(flag);
        try {
            Duration time = GoDuration.parse(text);
            if (time.toNanos() % 1_000_000 == 0) {
                return time.toMillis();
            }
        } catch (IllegalArgumentException e) {
            // Refused below, with what is expected.
        }
        throw Failure.arguments("--" + flag + ": " + text + " (expected: a time such as 200ms or 1.5s)");
    }
}
