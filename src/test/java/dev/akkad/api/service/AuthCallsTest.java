package dev.akkad.api.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.DynamicMessage;
import dev.akkad.RawHttp;
import dev.akkad.api.FakeMember;
import dev.akkad.api.GrpcClient;
import dev.akkad.api.PortFixture;
import dev.akkad.base.Bytes;
import dev.akkad.machine.auth.Permission;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleGetRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleGetResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleGrantPermissionRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleGrantPermissionResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthStatusRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthStatusResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserAddRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserAddResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserChangePasswordRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserChangePasswordResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserGetRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserGetResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthenticateRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthenticateResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.PutRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.PutResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.RpcProto;
import dev.akkad.machine.wire.pb.v3electionpb.V3ElectionProto;
import dev.akkad.machine.wire.pb.v3lockpb.V3LockProto;
import dev.akkad.member.client.Member;
import dev.akkad.member.client.Reply;
import dev.akkad.member.client.SnapshotStream;
import dev.akkad.member.client.SnapshotStreamListener;
import dev.akkad.member.client.auth.Credentials;
import io.grpc.Status;
import java.lang.reflect.Proxy;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The Auth service over the wire, and on whose behalf calls are made. */
final class AuthCallsTest {
    /** Needs no user. */
    private static final Set<String> FOR_NOBODY = Set.of("AuthStatus", "Authenticate");

    private static final PutRequest PUT =
            PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();
    private static final SnapshotStream NO_EXPORT = new SnapshotStream() {
        @Override
        public void next() {}

        @Override
        public void close() {}
    };

    private final PortFixture fixture = new PortFixture();
    private final GrpcClient client = fixture.grpc();

    @AfterEach
    void close() {
        client.close();
        fixture.close();
    }

    private Credentials caller() {
        fixture.member.authEnabled = true;
        fixture.member.machine = request -> FakeMember.done(new Response.Put(3, null));
        client.unary("etcdserverpb.KV/Put", PUT, PutResponse.getDefaultInstance());
        assertThat(fixture.member.callers).hasSize(1);
        return fixture.member.callers.element();
    }

    @Test
    void aCallRunsAsTheUserOfItsToken() {
        client.withHeader("token", "abc.1").withHeader("authorization", "Bearer def.2");

        assertThat(caller().token()).isEqualTo("abc.1");
    }

    @Test
    void aPasswordIsChangedToAWellFormedHashIfNoPasswordIsGiven() {
        List<Bytes> stored = new CopyOnWriteArrayList<>();
        fixture.member.machine = request -> {
            stored.add(((AuthRequest.UserChangePassword) request).hash());
            return FakeMember.done(new Response.Done(3));
        };
        String hash = "$2a$04$" + "a".repeat(53);

        changePassword("", base64(hash));
        changePassword("secret", base64(hash));

        assertThat(stored).containsExactly(Bytes.utf8(hash), Bytes.utf8("secret"));
        for (String malformed : List.of(hash, base64("secret"), base64(hash.replace("04", "99")))) {
            assertThatThrownBy(() -> changePassword("", malformed)).hasMessageContaining("invalid auth management");
        }
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(Bytes.utf8(text).unsafeArray());
    }

    private void changePassword(String password, String hash) {
        client.unary(
                "etcdserverpb.Auth/UserChangePassword",
                AuthUserChangePasswordRequest.newBuilder()
                        .setName("alice")
                        .setPassword(password)
                        .setHashedPassword(hash)
                        .build(),
                AuthUserChangePasswordResponse.getDefaultInstance());
    }

    @Test
    void theAuthorizationHeaderCarriesATokenAfterItsScheme() {
        client.withHeader("authorization", "Bearer def.2");

        assertThat(caller().token()).isEqualTo("def.2");
    }

    @Test
    void theGatewayTakesTheTokenFromTheHttpHeader() {
        fixture.member.authEnabled = true;
        fixture.member.machine = request -> FakeMember.done(new Response.Put(3, null));
        try (RawHttp http = new RawHttp(fixture.number())) {
            http.post("/v3/kv/put", "{\"key\":\"aw==\"}", "Authorization: Bearer abc.1");

            assertThat(http.head().status()).isEqualTo(200);
        }
        assertThat(fixture.member.callers).extracting(Credentials::token).containsExactly("abc.1");
    }

    @Test
    void aCallWithoutATokenIsAnonymous() {
        assertThat(caller()).isSameAs(Credentials.NOBODY);
    }

    @Test
    void credentialsAreIgnoredWhileAuthenticationIsOff() {
        fixture.member.machine = request -> FakeMember.done(new Response.Put(3, null));
        client.withHeader("token", "abc.1").unary("etcdserverpb.KV/Put", PUT, PutResponse.getDefaultInstance());

        assertThat(fixture.member.callers).isEmpty();
    }

    static Stream<MethodDescriptor> methods() {
        return Stream.of(RpcProto.getDescriptor(), V3LockProto.getDescriptor(), V3ElectionProto.getDescriptor())
                .flatMap(file -> file.getServices().stream())
                .flatMap(service -> service.getMethods().stream())
                .filter(method -> !method.isClientStreaming() && !FOR_NOBODY.contains(method.getName()));
    }

