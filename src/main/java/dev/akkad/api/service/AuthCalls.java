package dev.akkad.api.service;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import dev.akkad.api.call.GrpcCall;
import dev.akkad.base.Bytes;
import dev.akkad.machine.auth.User;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.AuthMessages;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthDisableResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthEnableResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleAddRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleAddResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleDeleteRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleDeleteResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleGetRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleGetResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleGrantPermissionRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleGrantPermissionResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleListResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleRevokePermissionRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleRevokePermissionResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthStatusResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserAddRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserAddResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserChangePasswordRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserChangePasswordResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserDeleteRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserDeleteResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserGetRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserGetResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserGrantRoleRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserGrantRoleResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserListResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserRevokeRoleRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserRevokeRoleResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthenticateRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthenticateResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.ResponseHeader;
import dev.akkad.member.client.InitialAuthState;
import dev.akkad.member.client.Reply;
import java.util.function.Function;

/** {@code etcdserverpb.Auth}: users, roles and tokens. */
public final class AuthCalls {
    private AuthCalls() {}

    /** A response that holds nothing but its header: the {@code setHeader} of a new builder. */
    private interface HeaderOnly {
        MessageLite.Builder with(ResponseHeader header);
    }

    public static void enable(GrpcCall call, byte[] emptyMessage) {
        submit(call, new AuthRequest.Enable(), AuthEnableResponse.newBuilder()::setHeader);
    }

    public static void disable(GrpcCall call, byte[] emptyMessage) {
        // While authentication is off nothing else checks the caller, and this call would end the warning of that.
        if (call.loop().member().initialAuth() == InitialAuthState.UNDECIDED
                && !call.certifiedName().equals(User.ROOT)) {
            call.refuse(EtcdError.PERMISSION_DENIED);
        } else {
            submit(call, new AuthRequest.Disable(), AuthDisableResponse.newBuilder()::setHeader);
        }
    }

    public static void status(GrpcCall call, byte[] emptyMessage) {
        Reply<Outcome> reply = call.reply(AuthCalls::sendStatus, Response.AuthStatus.class);
        call.member().submit(new AuthRequest.Status(), reply);
    }

    private static void sendStatus(GrpcCall call, Response.AuthStatus status) {
        call.complete(AuthStatusResponse.newBuilder()
                .setHeader(header(call, status))
                .setEnabled(status.enabled())
                .setAuthRevision(status.authRevision())
                .build());
    }

    public static void authenticate(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        AuthenticateRequest request = AuthenticateRequest.parseFrom(message);
        Reply<Outcome> reply = call.reply(
                (same, authenticated) -> {
                    call.record().onLogin(request.getName());
                    sendToken(call, authenticated);
                },
                Response.Authenticated.class);
        call.member().authenticate(request.getName(), request.getPassword(), reply);
    }

    private static void sendToken(GrpcCall call, Response.Authenticated authenticated) {
        call.complete(AuthenticateResponse.newBuilder()
                .setHeader(header(call, authenticated))
                .setToken(authenticated.token())
                .build());
    }

    public static void userAdd(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        AuthUserAddRequest request = AuthUserAddRequest.parseFrom(message);
        if (request.getName().isEmpty()) {
            call.refuse(EtcdError.USER_EMPTY);
            return;
        }
        boolean noPassword = request.getOptions().getNoPassword();
        Reply<Outcome> reply = done(call, AuthUserAddResponse.newBuilder()::setHeader);
        call.member().addUser(request.getName(), request.getPassword(), noPassword, reply);
    }

    public static void userGet(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        AuthUserGetRequest request = AuthUserGetRequest.parseFrom(message);
        names(
                call,
                new AuthRequest.UserGet(request.getName()),
                names -> AuthUserGetResponse.newBuilder()
                        .setHeader(header(call, names))
                        .addAllRoles(names.names())
                        .build());
    }

    public static void userList(GrpcCall call, byte[] emptyMessage) {
        names(
                call,
                new AuthRequest.UserList(),
                names -> AuthUserListResponse.newBuilder()
                        .setHeader(header(call, names))
                        .addAllUsers(names.names())
                        .build());
    }

