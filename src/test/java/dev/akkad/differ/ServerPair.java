package dev.akkad.differ;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.akkad.it.cluster.Form;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.machine.wire.pb.authpb.Permission;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleGetRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleGetResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleListResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserGetRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserListResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.CompactionRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.HashKVRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.HashKVResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseLeasesResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseStatus;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseTimeToLiveRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseTimeToLiveResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.PutRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.PutResponse;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Future;

/** A process of akkad with 512 MiB of heap, and an etcd that is never restarted and must hold the same state. */
final class ServerPair implements AutoCloseable {
    /** No process lives long enough for the optimizing compiler to pay. */
    private static final String JAVA_OPTIONS = "-Xmx512m -XX:TieredStopAtLevel=1";

    private static final String CHEAP_PASSWORDS = "--bcrypt-cost=4";
    private static final Duration STOP_LIMIT = Duration.ofSeconds(60);

    // etcd holds its log in memory until it takes a snapshot.
    private final TestCluster etcdCluster =
            TestCluster.of(Program.ETCD, 1, CHEAP_PASSWORDS, "--snapshot-count=1000", Judge.NO_FSYNC);
    private final TestCluster akkadCluster =
            TestCluster.create(Program.AKKAD, 1, CHEAP_PASSWORDS).in(Form.PROCESS);
    private final Side etcd = new Side("etcd", ServerHandle.of(etcdCluster));
    private Side akkad;
    private int restarts;
    private long comparedRevision;

    ServerPair() {
        akkadCluster.member(0).environment("AKKAD_JAVA_OPTS", JAVA_OPTIONS);
        akkad = new Side("akkad", ServerHandle.of(akkadCluster.started()));
    }

    Side etcd() {
        return etcd;
    }

    Side akkad() {
        return akkad;
    }

    static Answer ask(Side side, RawCall call) {
        return side.await(side.send(call));
    }

    /** The message of an answer that must not be an error. */
    static Message given(Answer answer) {
        assertThat(answer).isInstanceOf(Answer.Given.class);
        return ((Answer.Given) answer).message();
    }

    /** Calls both, which must answer alike. */
    Answer both(RawCall call) {
        Future<Message> theirs = etcd.send(call);
        Answer ours = ask(akkad, call);
        compare(call, etcd.await(theirs), ours);
        return ours;
    }

    /** Calls both, which must succeed alike. */
    Message done(String path, Message.Builder request) {
        return given(both(RawCall.of(path, request)));
    }

    void compare(RawCall call, Answer theirs, Answer ours) {
        Message request = call.request().orElseThrow();
        boolean isOfRoot =
                request instanceof AuthRoleGetRequest get && get.getRole().equals("root");
        if (isOfRoot && Judge.present() == Judge.ETCD_3_5 && theirs instanceof Answer.Given) {
            given(ours); // 3.5 lists what root was granted, later versions that it may do everything
            return;
        }
        try {
            new Comparison(etcd, akkad, new State(), new Coverage())
                    .call(call.path(), request, normal(theirs), normal(ours));
        } catch (Difference e) {
            throw new AssertionError(e.getMessage() + "\n  asked: " + call, e);
        }
    }

    /** Without remaining seconds, and with permissions sorted: etcd lists those on one key as granted, some twice. */
    private static Answer normal(Answer answer) {
        if (answer instanceof Answer.Given given && given.message() instanceof AuthRoleGetResponse role) {
            Comparator<ByteString> bytes = ByteString.unsignedLexicographicalComparator();
            Map<Permission, Permission> latest = new TreeMap<>(
                    Comparator.comparing(Permission::getKey, bytes).thenComparing(Permission::getRangeEnd, bytes));
            role.getPermList().forEach(permission -> latest.put(permission, permission));
            return new Answer.Given(
                    role.toBuilder().clearPerm().addAllPerm(latest.values()).build());
        }
        return answer instanceof Answer.Given given && given.message() instanceof LeaseTimeToLiveResponse lease
                ? new Answer.Given(
                        lease.toBuilder().setTTL(Long.signum(lease.getTTL())).build())
                : answer;
    }

    /** Restarts akkad, with SIGTERM and SIGKILL in turn. */
    void restart() {
        requireNoErrorLogged();
        if (restarts++ % 2 == 0) {
            akkadCluster.member(0).terminate(STOP_LIMIT);
        } else {
            akkadCluster.member(0).kill();
        }
        akkadCluster.start(0);
        akkad = akkad.reconnected();
    }

    /** A failed actor is restarted, which the responses may not reveal. */
    private void requireNoErrorLogged() {
        assertThat(akkadCluster.member(0).log().lines().filter(line -> line.contains("\"level\":\"error\"")))
                .isEmpty();
    }

    /** Compacts the history that was compared last time, and compares the rest, leases, users, roles and alarms. */
    HashKVResponse compareState() {
        if (comparedRevision > 0) {
            done(
                    "KV/Compact",
                    CompactionRequest.newBuilder().setRevision(comparedRevision).setPhysical(true));
            etcd.commit();
        }
        Message put = done("KV/Put", PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("compared")));
        comparedRevision = ((PutResponse) put).getHeader().getRevision();
        for (LeaseStatus lease : ((LeaseLeasesResponse) list("Lease/LeaseLeases")).getLeasesList()) {
            done(
                    "Lease/LeaseTimeToLive",
                    LeaseTimeToLiveRequest.newBuilder().setID(lease.getID()).setKeys(true));
        }
        for (String user : ((AuthUserListResponse) list("Auth/UserList")).getUsersList()) {
            done("Auth/UserGet", AuthUserGetRequest.newBuilder().setName(user));
        }
        for (String role : ((AuthRoleListResponse) list("Auth/RoleList")).getRolesList()) {
            done("Auth/RoleGet", AuthRoleGetRequest.newBuilder().setRole(role));
        }
        list("Auth/AuthStatus");
        list("Maintenance/Alarm");
        requireNoErrorLogged();
        return (HashKVResponse)
                done("Maintenance/HashKV", HashKVRequest.newBuilder().setRevision(comparedRevision));
    }

    private Message list(String path) {
        return given(both(new RawCall(path, ByteString.EMPTY)));
    }

    @Override
    public void close() {
        try (etcd) {
            akkad.close();
        }
    }
}
