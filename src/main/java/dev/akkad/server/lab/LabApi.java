package dev.akkad.server.lab;

import dev.akkad.base.EnumNames;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.client.FaultApi;
import dev.akkad.member.runtime.supervision.ActorKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The fault API: {@code GET /lab} returns the active faults, {@code POST /lab/…} injects one. {@code GET
 * /lab/scene} serves only the playground.
 *
 * <pre>
 *   kill  {"actor":"keyspace"}                            pause {"actor":"keyspace","millis":500}
 *   disk  {"file":"journal","failNext":1}                 disk  {"file":"store","slowMillis":200}
 *   link  {"peer":"m2","direction":"out","lossPercent":100}     … "delayMillis":200
 *   clock {"jumpMillis":-5000}                            crash {}         heal {}
 * </pre>
 *
 * <p>The answer is {@code {"done":"…"}}, or {@code {"error":"…"}} with a status of 400 or 404.
 */
final class LabApi implements FaultApi {
    static final long PAUSE_MILLIS_MAX = 600_000;
    static final long SLOW_MILLIS_MAX = 60_000;
    static final long DELAY_MILLIS_MAX = 60_000;
    static final long FAILURES_MAX = 1_000;
    static final long JUMP_MILLIS_MAX = TimeUnit.DAYS.toMillis(3650);

    private static final Logger LOG = LoggerFactory.getLogger(LabApi.class);
    private static final String NOT_STARTED = "the member has not started yet";
    private static final String ALL_PEERS = "all";
    private static final List<String> ACTORS =
            Arrays.stream(ActorKind.values()).map(EnumNames::of).toList();
    private static final List<String> FILES =
            Arrays.stream(DiskFile.values()).map(DiskFile::text).toList();

    private final Lab lab;

    LabApi(Lab lab) {
        this.lab = lab;
    }

    @Override
    public Answer answer(String method, String path, String body) {
        try {
            if (path.isEmpty()) {
                return method.equals("GET") ? Answer.of(200, LabState.json(lab)) : notAllowed("GET");
            }
            if (path.equals("/points")) {
                return method.equals("GET") ? Answer.of(200, LabState.points(lab)) : notAllowed("GET");
            }
            if (path.equals("/scene")) {
                return method.equals("GET") ? scene() : notAllowed("GET");
            }
            if (!method.equals("POST")) {
                return notAllowed("POST");
            }
            Fields fields = Fields.parse(body);
            return switch (path) {
                case "/kill" -> kill(fields);
                case "/pause" -> pause(fields);
                case "/disk" -> disk(fields);
                case "/link" -> link(fields);
                case "/clock" -> clock(fields);
                case "/crash" -> crash(fields);
                case "/heal" -> heal(fields);
                default -> error(404, "no such fault: " + path.substring(1));
            };
        } catch (IllegalArgumentException e) {
            return error(400, String.valueOf(e.getMessage()));
        }
    }

    private Answer scene() {
        return lab.inspection()
                .map(member -> Answer.of(200, Scene.json(lab, member)))
                .orElseGet(() -> error(400, NOT_STARTED));
    }

    private Answer kill(Fields fields) {
        ActorKind victim = actor(fields);
        fields.end();
        if (!lab.hasActors()) {
            throw new IllegalArgumentException(NOT_STARTED);
        }
        Answer answer = done(EnumNames.of(victim) + " is killed"); // first, so that its event precedes the failure's
        lab.kill(victim);
        return answer;
    }

    private Answer pause(Fields fields) {
        ActorKind victim = actor(fields);
        long millis = fields.required("millis", 1, PAUSE_MILLIS_MAX);
        fields.end();
        lab.pause(victim, TimeUnit.MILLISECONDS.toNanos(millis));
        return done(EnumNames.of(victim) + " is paused for " + millis + " ms");
    }

    private static ActorKind actor(Fields fields) {
        return ActorKind.values()[ACTORS.indexOf(fields.word("actor", ACTORS))];
    }

