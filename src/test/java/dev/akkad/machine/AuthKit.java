package dev.akkad.machine;

import dev.akkad.base.Bytes;
import dev.akkad.machine.auth.Permission;
import dev.akkad.machine.kv.ReadBudget;
import dev.akkad.machine.lease.Leases;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A machine with users and roles; requests name their user. */
final class AuthKit {
    static final Bytes HASH = Bytes.utf8("$2a$04$" + ".".repeat(53));

    final MemoryStore store;
    final Machine machine;
    private long index;

    AuthKit() {
        this(AuthRules::new);
    }

    AuthKit(Function<Leases, AuthRules> rules) {
        this(new MemoryStore(), rules);
    }

    private AuthKit(MemoryStore store, Function<Leases, AuthRules> rules) {
        this.store = store;
        this.machine = Machine.open(store, MachineSettings.DEFAULT, rules);
        this.index = machine.appliedIndex();
    }

    /** After a restart. */
    AuthKit reopened() {
        return new AuthKit(store.reopened(), AuthRules::new);
    }

    /** Enables auth with root, and alice, whose role r may read and write the keys in [a, c). */
    AuthKit enabled() {
        root(new AuthRequest.UserAdd("root", HASH, false));
        root(new AuthRequest.UserGrantRole("root", "root"));
        user("alice", "r");
        grant("r", Permission.Type.READWRITE, "a", "c");
        root(new AuthRequest.Enable());
        return this;
    }

    void user(String name, String role) {
        root(new AuthRequest.UserAdd(name, HASH, false));
        root(new AuthRequest.RoleAdd(role));
        root(new AuthRequest.UserGrantRole(name, role));
    }

    void grant(String role, Permission.Type type, String key, String end) {
        root(new AuthRequest.RoleGrantPermission(role, permission(type, key, end)));
    }

    static Permission permission(Permission.Type type, String key, String end) {
        return new Permission(type, Bytes.utf8(key), Bytes.utf8(end));
    }

    Principal user(String name) {
        return new Principal(name, machine.accounts().revision());
    }

    Applied apply(Principal principal, Request request) {
        Applied applied = machine.apply(++index, 1, principal, request);
        machine.applied();
        return applied;
    }

    /** Applies as root while authentication is on, anonymously before; fails if the request is refused. */
    Response root(Request request) {
        Principal principal = machine.accounts().isEnabled() ? user("root") : Principal.NOBODY;
        if (apply(principal, request).outcome() instanceof Outcome.Done done) {
            return done.response();
        }
        throw new AssertionError(request + " was refused");
    }

    /** Why a request is refused; null if it is applied. */
    @Nullable
    EtcdError refusal(Principal principal, Request request) {
        Outcome outcome = Machine.isReadOnly(request)
                ? machine.read(principal, request, ReadBudget.ENDLESS)
                : apply(principal, request).outcome();
        return outcome instanceof Outcome.Refused refused ? refused.error() : null;
    }

    @Nullable
    EtcdError refusal(String name, Request request) {
        return refusal(user(name), request);
    }
}
