package dev.akkad.machine.wire;

import dev.akkad.base.Bytes;
import dev.akkad.machine.request.AuthRequest;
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
import dev.akkad.machine.wire.pb.etcdserverpb.InternalAuthenticateRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.InternalRaftRequest;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes changes of users and roles in log entries, which contain hashes and never passwords. */
final class AuthEntries {
    private AuthEntries() {}

    /** Whether this field of an entry may. A grant does, if it replaces a wider permission on the same range. */
    static boolean mayWithdrawPermission(int field) {
        return switch (field) {
            case InternalRaftRequest.AUTH_ENABLE_FIELD_NUMBER,
                    InternalRaftRequest.AUTH_USER_DELETE_FIELD_NUMBER,
                    InternalRaftRequest.AUTH_USER_REVOKE_ROLE_FIELD_NUMBER,
                    InternalRaftRequest.AUTH_ROLE_DELETE_FIELD_NUMBER,
                    InternalRaftRequest.AUTH_ROLE_GRANT_PERMISSION_FIELD_NUMBER,
                    InternalRaftRequest.AUTH_ROLE_REVOKE_PERMISSION_FIELD_NUMBER,
                    TenantMessages.ENTRY_FIELD -> true;
            default -> false;
        };
    }

    static InternalRaftRequest.Builder into(InternalRaftRequest.Builder entry, AuthRequest.Change change) {
        return switch (change) {
            case AuthRequest.Enable _ -> entry.setAuthEnable(AuthEnableRequest.newBuilder());
            case AuthRequest.Disable _ -> entry.setAuthDisable(AuthDisableRequest.newBuilder());
            case AuthRequest.Authenticate request -> entry.setAuthenticate(of(request));
            case AuthRequest.UserAdd request -> entry.setAuthUserAdd(of(request));
            case AuthRequest.UserDelete request -> entry.setAuthUserDelete(of(request));
            case AuthRequest.UserChangePassword request -> entry.setAuthUserChangePassword(of(request));
            case AuthRequest.UserGrantRole request -> entry.setAuthUserGrantRole(of(request));
            case AuthRequest.UserRevokeRole request -> entry.setAuthUserRevokeRole(of(request));
            case AuthRequest.RoleAdd request -> entry.setAuthRoleAdd(of(request));
            case AuthRequest.RoleDelete request -> entry.setAuthRoleDelete(of(request));
            case AuthRequest.RoleGrantPermission request -> entry.setAuthRoleGrantPermission(of(request));
            case AuthRequest.RoleRevokePermission request -> entry.setAuthRoleRevokePermission(of(request));
            case AuthRequest.TenantChange request ->
                OwnFields.into(entry, TenantMessages.ENTRY_FIELD, TenantMessages.of(request));
        };
    }

    private static InternalAuthenticateRequest of(AuthRequest.Authenticate request) {
        return InternalAuthenticateRequest.newBuilder()
                .setName(request.name())
                .setSimpleToken(request.token())
                .build();
    }

    private static AuthUserAddRequest of(AuthRequest.UserAdd request) {
        return AuthUserAddRequest.newBuilder()
                .setName(request.name())
                .setHashedPassword(base64(request.hash()))
                .setOptions(UserAddOptions.newBuilder().setNoPassword(request.noPassword()))
                .build();
    }

    private static AuthUserDeleteRequest of(AuthRequest.UserDelete request) {
        return AuthUserDeleteRequest.newBuilder().setName(request.name()).build();
    }

    private static AuthUserChangePasswordRequest of(AuthRequest.UserChangePassword request) {
        return AuthUserChangePasswordRequest.newBuilder()
                .setName(request.name())
                .setHashedPassword(base64(request.hash()))
                .build();
    }

    private static AuthUserGrantRoleRequest of(AuthRequest.UserGrantRole request) {
        return AuthUserGrantRoleRequest.newBuilder()
                .setUser(request.user())
                .setRole(request.role())
                .build();
    }

    private static AuthUserRevokeRoleRequest of(AuthRequest.UserRevokeRole request) {
        return AuthUserRevokeRoleRequest.newBuilder()
                .setName(request.user())
                .setRole(request.role())
                .build();
    }

    private static AuthRoleAddRequest of(AuthRequest.RoleAdd request) {
        return AuthRoleAddRequest.newBuilder().setName(request.name()).build();
    }

    private static AuthRoleDeleteRequest of(AuthRequest.RoleDelete request) {
        return AuthRoleDeleteRequest.newBuilder().setRole(request.name()).build();
    }

    private static AuthRoleGrantPermissionRequest of(AuthRequest.RoleGrantPermission request) {
        return AuthRoleGrantPermissionRequest.newBuilder()
                .setName(request.role())
                .setPerm(AuthMessages.of(request.permission()))
                .build();
    }

    private static AuthRoleRevokePermissionRequest of(AuthRequest.RoleRevokePermission request) {
        return AuthRoleRevokePermissionRequest.newBuilder()
                .setRole(request.role())
                .setKey(ByteStrings.of(request.key()))
                .setRangeEnd(ByteStrings.of(request.end()))
                .build();
    }

    static AuthRequest.@Nullable Change of(InternalRaftRequest entry) {
        if (entry.hasAuthenticate()) {
            InternalAuthenticateRequest authenticate = entry.getAuthenticate();
            return new AuthRequest.Authenticate(authenticate.getName(), authenticate.getSimpleToken());
        }
        if (entry.hasAuthEnable()) {
            return new AuthRequest.Enable();
        }
        if (entry.hasAuthDisable()) {
            return new AuthRequest.Disable();
        }
        AuthRequest.Change user = user(entry);
        return user == null ? role(entry) : user;
    }

    private static AuthRequest.@Nullable Change user(InternalRaftRequest entry) {
        if (entry.hasAuthUserAdd()) {
            AuthUserAddRequest add = entry.getAuthUserAdd();
            return new AuthRequest.UserAdd(
                    add.getName(),
                    unBase64(add.getHashedPassword()),
                    add.getOptions().getNoPassword());
        }
        if (entry.hasAuthUserChangePassword()) {
            AuthUserChangePasswordRequest change = entry.getAuthUserChangePassword();
            return new AuthRequest.UserChangePassword(change.getName(), unBase64(change.getHashedPassword()));
        }
        if (entry.hasAuthUserDelete()) {
            return AuthMessages.of(entry.getAuthUserDelete());
        }
        if (entry.hasAuthUserGrantRole()) {
            return AuthMessages.of(entry.getAuthUserGrantRole());
        }
        return entry.hasAuthUserRevokeRole() ? AuthMessages.of(entry.getAuthUserRevokeRole()) : null;
    }

    private static AuthRequest.@Nullable Change role(InternalRaftRequest entry) {
        if (entry.hasAuthRoleAdd()) {
            return AuthMessages.of(entry.getAuthRoleAdd());
        }
        if (entry.hasAuthRoleDelete()) {
            return AuthMessages.of(entry.getAuthRoleDelete());
        }
        if (entry.hasAuthRoleGrantPermission()) {
            return AuthMessages.of(entry.getAuthRoleGrantPermission());
        }
        return entry.hasAuthRoleRevokePermission() ? AuthMessages.of(entry.getAuthRoleRevokePermission()) : null;
    }

    private static String base64(Bytes hash) {
        return Base64.getEncoder().encodeToString(hash.unsafeArray());
    }

    private static Bytes unBase64(String text) {
        return Bytes.wrap(Base64.getDecoder().decode(text.getBytes(StandardCharsets.ISO_8859_1)));
    }
}
