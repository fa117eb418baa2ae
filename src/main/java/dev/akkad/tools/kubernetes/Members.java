package dev.akkad.tools.kubernetes;

import com.google.protobuf.MessageLite;
import dev.akkad.machine.lineage.Position;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthEnableRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleAddRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleListRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthStatusRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserAddRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserChangePasswordRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserGrantRoleRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserListRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.Member;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberListRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberRemoveRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberUpdateRequest;
import dev.akkad.tools.client.Client;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.Rpc;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.AuthCalls;
import dev.akkad.tools.client.Rpcs.ClusterCalls;
import dev.akkad.tools.daemon.Source;
import dev.akkad.tools.daemon.Task;
import java.time.Duration;
import java.util.List;

/** The calls to the release's own cluster. */
record Members(Client client) {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final String ROOT = "root";

    ClusterView look() throws InterruptedException {
        try {
            MemberListRequest list =
                    MemberListRequest.newBuilder().setLinearizable(true).build();
            List<ClusterView.Member> members =
                    client.callIdempotent(ClusterCalls.LIST, list, Deadline.after(TIMEOUT)).getMembersList().stream()
                            .map(Members::member)
                            .toList();
            Source source = new Source(client, TIMEOUT);
            return new ClusterView.Serving(
                    Position.of(source.lineage(), source.position().revision()), members);
        } catch (RpcException e) {
            client.failOver(Deadline.after(TIMEOUT));
            return e.isTransient() || e.isFromLearner()
                    ? new ClusterView.Silent(Task.describe(e))
                    : new ClusterView.Refusing(Task.describe(e));
        }
    }

    private static ClusterView.Member member(Member member) {
        String pod = member.getPeerURLs(0).replaceFirst("^\\w+://([^.:]*).*", "$1");
        return new ClusterView.Member(member.getID(), pod, !member.getIsLearner());
    }

    /** The cluster refuses a removal that would cost it the majority. */
    void remove(ClusterView.Member member) throws RpcException, InterruptedException {
        call(ClusterCalls.REMOVE, MemberRemoveRequest.newBuilder().setID(member.id()));
    }

    /** For a sole member whose data come from another address. */
    void moveTo(String peerUrl) throws RpcException, InterruptedException {
        long id = call(ClusterCalls.LIST, MemberListRequest.newBuilder())
                .getHeader()
                .getMemberId();
        call(ClusterCalls.UPDATE, MemberUpdateRequest.newBuilder().setID(id).addPeerURLs(peerUrl));
    }

    boolean lacksAuthentication() throws RpcException, InterruptedException {
        return !call(AuthCalls.STATUS, AuthStatusRequest.newBuilder()).getEnabled();
    }

    /** Gives root the password with which the client logs in. Returns false if authentication was on already. */
    boolean enableAuthentication() throws RpcException, InterruptedException {
        if (!lacksAuthentication()) {
            return false;
        }
        String password = client.settings().login().password();
        if (call(AuthCalls.USER_LIST, AuthUserListRequest.newBuilder())
                .getUsersList()
                .contains(ROOT)) {
            call(
                    AuthCalls.USER_CHANGE_PASSWORD,
                    AuthUserChangePasswordRequest.newBuilder().setName(ROOT).setPassword(password));
        } else {
            call(
                    AuthCalls.USER_ADD,
                    AuthUserAddRequest.newBuilder().setName(ROOT).setPassword(password));
        }
        if (!call(AuthCalls.ROLE_LIST, AuthRoleListRequest.newBuilder())
                .getRolesList()
                .contains(ROOT)) {
            call(AuthCalls.ROLE_ADD, AuthRoleAddRequest.newBuilder().setName(ROOT));
        }
        call(
                AuthCalls.USER_GRANT_ROLE,
                AuthUserGrantRoleRequest.newBuilder().setUser(ROOT).setRole(ROOT));
        call(AuthCalls.ENABLE, AuthEnableRequest.newBuilder());
        return true;
    }

    private <A extends MessageLite> A call(Rpc<A> rpc, MessageLite.Builder request)
            throws RpcException, InterruptedException {
        return client.call(rpc, request.build(), Deadline.after(TIMEOUT));
    }
}
