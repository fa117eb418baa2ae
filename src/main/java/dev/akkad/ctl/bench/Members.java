package dev.akkad.ctl.bench;

import com.google.protobuf.ByteString;
import dev.akkad.ctl.client.Connection;
import dev.akkad.ctl.client.Endpoint;
import dev.akkad.ctl.client.Loops;
import dev.akkad.ctl.client.OneCall;
import dev.akkad.ctl.client.Rpcs.KvCalls;
import dev.akkad.ctl.client.Rpcs.MaintenanceCalls;
import dev.akkad.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.wire.pb.etcdserverpb.StatusRequest;
import dev.akkad.wire.pb.etcdserverpb.StatusResponse;
import java.util.List;

/** Queries to single members, outside the measured window. */
public final class Members {
    private static final long TIMEOUT_SECONDS = 10;

    private Members() {}

    /** The endpoint of the member that leads. */
    public static Endpoint leader(List<Endpoint> endpoints) throws BenchException, InterruptedException {
        try (Loops loops = new Loops(1)) {
            for (Endpoint endpoint : endpoints) {
                StatusResponse status = status(loops, endpoint);
                if (status.getLeader() != 0
                        && status.getLeader() == status.getHeader().getMemberId()) {
                    return endpoint;
                }
            }
        }
        throw new BenchException("none of " + endpoints + " leads");
    }

    /** The member's revision. */
    public static long revision(Endpoint endpoint) throws BenchException, InterruptedException {
        try (Loops loops = new Loops(1)) {
            return status(loops, endpoint).getHeader().getRevision();
        }
    }

    private static StatusResponse status(Loops loops, Endpoint endpoint) throws BenchException, InterruptedException {
        Connection connection = connect(loops, endpoint);
        try {
            return Patience.await(
                    OneCall.make(connection, MaintenanceCalls.STATUS, StatusRequest.getDefaultInstance()),
                    TIMEOUT_SECONDS,
                    "ask " + endpoint + " for its status");
        } finally {
            connection.close();
        }
    }

    private static Connection connect(Loops loops, Endpoint endpoint) throws BenchException, InterruptedException {
        return Patience.await(loops.connect(endpoint, loops.next()), TIMEOUT_SECONDS, "connect to " + endpoint);
    }

    /** Whether the endpoint answers a linearizable read within {@code secondsMax}. */
    public static boolean serves(Loops loops, Endpoint endpoint, long secondsMax) throws InterruptedException {
        try {
            Connection connection =
                    Patience.await(loops.connect(endpoint, loops.next()), secondsMax, "connect to " + endpoint);
            try {
                RangeRequest range = RangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("ready?"))
                        .build();
                Patience.await(OneCall.make(connection, KvCalls.RANGE, range), secondsMax, "read from " + endpoint);
                return true;
            } finally {
                connection.close();
            }
        } catch (BenchException e) {
            return false;
        }
    }
}
