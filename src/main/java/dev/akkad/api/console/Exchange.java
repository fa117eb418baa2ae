package dev.akkad.api.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.akkad.base.Bytes;
import dev.akkad.base.Checks;
import dev.akkad.base.heap.Budget;
import dev.akkad.base.heap.Reservation;
import dev.akkad.base.net.http.HttpExchange;
import dev.akkad.base.net.http.RequestHead;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Response;
import dev.akkad.member.client.Reply;
import dev.akkad.member.client.ResponseBudget;
import dev.akkad.member.client.auth.Credentials;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;

/** One request to {@code /api} and its answer. The answering methods may be called on any thread. */
public final class Exchange {
    public static final int OK = 200;
    public static final int BAD_REQUEST = 400;
    public static final int UNAUTHORIZED = 401;
    public static final int FORBIDDEN = 403;
    public static final int NOT_FOUND = 404;
    public static final int UNAVAILABLE = 503;

    private static final int GONE = 410;
    private static final int BODY_BYTES_MAX = 4096;
    static final int LINES_MISSED_MAX = 30;

    private static final Map<EtcdError, Integer> STATUS = Map.of(
            EtcdError.USER_EMPTY,
            UNAUTHORIZED,
            EtcdError.INVALID_TOKEN,
            UNAUTHORIZED,
            EtcdError.AUTH_OLD_REVISION,
            UNAUTHORIZED,
            EtcdError.AUTH_FAILED,
            UNAUTHORIZED,
            EtcdError.USER_NOT_FOUND,
            UNAUTHORIZED,
            EtcdError.PERMISSION_DENIED,
            FORBIDDEN,
            EtcdError.COMPACTED,
            GONE,
            EtcdError.FUTURE_REVISION,
            NOT_FOUND,
            EtcdError.EMPTY_KEY,
            BAD_REQUEST);

    private final HttpExchange http;
    private final Reservation reservation;
    private final Executor loop;
    private final Function<Exchange, Credentials> caller;
    private volatile String whyTokenIsInvalid = "This member does not know your login. It may have restarted.";
    private volatile boolean isOver;
    private final CompletableFuture<Optional<EtcdError>> decision = new CompletableFuture<>();
    private int linesMissed;
    private Runnable onEnd = () -> {};

    /** @param caller is asked anew for each check, so that a stream ends with its login */
    public Exchange(HttpExchange http, Reservation reservation, Executor loop, Function<Exchange, Credentials> caller) {
        this.http = http;
        this.reservation = reservation;
        this.loop = loop;
        this.caller = caller;
        http.setHeader("Cache-Control", "no-store").onClosed(this::over);
    }

    Credentials caller() {
        return caller.apply(this);
    }

    /** The viewer is told this if its token is refused. */
    void loginHasEnded(String why) {
        whyTokenIsInvalid = why;
    }

    /** Names the cluster, so that a page notices when another answers at the same address. Call on the loop. */
    public void identify(String cluster) {
        http.setHeader("Akkad-Cluster", cluster);
    }

    RequestHead request() {
        return http.head();
    }

    /** A parameter in base64url; empty if it is absent. @throws IllegalArgumentException if it is malformed */
    Bytes bytes(String name) {
        try {
            return Bytes.wrap(Base64.getUrlDecoder().decode(request().parameter(name, "")));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("The parameter " + name + " must be in base64url.", e);
        }
    }

    /** 0 if it is absent. @throws IllegalArgumentException if it is malformed or negative */
    long number(String name) {
        String text = request().parameter(name, "0");
        Checks.require(
                text.matches("\\d{1,19}") && Long.parseUnsignedLong(text) >= 0,
                "\"%s\" is not a whole number from 0 to %,d.",
                text,
                Long.MAX_VALUE);
        return Long.parseLong(text);
    }

