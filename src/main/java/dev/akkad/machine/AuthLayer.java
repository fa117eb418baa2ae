package dev.akkad.machine;

import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.request.Request;

/** Rejects requests that their principal is not permitted to make. */
final class AuthLayer implements Applier {
    private final AuthApplier auth;
    private final AuthRules rules;
    private final Applier below;
    private Principal principal = Principal.NOBODY;

    AuthLayer(AuthApplier auth, AuthRules rules, Applier below) {
        this.auth = auth;
        this.rules = rules;
        this.below = below;
    }

    /** Sets the principal of the next request. */
    void setPrincipal(Principal next) {
        principal = next;
    }

    @Override
    public Outcome apply(Request request) {
        EtcdError error = rules.request(auth.accounts(), principal, request);
        return error == null ? below.apply(request) : new Outcome.Refused(error);
    }
}
