package dev.akkad.machine.wire;

import dev.akkad.base.Bytes;
import dev.akkad.machine.auth.Permission;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleAddRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleDeleteRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleGrantPermissionRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleRevokePermissionRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserDeleteRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserGrantRoleRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserRevokeRoleRequest;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Converts Auth service messages to machine requests, except those with a password, which the member hashes first. */
public final class AuthMessages {
    private static final Pattern BCRYPT = Pattern.compile("\\$2[abxy]\\$(0[4-9]|[12]\\d|3[01])\\$[./A-Za-z0-9]{53}");

    private AuthMessages() {}

    /** Decodes a client's {@code hashedPassword}; null unless it is a bcrypt hash in Base64. */
    public static @Nullable Bytes hash(String hashedPassword) {
        try {
            byte[] hash = Base64.getDecoder().decode(hashedPassword);
            return BCRYPT.matcher(new String(hash, StandardCharsets.ISO_8859_1)).matches() ? Bytes.wrap(hash) : null;
        } catch (IllegalArgumentException notBase64) {
            return null;
        }
    }

    public static AuthRequest.UserDelete of(AuthUserDeleteRequest request) {
        return new AuthRequest.UserDelete(request.getName());
    }

    public static AuthRequest.UserGrantRole of(AuthUserGrantRoleRequest request) {
        return new AuthRequest.UserGrantRole(request.getUser(), request.getRole());
    }

    public static AuthRequest.UserRevokeRole of(AuthUserRevokeRoleRequest request) {
        return new AuthRequest.UserRevokeRole(request.getName(), request.getRole());
    }

    public static AuthRequest.RoleAdd of(AuthRoleAddRequest request) {
        return new AuthRequest.RoleAdd(request.getName());
    }

    public static AuthRequest.RoleDelete of(AuthRoleDeleteRequest request) {
        return new AuthRequest.RoleDelete(request.getRole());
    }

    public static AuthRequest.RoleGrantPermission of(AuthRoleGrantPermissionRequest request) {
        dev.akkad.machine.wire.pb.authpb.Permission given = request.getPerm();
        Permission.Type type = new Permission.Type(given.getPermTypeValue());
        return new AuthRequest.RoleGrantPermission(
                request.getName(),
                new Permission(type, ByteStrings.bytes(given.getKey()), ByteStrings.bytes(given.getRangeEnd())));
    }

    public static AuthRequest.RoleRevokePermission of(AuthRoleRevokePermissionRequest request) {
        return new AuthRequest.RoleRevokePermission(
                request.getRole(), ByteStrings.bytes(request.getKey()), ByteStrings.bytes(request.getRangeEnd()));
    }

    public static dev.akkad.machine.wire.pb.authpb.Permission of(Permission permission) {
        return dev.akkad.machine.wire.pb.authpb.Permission.newBuilder()
                .setPermTypeValue(permission.type().number())
                .setKey(ByteStrings.of(permission.key()))
                .setRangeEnd(ByteStrings.of(permission.end()))
                .build();
    }
}
