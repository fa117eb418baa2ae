package dev.akkad.sim.world;

import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Response;
import dev.akkad.sim.check.Prose;
import dev.akkad.sim.workload.Question;

/** A call and its outcome in a few words, for the trace and for findings. */
public final class CallText {
    private CallText() {}

    static String of(Question question) {
        return question instanceof Question.Submit submit
                ? submit.request().getClass().getSimpleName()
                : "call";
    }

    public static String of(Outcome outcome) {
        if (outcome instanceof Outcome.Refused refused) {
            return refused.error().text();
        }
        Response response = ((Outcome.Done) outcome).response();
        if (response instanceof Response.LeaseGrant grant) {
            return "lease " + Long.toHexString(grant.id()) + " of " + grant.ttlSeconds() + " s";
        }
        if (response instanceof Response.LeaseKeepAlive alive) {
            return alive.ttlSeconds() > 0 ? alive.ttlSeconds() + " s more" : "the lease has ended";
        }
        String done = "done at revision " + response.revision();
        if (response instanceof Response.HashKv hash) {
            return "%s, hash %x, compacted up to %d".formatted(done, hash.hash(), hash.compactRevision());
        }
        if (response instanceof Response.AuthStatus status) {
            return "%s, authentication %s, auth revision %d"
                    .formatted(done, status.enabled() ? "on" : "off", status.authRevision());
        }
        return response instanceof Response.Names names ? done + ", with " + Prose.list(names.names()) : done;
    }
}