    /** Reads a short JSON body. Another site's form cannot send that type without the browser asking us first. */
    public void withBody(Consumer<String> then) {
        String length = String.valueOf(request().header("Content-Length"));
        if (!"application/json".equals(request().header("Content-Type"))
                || !length.matches("\\d{1,4}")
                || Integer.parseInt(length) > BODY_BYTES_MAX) {
            fail(BAD_REQUEST, "expected: application/json of at most " + BODY_BYTES_MAX + " bytes, with its length");
        } else {
            http.readBody(BODY_BYTES_MAX, body -> then.accept(new String(body, UTF_8)));
        }
    }

    boolean isOver() {
        return isOver;
    }

    /** Call on the loop; {@code task} runs there once, when the answer is complete or the viewer is gone. */
    void onEnd(Runnable task) {
        Runnable before = onEnd;
        onEnd = () -> {
            before.run();
            task.run();
        };
    }

    /** Runs {@code task} once, on any thread: with the member's refusal, or before the first data is sent. */
    void onDecided(Consumer<Optional<EtcdError>> task) {
        var unused = decision.thenAccept(task);
    }

    private void over() {
        if (!isOver) {
            isOver = true;
            onEnd.run();
        }
    }

    /** Runs {@code work} on the loop, unless the exchange is over by then. */
    void later(Runnable work) {
        loop.execute(() -> {
            if (!isOver) {
                work.run();
            }
        });
    }

    /** A reply of the member that goes on on the loop, or ends the exchange with its refusal. */
    Reply<Outcome> then(Consumer<Response> next) {
        return outcome -> {
            if (outcome instanceof Outcome.Refused refused) {
                refuse(refused.error());
                return;
            }
            Response response = ((Outcome.Done) outcome).response();
            ResponseBudget charged = ResponseBudget.charge(response, reservation, true);
            if (charged == null) {
                refuse(EtcdError.ANSWERS_TOO_LARGE);
            } else {
                later(() -> next.accept(response));
                loop.execute(charged::giveBack);
            }
        };
    }

    /** Runs {@code write} on the loop, and counts its body until then. From there on the connection counts it. */
    private void send(int bytes, Runnable write) {
        if (!ResponseBudget.fits(reservation, bytes)) {
            refuse(EtcdError.ANSWERS_TOO_LARGE);
            return;
        }
        reservation.add(Budget.RESPONSES, bytes);
        later(() -> {
            reservation.add(Budget.RESPONSES, -bytes);
            write.run();
            over();
        });
    }

    public void answer(ObjectNode json) {
        answer(OK, json.toString());
    }

    void answer(int status, String json) {
        if (status == OK) {
            decision.complete(Optional.empty());
        }
        send(json.length(), () -> {
            if (!http.hasBegun()) {
                http.setHeader("Content-Type", "application/json");
            }
            http.respond(status, json + "\n");
        });
    }

    void download(Bytes content) {
        decision.complete(Optional.empty());
        send(
                content.length(),
                () -> http.setHeader("Content-Type", "application/octet-stream")
                        .setHeader("Content-Disposition", "attachment")
                        .respond(OK, content.unsafeArray()));
    }

    /** One line of a stream; call on the loop. @return false if it was left out, because the viewer does not read */
    boolean line(String json) {
        if (isOver) {
            return false;
        }
        linesMissed = http.isWritable() ? 0 : linesMissed + 1;
        if (linesMissed == LINES_MISSED_MAX) { // its place is needed
            http.abort();
        }
        if (linesMissed > 0) {
            return false;
        }
        if (!http.hasBegun()) {
            decision.complete(Optional.empty());
            http.setHeader("Content-Type", "application/x-ndjson");
        }
        http.write((json + "\n").getBytes(UTF_8));
        return true;
    }

    void refuse(EtcdError error) {
        refuse(error, error == EtcdError.INVALID_TOKEN ? whyTokenIsInvalid : error.text());
    }

    void refuse(EtcdError error, String text) {
        decision.complete(Optional.of(error));
        fail(STATUS.getOrDefault(error, UNAVAILABLE), text);
    }

    /** In a stream this is its last line. */
    public void fail(int status, String text) {
        answer(status, Json.object().put("error", text).put("status", status).toString());
    }
}