    public static void userDelete(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        AuthUserDeleteRequest request = AuthUserDeleteRequest.parseFrom(message);
        submit(call, AuthMessages.of(request), AuthUserDeleteResponse.newBuilder()::setHeader);
    }

    public static void userChangePassword(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        AuthUserChangePasswordRequest request = AuthUserChangePasswordRequest.parseFrom(message);
        HeaderOnly response = AuthUserChangePasswordResponse.newBuilder()::setHeader;
        if (!request.getPassword().isEmpty() || request.getHashedPassword().isEmpty()) {
            call.member().changePassword(request.getName(), request.getPassword(), done(call, response));
            return;
        }
        Bytes hash = AuthMessages.hash(request.getHashedPassword());
        if (hash == null) {
            call.refuse(EtcdError.INVALID_AUTH_MANAGEMENT);
        } else {
            submit(call, new AuthRequest.UserChangePassword(request.getName(), hash), response);
        }
    }

    public static void userGrantRole(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        AuthUserGrantRoleRequest request = AuthUserGrantRoleRequest.parseFrom(message);
        submit(call, AuthMessages.of(request), AuthUserGrantRoleResponse.newBuilder()::setHeader);
    }

    public static void userRevokeRole(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        AuthUserRevokeRoleRequest request = AuthUserRevokeRoleRequest.parseFrom(message);
        submit(call, AuthMessages.of(request), AuthUserRevokeRoleResponse.newBuilder()::setHeader);
    }

    public static void roleAdd(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        AuthRoleAddRequest request = AuthRoleAddRequest.parseFrom(message);
        submit(call, AuthMessages.of(request), AuthRoleAddResponse.newBuilder()::setHeader);
    }

    public static void roleGet(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        AuthRequest.RoleGet request =
                new AuthRequest.RoleGet(AuthRoleGetRequest.parseFrom(message).getRole());
        call.member().submit(request, call.reply(AuthCalls::sendPermissions, Response.Permissions.class));
    }

    private static void sendPermissions(GrpcCall call, Response.Permissions permissions) {
        AuthRoleGetResponse.Builder response = AuthRoleGetResponse.newBuilder().setHeader(header(call, permissions));
        permissions.permissions().forEach(permission -> response.addPerm(AuthMessages.of(permission)));
        call.complete(response.build());
    }

    public static void roleList(GrpcCall call, byte[] emptyMessage) {
        names(
                call,
                new AuthRequest.RoleList(),
                names -> AuthRoleListResponse.newBuilder()
                        .setHeader(header(call, names))
                        .addAllRoles(names.names())
                        .build());
    }

    public static void roleDelete(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        AuthRoleDeleteRequest request = AuthRoleDeleteRequest.parseFrom(message);
        submit(call, AuthMessages.of(request), AuthRoleDeleteResponse.newBuilder()::setHeader);
    }

    public static void roleGrantPermission(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        AuthRoleGrantPermissionRequest request = AuthRoleGrantPermissionRequest.parseFrom(message);
        if (!request.hasPerm()) {
            call.refuse(EtcdError.PERMISSION_NOT_GIVEN);
            return;
        }
        submit(call, AuthMessages.of(request), AuthRoleGrantPermissionResponse.newBuilder()::setHeader);
    }

    public static void roleRevokePermission(GrpcCall call, byte[] message) throws InvalidProtocolBufferException {
        AuthRoleRevokePermissionRequest request = AuthRoleRevokePermissionRequest.parseFrom(message);
        submit(call, AuthMessages.of(request), AuthRoleRevokePermissionResponse.newBuilder()::setHeader);
    }

    private static void submit(GrpcCall call, AuthRequest request, HeaderOnly message) {
        call.member().submit(request, done(call, message));
    }

    private static Reply<Outcome> done(GrpcCall call, HeaderOnly message) {
        return call.reply(
                (same, done) -> same.complete(message.with(header(same, done)).build()), Response.Done.class);
    }

    private static void names(GrpcCall call, AuthRequest.Query query, Function<Response.Names, MessageLite> message) {
        call.member()
                .submit(query, call.reply((same, names) -> same.complete(message.apply(names)), Response.Names.class));
    }

    private static ResponseHeader header(GrpcCall call, Response response) {
        return Origins.of(call).header(response.revision());
    }
}
