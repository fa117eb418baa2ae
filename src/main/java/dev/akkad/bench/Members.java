package dev.akkad.bench;

import com.google.protobuf.ByteString;
import dev.akkad.machine.wire.pb.etcdserverpb.CompactionRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.DeleteRangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.HashKVRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.HashKVResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberAddRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberRemoveRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.StatusRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.StatusResponse;
import dev.akkad.machine.wire.pb.tenantpb.TenantAmounts;
import dev.akkad.machine.wire.pb.tenantpb.TenantChange;
import dev.akkad.machine.wire.pb.tenantpb.TenantList;
import dev.akkad.machine.wire.pb.tenantpb.TenantListRequest;
import dev.akkad.tools.client.Connection;
import dev.akkad.tools.client.Loops;
import dev.akkad.tools.client.OneCall;
import dev.akkad.tools.client.Rpcs.ClusterCalls;
import dev.akkad.tools.client.Rpcs.KvCalls;
import dev.akkad.tools.client.Rpcs.MaintenanceCalls;
import dev.akkad.tools.client.Rpcs.TenantCalls;
import dev.akkad.tools.print.Prefixes;
import java.util.List;

/** Queries to single members, outside the measured window. */
public final class Members {
    private static final long TIMEOUT_SECONDS = 10;
    private static final long COMPACTION_SECONDS_MAX = 120;
    private static final long TENANT_BYTES = 1L << 30;
    private static final long TENANT_KEYS = 100_000;

    private Members() {}

