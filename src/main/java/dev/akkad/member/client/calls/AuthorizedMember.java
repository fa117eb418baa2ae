package dev.akkad.member.client.calls;

import dev.akkad.machine.Machine;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.request.Privilege;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.member.client.MemberAccess;
import dev.akkad.member.client.Reply;
import dev.akkad.member.client.SnapshotStream;
import dev.akkad.member.client.SnapshotStreamListener;
import dev.akkad.member.client.WatchListener;
import dev.akkad.member.client.WatchStream;
import dev.akkad.member.client.auth.Credentials;
import dev.akkad.member.client.auth.Identities;
import dev.akkad.member.runtime.protocol.SnapshotStreamHandle;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The member as one caller may use it. Adds an authorization check to each call that does not go through the log or a
 * reader; those that do are checked there.
 */
final class AuthorizedMember implements MemberAccess {
    private final MemberNode node;
    private final Credentials caller;

    AuthorizedMember(MemberNode node, Credentials caller) {
        this.node = node;
        this.caller = caller;
    }

    @Override
    public MemberAccess as(Credentials other) {
        return node.as(other);
    }

    @Override
    public void submit(Request request, Reply<Outcome> reply) {
        node.submit(caller, request, reply);
    }

    @Override
    public void authorize(Privilege privilege, Reply<Outcome> reply) {
        guarded(privilege, reply, principal -> reply.complete(new Outcome.Done(new Response.Done(node.revision()))));
    }

    private void asRoot(Reply<Outcome> reply, Runnable then) {
        guarded(Privilege.ROOT, reply, principal -> then.run());
    }

    private void guarded(Privilege privilege, Reply<Outcome> reply, Consumer<Principal> then) {
        guarded((machine, principal) -> machine.refusal(principal, privilege), reply, then);
    }

    /** Identifies the caller, then runs {@code then} unless {@code rule} returns an error. */
    private void guarded(
            BiFunction<Machine, Principal, @Nullable EtcdError> rule, Reply<Outcome> reply, Consumer<Principal> then) {
        node.identified(caller, reply, (machine, principal) -> {
            EtcdError refusal = rule.apply(machine, principal);
            if (refusal == null) {
                then.accept(principal);
            } else {
                reply.complete(new Outcome.Refused(refusal));
            }
        });
    }

    @Override
    public void authenticate(String name, String password, Reply<Outcome> reply) {
        node.authenticate(name, password, reply);
    }

    @Override
    public void addUser(String name, String password, boolean noPassword, Reply<Outcome> reply) {
        asRoot(reply, () -> node.authenticator().addUser(caller, name, password, noPassword, reply));
    }

    @Override
    public void changePassword(String name, String password, Reply<Outcome> reply) {
        asRoot(reply, () -> node.authenticator().changePassword(caller, name, password, reply));
    }

    @Override
    public void linearize(Reply<Outcome> reply) {
        node.linearize(reply);
    }

    @Override
    public void keepAlive(long leaseId, Reply<Outcome> reply) {
        guarded(
                (machine, principal) -> machine.keepAliveRefusal(principal, leaseId),
                reply,
                principal -> node.leaseRequests.keepAlive(principal, leaseId, reply));
    }

    @Override
    public void timeToLive(long leaseId, boolean keys, Reply<Outcome> reply) {
        guarded(
                Privilege.AUTHENTICATED,
                reply,
                principal ->
                        node.leaseRequests.timeToLive(principal, leaseId, keys, authorizingResponse(principal, reply)));
    }

    @Override
    public void leases(Reply<Outcome> reply) {
        node.identified(caller, reply, (machine, principal) -> node.leases(authorizingResponse(principal, reply)));
    }

    /** Authorizes the response instead of the request, because only the response shows which keys it reveals. */
    private Reply<Outcome> authorizingResponse(Principal principal, Reply<Outcome> reply) {
        return reply.via(outcome -> {
            EtcdError refusal = outcome instanceof Outcome.Done done ? refusal(principal, done.response()) : null;
            reply.complete(refusal == null ? outcome : new Outcome.Refused(refusal));
        });
    }

    private @Nullable EtcdError refusal(Principal principal, Response response) {
        Machine machine = node.machine();
        if (machine == null) {
            return EtcdError.TIMEOUT; // it is being replaced
        }
        EtcdError refusal = machine.hearRefusal(
                principal, response instanceof Response.LeaseTimeToLive lease ? lease.keys() : List.of());
        if (response instanceof Response.LeaseLeases leases) {
            for (long id : leases.ids()) {
                refusal = refusal == null ? machine.hearRefusal(principal, machine.leaseKeys(id)) : refusal;
            }
        }
        return refusal;
    }

    @Override
    public void hashKv(long revision, Reply<Outcome> reply) {
        asRoot(reply, () -> node.hashKv(revision, reply));
    }

    @Override
    public void hash(Reply<Outcome> reply) {
        asRoot(reply, () -> node.hash(reply));
    }

    @Override
    public void defragment(Reply<Outcome> reply) {
        asRoot(reply, () -> node.defragment(reply));
    }

    @Override
    public void changeMembers(MemberChange.Kind kind, long memberId, List<String> peerUrls, Reply<Outcome> reply) {
        guarded(
                Privilege.ROOT,
                reply,
                principal -> node.membership().change(principal, kind, memberId, peerUrls, reply));
    }

    @Override
    public void moveLeader(long memberId, Reply<Outcome> reply) {
        asRoot(reply, () -> node.membership().moveLeader(memberId, reply));
    }

    @Override
    public void resign(Reply<Outcome> reply) {
        asRoot(reply, () -> node.membership().resign(reply));
    }

    @Override
    public SnapshotStream openSnapshotStream(SnapshotStreamListener listener) {
        SnapshotStreamHandle handle = node.snapshots.handle(listener);
        asRoot(
                outcome -> {
                    if (outcome instanceof Outcome.Refused refused) {
                        handle.fail(refused.error());
                    }
                },
                () -> node.snapshots.start(handle));
        return handle;
    }

    @Override
    public WatchStream openWatch(WatchListener listener) {
        return node.openWatch(caller, listener);
    }

    @Override
    public boolean permits(Request request) {
        Machine machine = node.machine();
        return machine == null
                || machine.refusal(identity(machine).principal(), request) != EtcdError.PERMISSION_DENIED;
    }

    @Override
    public boolean permitsWatch(KeyRange range) {
        Machine machine = node.machine();
        return machine == null || identity(machine).watchRefusal(machine, range) == null;
    }

    private Identities.Identity identity(Machine machine) {
        return node.context().identities().of(caller, machine.accounts());
    }
}
