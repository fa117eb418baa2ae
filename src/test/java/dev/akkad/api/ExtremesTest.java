package dev.akkad.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Empty;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.akkad.Group;
import dev.akkad.Slow;
import dev.akkad.machine.Machine;
import dev.akkad.machine.wire.pb.etcdserverpb.RpcProto;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every request that the port accepts can be read back from the log, and has the same effect on every member. */
@Timeout(120)
@Slow
@Group.Units
final class ExtremesTest {
    private static final int REQUESTS = 400;
    /** Requests that go through the log and need no password. */
    private static final List<String> METHODS = List.of(
            "KV.Txn",
            "KV.Txn",
            "KV.Txn",
            "KV.Put",
            "KV.Put",
            "KV.DeleteRange",
            "KV.Compact",
            "Lease.LeaseGrant",
            "Lease.LeaseRevoke",
            "Auth.RoleAdd",
            "Auth.RoleDelete",
            "Auth.RoleGrantPermission",
            "Auth.RoleRevokePermission",
            "Auth.UserGrantRole",
            "Auth.AuthEnable");

    private final MachineMember member = new MachineMember();
    private final PortFixture fixture = new PortFixture(member, settings -> settings);
    private final GrpcClient client = fixture.grpc();

    @AfterEach
    void close() {
        client.close();
        fixture.close();
        member.close();
    }

    private static MethodDescriptor method(String name) {
        String[] parts = name.split("\\.", -1);
        return RpcProto.getDescriptor().findServiceByName(parts[0]).findMethodByName(parts[1]);
    }

    private Status send(MethodDescriptor method, ByteString message) throws InvalidProtocolBufferException {
        try {
            client.unary(
                    method.getService().getFullName() + "/" + method.getName(),
                    Empty.parseFrom(message),
                    Empty.getDefaultInstance());
            return Status.OK;
        } catch (StatusRuntimeException refused) {
            return refused.getStatus();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void acceptedRequestsApplyIdenticallyOnAllMembers(long seed) throws InvalidProtocolBufferException {
        ExtremeMessages messages = new ExtremeMessages(seed);
        int accepted = 0;
        for (int i = 0; i < REQUESTS; i++) {
            MethodDescriptor method = method(METHODS.get(messages.next(METHODS.size())));
            Status status = send(method, messages.next(method.getInputType()));
            accepted += status.isOk() ? 1 : 0;
            assertThat(status.getCode())
                    .as("seed %d request %d: %s gave %s", seed, i, method.getName(), status)
                    .isNotIn(Status.Code.INTERNAL, Status.Code.DEADLINE_EXCEEDED, Status.Code.UNAVAILABLE);
        }

        assertThat(accepted).isGreaterThan(REQUESTS / 10);
        Machine replica = member.replica();
        assertThat(replica.revision()).isEqualTo(member.machine.revision());
        assertThat(replica.hash()).isEqualTo(member.machine.hash());
    }
}