    /** The endpoint of the member that leads. */
    public static Target leader(List<Target> endpoints) throws BenchException, InterruptedException {
        try (Loops loops = new Loops(1)) {
            for (Target endpoint : endpoints) {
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
    public static long revision(Target endpoint) throws BenchException, InterruptedException {
        return status(endpoint).getHeader().getRevision();
    }

    public static StatusResponse status(Target endpoint) throws BenchException, InterruptedException {
        try (Loops loops = new Loops(1)) {
            return status(loops, endpoint);
        }
    }

    /** Whether the member answers, and has applied the entry at {@code index}. */
    public static boolean hasApplied(Loops loops, Target endpoint, long index) throws InterruptedException {
        try {
            return status(loops, endpoint).getRaftAppliedIndex() >= index;
        } catch (BenchException e) {
            return false;
        }
    }

    /** Whether the member answers, and knows a leader. */
    public static boolean hasLeader(Loops loops, Target endpoint) throws InterruptedException {
        try {
            return status(loops, endpoint).getLeader() != 0;
        } catch (BenchException e) {
            return false;
        }
    }

    /** Whether the member answers, and has reached the revision. */
    public static boolean hasRevision(Loops loops, Target endpoint, long revision) throws InterruptedException {
        try {
            return status(loops, endpoint).getHeader().getRevision() >= revision;
        } catch (BenchException e) {
            return false;
        }
    }

    /** Returns the new member's id. */
    public static long addLearner(Target endpoint, String peerUrl) throws BenchException, InterruptedException {
        try (Loops loops = new Loops(1)) {
            MemberAddRequest request = MemberAddRequest.newBuilder()
                    .addPeerURLs(peerUrl)
                    .setIsLearner(true)
                    .build();
            return Futures.await(
                            OneCall.make(connect(loops, endpoint), ClusterCalls.ADD, request),
                            TIMEOUT_SECONDS,
                            "add a learner")
                    .getMember()
                    .getID();
        }
    }

    public static void remove(Target endpoint, long id) throws BenchException, InterruptedException {
        try (Loops loops = new Loops(1)) {
            MemberRemoveRequest request =
                    MemberRemoveRequest.newBuilder().setID(id).build();
            Futures.await(
                    OneCall.make(connect(loops, endpoint), ClusterCalls.REMOVE, request),
                    TIMEOUT_SECONDS,
                    "remove a member");
        }
    }

    /** Drops all history, and waits until the member has removed it. */
    public static void compact(Target endpoint) throws BenchException, InterruptedException {
        compact(endpoint, revision(endpoint), COMPACTION_SECONDS_MAX);
    }

    /** Drops the history before a revision, and waits until the member has removed it. */
    public static void compact(Target endpoint, long revision, long secondsMax)
            throws BenchException, InterruptedException {
        try (Loops loops = new Loops(1)) {
            CompactionRequest request = CompactionRequest.newBuilder()
                    .setRevision(revision)
                    .setPhysical(true)
                    .build();
            Futures.await(
                    OneCall.make(connect(loops, endpoint), KvCalls.COMPACT, request),
                    secondsMax,
                    "compact " + endpoint);
        }
    }

    /** Deletes every key, in one revision. Returns how many there were. */
    public static long deleteAll(Target endpoint, long secondsMax) throws BenchException, InterruptedException {
        try (Loops loops = new Loops(1)) {
            DeleteRangeRequest request = DeleteRangeRequest.newBuilder()
                    .setKey(Prefixes.ALL)
                    .setRangeEnd(Prefixes.ALL)
                    .build();
            return Futures.await(
                            OneCall.make(connect(loops, endpoint), KvCalls.DELETE, request),
                            secondsMax,
                            "delete the keys of " + endpoint)
                    .getDeleted();
        }
    }

    /** Adds a tenant for each prefix, with limits that no load reaches. */
    public static void addTenants(Target endpoint, List<String> prefixes) throws BenchException, InterruptedException {
        TenantChange.Builder change = TenantChange.newBuilder()
                .setForce(true)
                .setLimits(TenantAmounts.newBuilder()
                        .setBytes(TENANT_BYTES)
                        .setKeys(TENANT_KEYS)
                        .setLeases(Long.MAX_VALUE));
        try (Loops loops = new Loops(1)) {
            Connection connection = connect(loops, endpoint);
            for (int i = 0; i < prefixes.size(); i++) {
                change.setName("tenant-" + i).setPrefix(ByteString.copyFromUtf8(prefixes.get(i)));
                Futures.await(
                        OneCall.make(connection, TenantCalls.CHANGE, change.build()), TIMEOUT_SECONDS, "add a tenant");
            }
        }
    }

    public static TenantList tenants(Target endpoint) throws BenchException, InterruptedException {
        try (Loops loops = new Loops(1)) {
            return Futures.await(
                    OneCall.make(connect(loops, endpoint), TenantCalls.LIST, TenantListRequest.getDefaultInstance()),
                    TIMEOUT_SECONDS,
                    "list the tenants");
        }
    }

    /** The hash of the keys, the revision and the compact revision, as {@code akkadutl hashkv} prints them. */
    public static String hash(Target endpoint, long secondsMax) throws BenchException, InterruptedException {
        try (Loops loops = new Loops(1)) {
            HashKVResponse hash = Futures.await(
                    OneCall.make(
                            connect(loops, endpoint), MaintenanceCalls.HASH_KV, HashKVRequest.getDefaultInstance()),
                    secondsMax,
                    "ask " + endpoint + " for its hash");
            return Integer.toUnsignedString(hash.getHash()) + ", "
                    + hash.getHeader().getRevision() + ", " + hash.getCompactRevision();
        }
    }

    private static StatusResponse status(Loops loops, Target endpoint) throws BenchException, InterruptedException {
        Connection connection = connect(loops, endpoint);
        try {
            return Futures.await(
                    OneCall.make(connection, MaintenanceCalls.STATUS, StatusRequest.getDefaultInstance()),
                    TIMEOUT_SECONDS,
                    "ask " + endpoint + " for its status");
        } finally {
            connection.close();
        }
    }

    private static Connection connect(Loops loops, Target endpoint) throws BenchException, InterruptedException {
        return Futures.await(endpoint.connect(loops, loops.next()), TIMEOUT_SECONDS, "connect to " + endpoint);
    }

    /** Whether the endpoint answers a linearizable read within {@code secondsMax}. */
    public static boolean serves(Loops loops, Target endpoint, long secondsMax) throws InterruptedException {
        try {
            Connection connection =
                    Futures.await(endpoint.connect(loops, loops.next()), secondsMax, "connect to " + endpoint);
            try {
                RangeRequest range = RangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("ready?"))
                        .build();
                Futures.await(OneCall.make(connection, KvCalls.RANGE, range), secondsMax, "read from " + endpoint);
                return true;
            } finally {
                connection.close();
            }
        } catch (BenchException e) {
            return false;
        }
    }
}
