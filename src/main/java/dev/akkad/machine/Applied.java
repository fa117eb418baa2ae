package dev.akkad.machine;

import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Response;
import dev.akkad.mvcc.Event;
import java.util.List;

/**
 * The result of applying one entry.
 *
 * @param outcome the response for the client
 * @param revision the store revision afterwards
 * @param events its changes of keys, in order; only a replay has those of several revisions
 * @param leaseChanges leases granted and revoked, in order
 * @param authChanges changes of tokens and permissions, in order
 */
public record Applied(
        Outcome outcome,
        long revision,
        List<Event> events,
        List<LeaseChange> leaseChanges,
        List<AuthChange> authChanges) {
    /** For an entry that was already applied; no client waits for it. */
    static Applied nothing(long revision) {
        return new Applied(new Outcome.Done(new Response.Done(revision)), revision, List.of(), List.of(), List.of());
    }
}
