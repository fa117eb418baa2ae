package dev.akkad.machine;

import dev.akkad.machine.mvcc.Event;
import dev.akkad.machine.mvcc.Keyspace;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Response;
import java.util.List;

/**
 * The result of applying one entry.
 *
 * @param outcome the response for the client
 * @param revision the store revision afterwards
 * @param events its changes of keys, in order; only a replay has those of several revisions. Of a large delete, only
 *     the first
 * @param puts how many keys it has put, listed or not
 * @param deletes the same for deleted keys
 * @param leaseChanges leases granted and revoked, in order
 * @param authChanges changes of tokens and permissions, in order
 */
public record Applied(
        Outcome outcome,
        long revision,
        List<Event> events,
        long puts,
        long deletes,
        List<LeaseChange> leaseChanges,
        List<AuthChange> authChanges) {
    /** For an entry that was already applied; no client waits for it. */
    static Applied nothing(long revision) {
        return new Applied(
                new Outcome.Done(new Response.Done(revision)), revision, List.of(), 0, 0, List.of(), List.of());
    }

    public boolean listsAllEvents() {
        return events.size() == puts + deletes;
    }

    /** With only the events that an audit line names, for keeping it while further entries are applied. */
    public Applied abridged() {
        if (events.size() <= Keyspace.LISTED_EVENTS_MIN) {
            return this;
        }
        List<Event> first = List.copyOf(events.subList(0, Keyspace.LISTED_EVENTS_MIN));
        return new Applied(outcome, revision, first, puts, deletes, leaseChanges, authChanges);
    }
}
