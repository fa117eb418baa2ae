package dev.akkad.member.client.admission;

import dev.akkad.base.Bytes;
import dev.akkad.machine.Machine;
import dev.akkad.machine.auth.User;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.StandbyRequest;
import dev.akkad.machine.request.StandbyState;
import dev.akkad.member.client.InitialAuthState;
import dev.akkad.member.client.Reply;
import dev.akkad.member.runtime.settings.MemberSettings;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * {@code --initial-auth}: authentication is turned on when a cluster begins to serve, which is at its founding, at the
 * first start of restored data, and at a standby's takeover. It is never turned on under running clients.
 */
public final class InitialAuth {
    /** Any number of members may propose them, because a repetition changes nothing. */
    private static final List<Request> ROOT = List.of(
            new AuthRequest.UserAdd(User.ROOT, Bytes.EMPTY, true), new AuthRequest.UserGrantRole(User.ROOT, User.ROOT));

    /** Of users and roles, once root exists. Turning authentication off raises it. */
    private static final long FOUNDED_REVISION = 3;

    private InitialAuth() {}

    /** @param machine null = the member does not serve yet */
    public static InitialAuthState state(MemberSettings settings, @Nullable Machine machine) {
        if (!settings.auth().isInitial()
                || machine == null
                || machine.accounts().isEnabled()
                || machine.meta().isAuthDeclined()) {
            return InitialAuthState.SETTLED;
        }
        return switch (machine.standby().mode()) {
            // A fenced source that serves again takes nothing over.
            case SERVING, FENCED -> InitialAuthState.UNDECIDED;
            // Until the takeover, its users and roles must remain a copy.
            case STANDBY, HELD, ABORTING -> InitialAuthState.DUE_AT_TAKEOVER;
        };
    }

    /** A member serves only once it has published itself, and it does not publish itself while this holds. */
    public static boolean isDueAtStart(MemberSettings settings, Machine machine) {
        if (state(settings, machine) != InitialAuthState.UNDECIDED || machine.isPublished(settings.memberId())) {
            return false;
        }
        return switch (machine.lineage().kind()) {
            case FOUNDED -> !settings.founding().isEmpty() && machine.accounts().revision() <= FOUNDED_REVISION;
            case RESTORED -> machine.members().stream().noneMatch(member -> machine.isPublished(member.id()));
            case UNKNOWN, FORCED, PROMOTED -> false;
        };
    }

    /** Whether the request is a takeover that authentication must follow. */
    static boolean isDueAfter(Request request, MemberSettings settings, Machine machine) {
        return request instanceof StandbyRequest.Transition transition
                && transition.mode() == StandbyState.Mode.SERVING
                && state(settings, machine) == InitialAuthState.DUE_AT_TAKEOVER;
    }

    public static void propose(Admission admission, Machine machine, Reply<Outcome> reply) {
        ROOT.forEach(entry -> admission.propose(machine, Principal.SELF, entry, outcome -> {}));
        admission.propose(machine, Principal.SELF, new AuthRequest.Enable(), reply);
    }

    /**
     * Proposes the entries right behind the takeover, before its waiting clients are let in, and answers for all. If
     * the takeover fails, the standby refuses them too.
     */
    static void proposeAfter(
            Admission admission, Machine machine, Consumer<Reply<Outcome>> takeover, Reply<Outcome> reply) {
        CompletableFuture<Outcome> first = new CompletableFuture<>();
        takeover.accept(first::complete);
        propose(admission, machine, last -> {
            var unused = first.thenAccept(outcome -> reply.complete(
                    outcome instanceof Outcome.Done && last instanceof Outcome.Refused ? last : outcome));
        });
    }
}
