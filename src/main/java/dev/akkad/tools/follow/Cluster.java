package dev.akkad.tools.follow;

import com.google.protobuf.MessageLite;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.lineage.Position;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleListRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthStatusRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthStatusResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.Member;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberListRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.ResponseHeader;
import dev.akkad.machine.wire.pb.etcdserverpb.StatusRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.StatusResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnResponse;
import dev.akkad.machine.wire.pb.health.HealthCheckRequest;
import dev.akkad.machine.wire.pb.standbypb.StandbyChange;
import dev.akkad.machine.wire.pb.standbypb.StandbyStatus;
import dev.akkad.tools.client.Address;
import dev.akkad.tools.client.Client;
import dev.akkad.tools.client.ClientSettings;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.Rpc;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.AuthCalls;
import dev.akkad.tools.client.Rpcs.ClusterCalls;
import dev.akkad.tools.client.Rpcs.HealthCalls;
import dev.akkad.tools.client.Rpcs.KvCalls;
import dev.akkad.tools.client.Rpcs.MaintenanceCalls;
import dev.akkad.tools.client.Rpcs.StandbyCalls;
import dev.akkad.tools.daemon.Source;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.print.Prefixes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/** The source or the target, through any of its endpoints. Each thread needs its own {@link #copy}. */
final class Cluster implements AutoCloseable {
    /** Above the time in which a member gives a proposal up, so that a transition seldom has an unknown outcome. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);

    private static final RangeRequest PROBE =
            RangeRequest.newBuilder().setKey(Prefixes.ALL).setCountOnly(true).build();

    private final Client client;
    private final long id;
    private final boolean hasStandbyState;
    private final AtomicReference<Deadline> limit;

    private Cluster(Client client, long id, boolean hasStandbyState, AtomicReference<Deadline> limit) {
        this.client = client;
        this.id = id;
        this.hasStandbyState = hasStandbyState;
        this.limit = limit;
    }

    private Cluster(Client client, long id, boolean hasStandbyState) {
        this(client, id, hasStandbyState, new AtomicReference<>(Deadline.NEVER));
    }

    /** @param client whose settings name the cluster: "source" or "target" */
    static Cluster connect(Client client, Deadline deadline) throws RpcException, InterruptedException {
        try {
            return new Cluster(
                    client, status(client, true, deadline).getHeader().getClusterId(), true);
        } catch (RpcException e) {
            if (e.code() != GrpcCode.UNIMPLEMENTED) {
                throw e;
            }
            client.callIdempotent(
                    AuthCalls.ROLE_LIST, AuthRoleListRequest.getDefaultInstance(), deadline); // needs root
            return new Cluster(
                    client, status(client, false, deadline).getHeader().getClusterId(), false);
        }
    }

    private static StandbyStatus status(Client client, boolean hasStandbyState, Deadline deadline)
            throws RpcException, InterruptedException {
        return hasStandbyState
                ? client.callIdempotent(StandbyCalls.STATUS, StatusRequest.getDefaultInstance(), deadline)
                : StandbyStatus.newBuilder()
                        .setHeader(client.callIdempotent(KvCalls.RANGE, PROBE, deadline)
                                .getHeader())
                        .build();
    }

    Cluster copy() {
        return new Cluster(client.copy(), id, hasStandbyState);
    }

    /** The same cluster through one endpoint, with this one's login and limit. */
    Cluster at(Address address) {
        return new Cluster(client.loggedInAt(List.of(address)).dialingOnce(), id, hasStandbyState, limit);
    }

    Cluster at(List<Address> addresses) {
        return new Cluster(client.at(addresses), id, hasStandbyState);
    }

    /** "source" or "target". */
    String role() {
        return settings().cluster();
    }

    /** That of the last call; empty without a login. */
    String token() {
        return client.token();
    }

    ClientSettings settings() {
        return client.settings();
    }

