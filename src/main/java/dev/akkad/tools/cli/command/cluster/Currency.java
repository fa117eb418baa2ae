package dev.akkad.tools.cli.command.cluster;

import com.google.protobuf.ByteString;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.StatusRequest;
import dev.akkad.machine.wire.pb.standbypb.StandbyMode;
import dev.akkad.tools.client.Client;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.KvCalls;
import dev.akkad.tools.client.Rpcs.MaintenanceCalls;
import dev.akkad.tools.client.Rpcs.StandbyCalls;
import java.io.IOException;
import java.time.Duration;

/**
 * Makes a member prove that it has every write that its cluster has acknowledged. Only a linearizable read does: a
 * member that is cut off or far behind may still name a leader.
 */
final class Currency {
    private static final RangeRequest PROBE = RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("health"))
            .setCountOnly(true)
            .build();

    private Currency() {}

    /**
     * @param member has one endpoint
     * @return the mode of its cluster
     * @throws RpcException a transient one if the member gives no proof in time
     */
    static StandbyMode confirm(Client member, Deadline deadline) throws RpcException, InterruptedException {
        try {
            // It is the one linearizable read that akkad's learners and standbys answer too.
            return member.call(StandbyCalls.STATUS, StatusRequest.getDefaultInstance(), deadline)
                    .getMode();
        } catch (RpcException e) {
            if (e.code() != GrpcCode.UNIMPLEMENTED) {
                throw e;
            }
            confirmEtcd(member, deadline);
            return StandbyMode.SERVING;
        }
    }

    private static void confirmEtcd(Client member, Deadline deadline) throws RpcException, InterruptedException {
        try {
            if (member.call(MaintenanceCalls.STATUS, StatusRequest.getDefaultInstance(), deadline)
                    .getIsLearner()) {
                confirmLearner(member, deadline);
            } else {
                member.call(KvCalls.RANGE, PROBE, deadline);
            }
        } catch (IOException e) {
            throw RpcException.timedOut("");
        }
    }

    /** etcd's learner refuses linearizable reads to clients, but makes one for its own health check. */
    private static void confirmLearner(Client member, Deadline deadline) throws IOException {
        member
                .settings()
                .get(
                        member.settings().addresses().get(0),
                        "/health?serializable=false&exclude=NOSPACE&exclude=CORRUPT",
                        Duration.ofMillis(deadline.atMost(Integer.MAX_VALUE)))
                .orFail()
                .stream()
                .close();
    }
}
