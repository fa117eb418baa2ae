package dev.akkad.tools.follow;

import com.google.protobuf.MessageLite;
import dev.akkad.base.Bytes;
import dev.akkad.machine.auth.Accounts;
import dev.akkad.machine.auth.Permission;
import dev.akkad.machine.auth.Role;
import dev.akkad.machine.auth.User;
import dev.akkad.machine.wire.AuthMessages;
import dev.akkad.machine.wire.pb.authpb.UserAddOptions;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthDisableRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthEnableRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleAddRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleDeleteRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleGrantPermissionRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleRevokePermissionRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserAddRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserChangePasswordRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserDeleteRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserGrantRoleRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserRevokeRoleRequest;
import dev.akkad.tools.client.Rpc;
import dev.akkad.tools.client.Rpcs.AuthCalls;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The calls that turn one set of users and roles into another. Rights are added first, so the caller keeps its own. */
final class AccountChanges {
    record Call(Rpc<?> rpc, MessageLite.Builder request) {}

    private final List<Call> calls = new ArrayList<>();

    private AccountChanges() {}

    static List<Call> between(Accounts from, Accounts to) {
        AccountChanges changes = new AccountChanges();
        if (from.isEnabled() && !to.isEnabled()) {
            changes.add(AuthCalls.DISABLE, AuthDisableRequest.newBuilder());
        }
        to.roles().forEach(role -> changes.copy(from.role(role.name()), role));
        to.users().forEach(user -> changes.copy(from.user(user.name()), user));
        for (String user : without(from.userNames(), to.userNames())) {
            changes.add(
                    AuthCalls.USER_DELETE, AuthUserDeleteRequest.newBuilder().setName(user));
        }
        // Deleting the role root would also revoke it, and its users need no record of it.
        for (String role : without(without(from.roleNames(), to.roleNames()), List.of(Role.ROOT))) {
            changes.add(
                    AuthCalls.ROLE_DELETE, AuthRoleDeleteRequest.newBuilder().setRole(role));
        }
        if (!from.isEnabled() && to.isEnabled()) {
            changes.add(AuthCalls.ENABLE, AuthEnableRequest.newBuilder());
        }
        return changes.calls;
    }

    private void copy(@Nullable Role old, Role role) {
        if (old == null) {
            add(AuthCalls.ROLE_ADD, AuthRoleAddRequest.newBuilder().setName(role.name()));
        }
        List<Permission> granted = old == null ? List.of() : old.permissions();
        for (Permission permission : without(granted, role.permissions())) {
            add(
                    AuthCalls.ROLE_REVOKE_PERMISSION,
                    AuthRoleRevokePermissionRequest.newBuilder()
                            .setRole(role.name())
                            .setKey(AuthMessages.of(permission).getKey())
                            .setRangeEnd(AuthMessages.of(permission).getRangeEnd()));
        }
        for (Permission permission : without(role.permissions(), granted)) {
            add(
                    AuthCalls.ROLE_GRANT_PERMISSION,
                    AuthRoleGrantPermissionRequest.newBuilder()
                            .setName(role.name())
                            .setPerm(AuthMessages.of(permission)));
        }
    }

    private void copy(@Nullable User old, User user) {
        String name = user.name();
        User present = old != null && old.noPassword() == user.noPassword() ? old : create(user, old != null);
        if (!user.noPassword() && !present.hash().equals(user.hash())) {
            String hash = Base64.getEncoder().encodeToString(user.hash().toByteArray());
            add(
                    AuthCalls.USER_CHANGE_PASSWORD,
                    AuthUserChangePasswordRequest.newBuilder().setName(name).setHashedPassword(hash));
        }
        for (String role : without(user.roles(), present.roles())) {
            add(
                    AuthCalls.USER_GRANT_ROLE,
                    AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole(role));
        }
        for (String role : without(present.roles(), user.roles())) {
            add(
                    AuthCalls.USER_REVOKE_ROLE,
                    AuthUserRevokeRoleRequest.newBuilder().setName(name).setRole(role));
        }
    }

    /** UserAdd ignores a hash, so the user begins with a password that nobody knows. */
    private User create(User user, boolean exists) {
        if (exists) {
            add(AuthCalls.USER_DELETE, AuthUserDeleteRequest.newBuilder().setName(user.name()));
        }
        add(
                AuthCalls.USER_ADD,
                AuthUserAddRequest.newBuilder()
                        .setName(user.name())
                        .setPassword(user.noPassword() ? "" : UUID.randomUUID().toString())
                        .setOptions(UserAddOptions.newBuilder().setNoPassword(user.noPassword())));
        return new User(user.name(), Bytes.EMPTY, List.of(), user.noPassword());
    }

    private void add(Rpc<?> rpc, MessageLite.Builder request) {
        calls.add(new Call(rpc, request));
    }

    private static <T> List<T> without(List<T> all, List<T> others) {
        return all.stream().filter(Predicate.not(Set.copyOf(others)::contains)).toList();
    }
}
