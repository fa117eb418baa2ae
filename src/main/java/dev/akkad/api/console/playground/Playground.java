package dev.akkad.api.console.playground;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.akkad.api.console.Exchange;
import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyRange;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the playground's requests do. Every method blocks, and throws a {@link Refusal} if it fails. Thread-safe. */
final class Playground {
    private static final Logger LOG = LoggerFactory.getLogger(Playground.class);

    /** As many as the playground's client writes. */
    private static final int KEYS_READ_MAX = 1_000;

    /** A frozen member delays the picture of the others by this much. */
    private static final Duration SCENE_TIMEOUT = Duration.ofSeconds(1);

    private final List<Target> members;
    private final MemberCalls calls = new MemberCalls();
    private final SlowNetwork slowNetwork = new SlowNetwork();
    /** By the member's name. */
    private final Map<String, Answer> lastAnswers = new ConcurrentHashMap<>();

    private final Access access = new Access(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));

    private record Answer(long pid, JsonNode scene) {}

    Playground(List<Target> members) {
        this.members = members;
    }

    /** All members, as they are now. */
    ObjectNode scene(String token) {
        ObjectNode scene = survey(SCENE_TIMEOUT);
        requireLogin(access.decide(token), token);
        for (int i = 0; i < members.size(); i++) {
            Target member = members.get(i);
            try {
                slowNetwork.tell(scene.path("members").path(i), millis -> link(member, "out", "delayMillis", millis));
            } catch (Refusal refusal) {
                LOG.debug("{} is told of the network's delay at its next answer", member.name(), refusal);
            }
        }
        return scene;
    }

    private ObjectNode survey(Duration timeout) {
        List<CompletableFuture<ObjectNode>> asked =
                members.stream().map(member -> survey(member, timeout)).toList();
        ObjectNode scene = object();
        scene.putArray("members")
                .addAll(asked.stream().map(CompletableFuture::join).toList());
        return scene.put("at", System.currentTimeMillis());
    }

    private CompletableFuture<ObjectNode> survey(Target member, Duration timeout) {
        ObjectNode row = object().put("name", member.name()).put("page", member.pageUrl());
        Optional<Process> process = Optional.ofNullable(member.process()).flatMap(ChildProcess::current);
        process.ifPresent(child -> row.put("pid", child.pid()));
        long pid = row.path("pid").asLong();
        if (process.isPresent() && !process.get().isAlive()) {
            addLastAnswer(member, row);
            return CompletableFuture.completedFuture(
                    row.put("exitCode", process.get().exitValue()));
        }
        return calls.scene(member, timeout).thenApply(scene -> {
            JsonNode auth = scene.path("auth");
            if (auth.isObject()) {
                access.observe(new Access.Auth(
                        auth.path("applied").asLong(),
                        auth.path("isEnabled").asBoolean(),
                        auth.path("revision").asLong()));
            }
            if (scene instanceof ObjectNode answer) {
                row.set("scene", answer.put("at", System.currentTimeMillis()));
                lastAnswers.put(member.name(), new Answer(pid, answer));
            } else {
                row.put(
                        "silent",
                        addLastAnswer(member, row)
                                .filter(last -> last.pid() == pid)
                                .isPresent());
            }
            return row;
        });
    }

    /** A page that is opened now has not seen what a member said before it fell silent. */
    private Optional<Answer> addLastAnswer(Target member, ObjectNode row) {
        Optional<Answer> last = Optional.ofNullable(lastAnswers.get(member.name()));
        last.ifPresent(answer -> row.set("last", answer.scene()));
        return last;
    }

    private static void requireLogin(Access.Decision decision, String token) {
        if (decision == Access.Decision.NEEDS_LOGIN) {
            throw new Refusal(
                    Exchange.UNAUTHORIZED,
                    token.isEmpty()
                            ? "only root may use the playground"
                            : "Your login has ended: users or roles have changed, or it was unused for an hour.");
        }
    }

    ObjectNode act(String action, JsonNode request, String token) {
        // Authentication may have been turned on just now, so busy members get longer to say so.
        if (survey(SCENE_TIMEOUT).findValue("scene") == null) {
            survey(MemberCalls.CALL_TIMEOUT);
        }
        if (action.equals("login")) {
            return logIn(text(request, "name"), text(request, "password"));
        }
        Access.Decision decision = access.decide(token);
        requireLogin(decision, token);
        if (decision == Access.Decision.WATCH_ONLY) {
            throw new Refusal(Exchange.UNAVAILABLE, "the members are still starting");
        }
        return switch (action) {
            case "put" -> put(member(request), text(request, "key"), text(request, "value"), token);
            case "keys" -> keys(member(request), text(request, "prefix"), token);
            case "slow" -> {
                slowNetwork.turn(request.path("isOn").asBoolean());
                yield scene(token);
            }
            case "logout" -> {
                access.logOut(token);
                yield object();
            }
            default -> {
                inject(action, member(request), request);
                yield object();
            }
        };
    }

    private void inject(String fault, Target member, JsonNode request) {
        switch (fault) {
            case "stop" -> process(member).stop();
            case "restart" -> restart(process(member));
            case "crash" -> {
                process(member); // a member in this process would take the playground with it
                calls.inject(member, "crash", Map.of());
            }
            case "cut" -> link(member, "both", "lossPercent", 100);
            case "reconnect" -> link(member, "both", "lossPercent", 0);
            case "kill" -> calls.inject(member, "kill", Map.of("actor", text(request, "actor")));
            case "pause" ->
                calls.inject(
                        member, "pause", Map.of("actor", text(request, "actor"), "millis", request.path("millis")));
            default -> throw new Refusal(Exchange.NOT_FOUND, "no such route");
        }
    }

    private void link(Target member, String direction, String field, Object value) {
        calls.inject(member, "link", Map.of("peer", "all", "direction", direction, field, value));
    }

    private static void restart(ChildProcess process) {
        process.stop();
        try {
            process.start();
        } catch (IOException e) {
            throw new Refusal(Exchange.UNAVAILABLE, "cannot start the member: " + e.getMessage());
        }
    }

    private ObjectNode put(Target member, String key, String value, String token) {
        JsonNode response = callAsClient(
                member, "kv/put", Map.of("key", key.getBytes(UTF_8), "value", value.getBytes(UTF_8)), token);
        return object().put("revision", response.at("/header/revision").asLong());
    }

    /** A linearizable read. The keys are in base64. */
    private ObjectNode keys(Target member, String prefix, String token) {
        KeyRange range = KeyRange.prefixed(Bytes.utf8(prefix));
        Map<String, Object> fields = Map.of(
                "key",
                range.key().unsafeArray(),
                "range_end",
                range.end().unsafeArray(),
                "keys_only",
                true,
                "limit",
                KEYS_READ_MAX);
        return object().putPOJO(
                        "keys", callAsClient(member, "kv/range", fields, token).findValuesAsText("key"));
    }

    /** A member forgets its tokens at a restart. The playground's login must outlast that, to restart the others. */
    private JsonNode callAsClient(Target member, String method, Map<String, Object> fields, String token) {
        try {
            return calls.call(member, method, fields, token);
        } catch (Refusal refusal) {
            throw refusal.status == Exchange.UNAUTHORIZED
                    ? new Refusal(Exchange.FORBIDDEN, "the token has expired; log out and in again to use keys")
                    : refusal;
        }
    }

    /** At the first member that can decide, which takes a majority. */
    private ObjectNode logIn(String name, String password) {
        long revision = access.revision();
        for (Target member : members) {
            try {
                String token = calls.call(member, "auth/authenticate", Map.of("name", name, "password", password), "")
                        .path("token")
                        .asText();
                calls.call(member, "auth/user/list", Map.of(), token); // which only root may
                access.admit(token, revision);
                return object().put("token", token);
            } catch (Refusal refusal) {
                if (refusal.status < Exchange.UNAVAILABLE) {
                    throw refusal;
                }
            }
        }
        throw new Refusal(Exchange.UNAVAILABLE, "a login needs a majority of the members; start akkad local again");
    }

    private Target member(JsonNode request) {
        String name = text(request, "member");
        return members.stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new Refusal(Exchange.BAD_REQUEST, "no such member: " + name));
    }

    private static ChildProcess process(Target member) {
        ChildProcess process = member.process();
        if (process == null) {
            throw new Refusal(Exchange.BAD_REQUEST, "a single member runs in the playground's own process");
        }
        return process;
    }

    private static String text(JsonNode request, String field) {
        if (!request.path(field).isTextual()) {
            throw new Refusal(Exchange.BAD_REQUEST, "expected: a JSON object with the text " + field);
        }
        return request.path(field).asText();
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }
}
