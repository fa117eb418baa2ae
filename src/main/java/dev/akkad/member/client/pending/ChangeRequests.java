package dev.akkad.member.client.pending;

import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Principal;
import dev.akkad.member.client.Reply;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** Pending membership changes of this member's clients, by request ID. Outlives every actor; each is answered once. */
public final class ChangeRequests {
    static final int REQUESTS_MAX = 64;

    /**
     * @param strict whether enough members must have started
     * @param after index that was committed when the client asked
     */
    public record Waiting(
            long id,
            MemberChange change,
            Principal caller,
            boolean strict,
            long after,
            long startedMillis,
            Reply<Outcome> reply) {}

    private final Map<Long, Waiting> byId = new ConcurrentSkipListMap<>();

    /** Registers a request, or refuses it at once if there are too many. */
    public void register(Waiting waiting) {
        if (wanted().size() >= REQUESTS_MAX) {
            waiting.reply().complete(new Outcome.Refused(EtcdError.TOO_MANY_REQUESTS));
        } else {
            byId.put(waiting.id(), waiting);
        }
    }

    /** The requests whose clients are still waiting, in ID order. */
    public List<Waiting> wanted() {
        byId.values().removeIf(waiting -> !waiting.reply().isWanted());
        return List.copyOf(byId.values());
    }

    /** Answers a request; one that is unknown here (another member's, or cancelled) is ignored. */
    public void complete(long id, Outcome outcome) {
        Waiting waiting = byId.remove(id);
        if (waiting != null) {
            waiting.reply().complete(outcome);
        }
    }

    public void failAll(EtcdError error) {
        byId.keySet().forEach(id -> complete(id, new Outcome.Refused(error)));
    }
}
