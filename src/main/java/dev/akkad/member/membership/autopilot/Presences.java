package dev.akkad.member.membership.autopilot;

import dev.akkad.member.membership.belonging.JoinAnswer;
import dev.akkad.member.membership.belonging.JoinRequest;
import dev.akkad.member.membership.join.JoinTransport;
import dev.akkad.member.runtime.settings.MemberSettings;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds out which process answers at a joiner's peer URLs, and since when. Anybody can claim a member's name in a
 * request; only the process that its URL leads to can take its place. Thread-safe.
 */
final class Presences {
    private static final int URLS_MAX = 64;
    /** A joiner asks again when all its peers have answered, or were given up. */
    private static final long CURRENT_MILLIS = 3 * JoinTransport.PATIENCE.toMillis();

    private record Presence(long nonce, long sinceMillis, long lastMillis) {}

    private final RuleContext context;
    private final Map<List<String>, Presence> found = new HashMap<>();
    private final Set<List<String>> dialled = new HashSet<>();
    private JoinTransport transport = (request, reply) -> reply.accept(Optional.empty());

    Presences(RuleContext context) {
        this.context = context;
    }

    synchronized void connect(JoinTransport peers) {
        transport = peers;
    }

    /** For how long the asker has been found without a break; empty if it is not. Dials again for the next call. */
    synchronized Optional<Duration> of(JoinRequest request) {
        long now = context.nowMillis();
        List<String> urls = request.peerUrls();
        found.values().removeIf(presence -> now - presence.lastMillis() > CURRENT_MILLIS);
        if (dialled.size() < URLS_MAX && (found.size() < URLS_MAX || found.containsKey(urls)) && dialled.add(urls)) {
            MemberSettings own = context.env().settings();
            transport.ask(
                    JoinRequest.probe(own.name(), own.autopilot(), urls),
                    answer -> heard(urls, answer.map(JoinAnswer::nonce).orElse(0L), now));
        }
        return Optional.ofNullable(found.get(urls))
                .filter(presence -> presence.nonce() == request.nonce())
                .map(presence -> Duration.ofMillis(Math.max(0, presence.lastMillis() - presence.sinceMillis())));
    }

    /** An answer may be late, so it proves the process only for some moment since the question. */
    private synchronized void heard(List<String> urls, long nonce, long askedMillis) {
        dialled.remove(urls);
        Presence before = found.remove(urls);
        if (nonce != 0) {
            long since = before != null && before.nonce() == nonce ? before.sinceMillis() : context.nowMillis();
            found.put(urls, new Presence(nonce, since, askedMillis));
        }
    }
}