    /** No later call, except a transition, waits beyond this. */
    void limitTo(Deadline deadline) {
        limit.set(deadline);
    }

    /** For requests that can be repeated. */
    <A extends MessageLite> A call(Rpc<A> rpc, MessageLite.Builder request) throws RpcException, InterruptedException {
        return client.callIdempotent(rpc, request.build(), limit().within(TIMEOUT));
    }

    /** Never repeats a write. */
    <A extends MessageLite> A callOnce(Rpc<A> rpc, MessageLite.Builder request)
            throws RpcException, InterruptedException {
        return client.call(rpc, request.build(), limit().within(TIMEOUT));
    }

    /** Has all transactions in flight at once. Returns their responses in order, without those that read the future. */
    List<TxnResponse> pipeline(List<TxnRequest> requests) throws RpcException, InterruptedException {
        Deadline deadline = limit().within(TIMEOUT);
        SortedMap<Integer, TxnResponse> responses = new ConcurrentSkipListMap<>();
        BlockingQueue<Optional<RpcException>> ends = new LinkedBlockingQueue<>();
        for (int i = 0; i < requests.size(); i++) {
            int index = i;
            client.open(
                    KvCalls.TXN,
                    requests.get(i),
                    true,
                    List.of(),
                    Runnable::run,
                    response -> responses.put(index, response),
                    failure -> ends.add(Optional.ofNullable(failure)),
                    deadline);
        }
        RpcException failure = null;
        for (int i = 0; i < requests.size(); i++) {
            Optional<RpcException> end = ends.poll(deadline.atMost(Long.MAX_VALUE), TimeUnit.MILLISECONDS);
            if (end == null) {
                throw RpcException.timedOut("");
            }
            failure = end.filter(e -> !e.text().equals(EtcdError.FUTURE_REVISION.text()))
                    .orElse(failure);
        }
        if (failure != null) {
            throw failure;
        }
        return List.copyOf(responses.values());
    }

    long id() {
        return id;
    }

    /** False for etcd, and for releases of akkad that predate standbys. */
    boolean hasStandbyState() {
        return hasStandbyState;
    }

    /** Without a standby state the mode is always SERVING. */
    StandbyStatus status() throws RpcException, Failure, InterruptedException {
        StandbyStatus status = status(client, hasStandbyState, limit().within(TIMEOUT));
        requireOwn(status.getHeader());
        return status;
    }

    private void requireOwn(ResponseHeader header) throws Failure {
        if (header.getClusterId() != id) {
            throw Failure.error("the %s is cluster %x, but one of its endpoints answers for %x"
                    .formatted(role(), id, header.getClusterId()));
        }
    }

    /** etcd is not asked, because its metrics would count an error. */
    Lineage lineage() throws RpcException, Failure, InterruptedException {
        return hasStandbyState ? currentMember().lineage() : Lineage.UNKNOWN;
    }

    long revision() throws RpcException, Failure, InterruptedException {
        return status().getHeader().getRevision();
    }

    /** One member, which has applied all that was acknowledged before this call. */
    Source currentMember() throws RpcException, Failure, InterruptedException {
        status(); // fails over, and logs in again
        Deadline deadline = limit().within(TIMEOUT);
        Client pinned = client.pinned(deadline);
        requireOwn(
                hasStandbyState
                        ? pinned.call(StandbyCalls.STATUS, StatusRequest.getDefaultInstance(), deadline)
                                .getHeader()
                        : pinned.call(KvCalls.RANGE, PROBE, deadline).getHeader());
        return new Source(pinned, Duration.ofMillis(limit().atMost(TIMEOUT.toMillis())));
    }

    /** No limit applies, so that the outcome is seldom unknown. */
    StandbyStatus change(StandbyChange.Builder change) throws RpcException, InterruptedException {
        return client.callIdempotent(
                StandbyCalls.CHANGE, change.setClusterId(id).build(), Deadline.after(TIMEOUT));
    }