    private Answer disk(Fields fields) {
        DiskFile file = DiskFile.values()[FILES.indexOf(fields.word("file", FILES))];
        OptionalLong failures = fields.number("failNext", 0, FAILURES_MAX);
        OptionalLong slow = fields.number("slowMillis", 0, SLOW_MILLIS_MAX);
        fields.end();
        List<String> effects = new ArrayList<>();
        failures.ifPresent(writes -> {
            lab.disk(file).fail((int) writes);
            effects.add("the next " + writes + " writes of the " + file.text() + " fail");
        });
        slow.ifPresent(millis -> {
            lab.disk(file).slow(TimeUnit.MILLISECONDS.toNanos(millis));
            effects.add("each write of the " + file.text() + " takes " + millis + " ms more");
        });
        if (effects.isEmpty()) {
            throw new IllegalArgumentException("nothing to do (expected: failNext or slowMillis)");
        }
        return done(String.join("; ", effects));
    }

    private Answer link(Fields fields) {
        String name = fields.text("peer");
        List<Links.Direction> directions = switch (fields.word("direction", List.of("out", "in", "both"))) {
            case "out" -> List.of(Links.Direction.OUT);
            case "in" -> List.of(Links.Direction.IN);
            default -> List.of(Links.Direction.values());
        };
        OptionalLong loss = fields.number("lossPercent", 0, 100);
        OptionalLong delay = fields.number("delayMillis", 0, DELAY_MILLIS_MAX);
        fields.end();
        if (loss.isEmpty() && delay.isEmpty()) {
            throw new IllegalArgumentException("nothing to do (expected: lossPercent or delayMillis)");
        }
        for (long peer : peers(name)) {
            for (Links.Direction direction : directions) {
                lab.links().change(direction, peer, fault -> {
                    LinkFault next = loss.isPresent() ? fault.withLoss((int) loss.getAsLong()) : fault;
                    return delay.isPresent() ? next.withDelay(TimeUnit.MILLISECONDS.toNanos(delay.getAsLong())) : next;
                });
            }
        }
        String ways = directions.stream()
                .map(way -> way == Links.Direction.OUT ? "to" : "from")
                .collect(Collectors.joining(" and "));
        List<String> effects = new ArrayList<>();
        loss.ifPresent(percent -> effects.add(describeLoss(percent)));
        delay.ifPresent(millis -> effects.add(millis == 0 ? "are no longer delayed" : "arrive " + millis + " ms late"));
        String whom = name.equals(ALL_PEERS) ? "all others" : name;
        return done("messages " + ways + " " + whom + " " + String.join(" and ", effects));
    }

    private static String describeLoss(long percent) {
        if (percent == 0) {
            return "get through again";
        }
        return percent == 100 ? "are lost" : "are lost " + percent + " % of the time";
    }

    /** Resolves a name, a hexadecimal id, or {@code all} (every other member). */
    private List<Long> peers(String name) {
        List<MemberRecord> others = lab.members().stream()
                .filter(member -> member.id() != lab.memberId())
                .sorted(Comparator.comparing(MemberRecord::name))
                .toList();
        List<Long> found = others.stream()
                .filter(member -> name.equals(ALL_PEERS)
                        || name.equals(member.name())
                        || name.equals(Long.toHexString(member.id())))
                .map(MemberRecord::id)
                .toList();
        if (found.isEmpty()) {
            String known = others.stream().map(member -> member.name() + ", ").collect(Collectors.joining());
            throw new IllegalArgumentException("peer: \"" + name + "\" (expected: " + known + ALL_PEERS + ")");
        }
        return found;
    }

    private Answer clock(Fields fields) {
        long millis = fields.required("jumpMillis", -JUMP_MILLIS_MAX, JUMP_MILLIS_MAX);
        fields.end();
        lab.jump(millis);
        return done("the clock is " + lab.aheadMillis() + " ms ahead");
    }

    private Answer crash(Fields fields) {
        fields.end();
        Answer answer = done("the process ends");
        return new Answer(200, answer.body(), () -> lab.points().crash("crash"));
    }

    private Answer heal(Fields fields) {
        fields.end();
        lab.heal();
        return done("all is healed");
    }

    private Answer done(String what) {
        LOG.warn("lab: {}", what);
        lab.inspection().ifPresent(started -> started.member().meters().actors().injected(what));
        return Answer.of(200, LabState.single("done", lab.name() + ": " + what));
    }

    private static Answer error(int status, String text) {
        return Answer.of(status, LabState.single("error", text));
    }

    private static Answer notAllowed(String expected) {
        return error(405, "expected: " + expected);
    }
}