    /**
     * The member refuses every caller, so no call may succeed. One that did would have run with the member's own
     * privileges (CVE-2026-33413).
     */
    @ParameterizedTest
    @MethodSource("methods")
    void noCallBypassesAuthorization(MethodDescriptor method) throws InterruptedException {
        fixture.member.authEnabled = true;
        fixture.member.machine = request -> FakeMember.done(new Response.Done(1));
        fixture.member.forCallers = refusing(fixture.member);
        DynamicMessage empty = DynamicMessage.getDefaultInstance(method.getInputType());
        var stream = client.stream(
                method.getService().getFullName() + "/" + method.getName(),
                empty,
                DynamicMessage.getDefaultInstance(method.getOutputType()));
        stream.send(withAKey(empty));
        stream.halfClose();

        assertThat(stream.end().getCode()).isNotEqualTo(Status.Code.OK);
        assertThat(stream.responses).isEmpty();
    }

    /** A request refused for lacking a key would prove nothing. */
    private static DynamicMessage withAKey(DynamicMessage empty) {
        var key = empty.getDescriptorForType().findFieldByName("key");
        return key == null
                ? empty
                : empty.toBuilder().setField(key, ByteString.copyFromUtf8("k")).build();
    }

    private static Member refusing(FakeMember member) {
        return (Member) Proxy.newProxyInstance(
                Member.class.getClassLoader(), new Class<?>[] {Member.class}, (proxy, method, arguments) -> {
                    Object last = arguments == null ? "" : arguments[arguments.length - 1];
                    if (last instanceof Reply<?>) {
                        @SuppressWarnings("unchecked")
                        Reply<Outcome> reply = (Reply<Outcome>) last;
                        reply.complete(new Outcome.Refused(EtcdError.PERMISSION_DENIED));
                        return null;
                    }
                    if (last instanceof SnapshotStreamListener copier) {
                        copier.onFailed(EtcdError.PERMISSION_DENIED);
                        return NO_EXPORT;
                    }
                    return method.invoke(member, arguments);
                });
    }

    @Test
    void responsesUseTheAuthServicesMessages() {
        fixture.member.machine = request -> {
            if (request instanceof AuthRequest.UserGet) {
                return FakeMember.done(new Response.Names(5, List.of("a", "b")));
            }
            if (request instanceof AuthRequest.RoleGet) {
                Permission permission = new Permission(Permission.Type.WRITE, Bytes.utf8("k"), Bytes.of(0));
                return FakeMember.done(new Response.Permissions(5, List.of(permission)));
            }
            return request instanceof AuthRequest.Status
                    ? FakeMember.done(new Response.AuthStatus(5, true, 9))
                    : FakeMember.done(new Response.Authenticated(5, "t.1"));
        };

        assertThat(client.unary(
                                "etcdserverpb.Auth/UserGet",
                                AuthUserGetRequest.newBuilder().setName("x").build(),
                                AuthUserGetResponse.getDefaultInstance())
                        .getRolesList())
                .containsExactly("a", "b");
        AuthRoleGetResponse role = client.unary(
                "etcdserverpb.Auth/RoleGet",
                AuthRoleGetRequest.newBuilder().setRole("x").build(),
                AuthRoleGetResponse.getDefaultInstance());
        assertThat(role.getPerm(0).getPermType()).isEqualTo(dev.akkad.machine.wire.pb.authpb.Permission.Type.WRITE);
        assertThat(role.getPerm(0).getRangeEnd()).isEqualTo(ByteString.copyFrom(new byte[1]));
        AuthStatusResponse status = client.unary(
                "etcdserverpb.Auth/AuthStatus",
                AuthStatusRequest.getDefaultInstance(),
                AuthStatusResponse.getDefaultInstance());
        assertThat(status.getEnabled()).isTrue();
        assertThat(status.getAuthRevision()).isEqualTo(9);
        AuthenticateResponse token = client.unary(
                "etcdserverpb.Auth/Authenticate",
                AuthenticateRequest.newBuilder().setName("x").build(),
                AuthenticateResponse.getDefaultInstance());
        assertThat(token.getToken()).isEqualTo("t.1");
        assertThat(token.getHeader().getRevision()).isEqualTo(5);
    }

    @Test
    void anInvalidRequestIsRefusedAtOnce() {
        assertThat(client.refusal(
                                "etcdserverpb.Auth/UserAdd",
                                AuthUserAddRequest.getDefaultInstance(),
                                AuthUserAddResponse.getDefaultInstance())
                        .getDescription())
                .isEqualTo("etcdserver: user name is empty");
        assertThat(client.refusal(
                                "etcdserverpb.Auth/RoleGrantPermission",
                                AuthRoleGrantPermissionRequest.newBuilder()
                                        .setName("r")
                                        .build(),
                                AuthRoleGrantPermissionResponse.getDefaultInstance())
                        .getDescription())
                .isEqualTo("etcdserver: permission not given");
        assertThat(fixture.member.submitted).isEmpty();
    }
}