    AuthStatusResponse auth() throws RpcException, InterruptedException {
        return call(AuthCalls.STATUS, AuthStatusRequest.newBuilder()).toBuilder()
                .clearHeader()
                .build();
    }

    /** Whether the credentials may go to an address that a server has named. */
    boolean hasSameSecurity(Address address) {
        return settings().usesTls(address)
                == settings().usesTls(settings().addresses().get(0));
    }

    /** Who answers at an address, even without a majority; empty if nobody does. */
    Optional<StatusResponse> identify(Address address) throws InterruptedException {
        try (Cluster there = at(address)) {
            Deadline deadline = Deadline.after(PROBE_TIMEOUT);
            return Optional.of(
                    there.client.call(MaintenanceCalls.STATUS, StatusRequest.getDefaultInstance(), deadline));
        } catch (RpcException e) {
            return Optional.empty();
        }
    }

    /** Refuses endpoints of several clusters. Returns those that do not answer. */
    List<Address> requireOneCluster() throws Failure, InterruptedException {
        List<Address> silent = new ArrayList<>();
        for (Address address : settings().addresses()) {
            Optional<StatusResponse> status = identify(address);
            if (status.isEmpty()) {
                silent.add(address);
            } else if (status.get().getHeader().getClusterId() != id) {
                throw Failure.error("the %s's endpoints belong to several clusters: %s answers for %x, another for %x"
                                .formatted(
                                        role(),
                                        address.text(),
                                        status.get().getHeader().getClusterId(),
                                        id))
                        .withHint(
                                "akkadctl: members form one cluster only if all were given the same --initial-cluster");
            }
        }
        requireOneHistory(silent);
        return silent;
    }

    private void requireOneHistory(List<Address> silent) throws Failure, InterruptedException {
        Map<Address, Position> seen = new LinkedHashMap<>();
        for (Address address : settings().addresses()) {
            Position found =
                    Position.of(hasStandbyState && !silent.contains(address) ? lineageAt(address) : Lineage.UNKNOWN);
            for (Map.Entry<Address, Position> other : seen.entrySet()) {
                if (found.isOfOtherHistoryThan(other.getValue())) {
                    throw Failure.error("the %s's endpoints belong to several histories: %s has %x, and %s has %x"
                                    .formatted(
                                            role(),
                                            other.getKey().text(),
                                            other.getValue().lineage().id(),
                                            address.text(),
                                            found.lineage().id()))
                            .withHint("akkadctl: akkadctl status at each of them says where its data came from");
                }
            }
            seen.put(address, found);
        }
    }

    private Lineage lineageAt(Address address) throws InterruptedException {
        try (Cluster there = at(address)) {
            return Source.lineage(there.client, Deadline.after(PROBE_TIMEOUT));
        } catch (RpcException e) {
            return Lineage.UNKNOWN;
        }
    }

    /** Whether any endpoint takes a connection. */
    boolean isListening() throws InterruptedException {
        try {
            client.pinned(Deadline.after(PROBE_TIMEOUT));
            return true;
        } catch (RpcException e) {
            return e.tried().isEmpty();
        }
    }

    /** The others serve nobody before they have caught up with the log. */
    List<Member> startedMembers() throws RpcException, InterruptedException {
        return members().stream()
                .filter(member -> member.getClientURLsCount() > 0)
                .toList();
    }

    /** Each call is announced by one that nobody else makes, so that the metrics tell it from a client's discovery. */
    private List<Member> members() throws RpcException, InterruptedException {
        try {
            call(HealthCalls.CHECK, HealthCheckRequest.newBuilder().setService("akkadctl"));
        } catch (RpcException e) {
            if (e.isTransient()) {
                throw e;
            }
        }
        return call(ClusterCalls.LIST, MemberListRequest.newBuilder().setLinearizable(true))
                .getMembersList();
    }

    @Override
    public void close() {
        client.close();
    }

    private Deadline limit() {
        return Objects.requireNonNull(limit.get());
    }
}
