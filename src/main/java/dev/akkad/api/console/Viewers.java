package dev.akkad.api.console;

import dev.akkad.machine.request.Privilege;
import dev.akkad.member.client.auth.Credentials;
import dev.akkad.member.client.calls.Inspection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The open streams of a member's page. Used on the loop. */
final class Viewers {
    static final int STREAMS_MAX = 20;

    private final Inspection member;
    private final Recorder recorder;
    private final boolean hasLab;
    private final @Nullable String restriction;
    /** Each stream, with what it does once a second. */
    private final Map<Exchange, Consumer<String>> streams = new LinkedHashMap<>();

    Viewers(Inspection member, Recorder recorder, boolean hasLab, @Nullable String restriction) {
        this.member = member;
        this.recorder = recorder;
        this.hasLab = hasLab;
        this.restriction = restriction;
    }

    boolean isAnybodyLooking() {
        return !streams.isEmpty();
    }

    /** {@code GET /api/now}: the last 15 minutes, then a line a second. */
    void now(Exchange exchange) {
        if (hasRoom(exchange)) {
            open(exchange, exchange::line);
            exchange.line(recorder.past()
                    .put("lab", hasLab)
                    .put("restriction", restriction)
                    .put("user", user(exchange))
                    .toString());
        }
    }

    private String user(Exchange exchange) {
        Credentials caller = exchange.caller();
        return !member.member().isAuthEnabled() ? "" : caller.token() != null ? "a token" : caller.commonName();
    }

    /** {@code GET /api/follow}. */
    void follow(Exchange exchange) {
        if (hasRoom(exchange)) {
            PrefixWatch watch = new PrefixWatch(member.member(), exchange);
            open(exchange, line -> watch.flush());
        }
    }

    private boolean hasRoom(Exchange exchange) {
        if (streams.size() == STREAMS_MAX) {
            exchange.fail(
                    Exchange.UNAVAILABLE,
                    "This member serves " + STREAMS_MAX + " viewers already. Try another member's page.");
        }
        return streams.size() < STREAMS_MAX;
    }

    private void open(Exchange exchange, Consumer<String> eachSecond) {
        streams.put(exchange, eachSecond);
        exchange.onEnd(() -> streams.remove(exchange));
    }

    /** Call after each sample. Rights are checked anew, for authentication may have been turned on meanwhile. */
    void sampled() {
        if (restriction != null && member.member().isAuthEnabled()) {
            for (Exchange exchange : streams.keySet()) {
                exchange.fail(Exchange.FORBIDDEN, restriction);
            }
        } else if (!streams.isEmpty()) {
            String line = recorder.latest().toString();
            streams.forEach((exchange, eachSecond) -> member.member()
                    .as(exchange.caller())
                    .authorize(Privilege.AUTHENTICATED, exchange.then(allowed -> eachSecond.accept(line))));
        }
    }
}
