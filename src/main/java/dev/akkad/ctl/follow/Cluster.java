package dev.akkad.ctl.follow;

import com.google.protobuf.MessageLite;
import dev.akkad.ctl.cli.Failure;
import dev.akkad.ctl.client.Address;
import dev.akkad.ctl.client.Client;
import dev.akkad.ctl.client.ClientSettings;
import dev.akkad.ctl.client.Deadline;
import dev.akkad.ctl.client.GrpcStatus;
import dev.akkad.ctl.client.Rpc;
import dev.akkad.ctl.client.RpcException;
import dev.akkad.ctl.client.Rpcs.AuthCalls;
import dev.akkad.ctl.client.Rpcs.ClusterCalls;
import dev.akkad.ctl.client.Rpcs.KvCalls;
import dev.akkad.ctl.client.Rpcs.MaintenanceCalls;
import dev.akkad.ctl.client.Rpcs.StandbyCalls;
import dev.akkad.ctl.daemon.Source;
import dev.akkad.ctl.print.Prefixes;
import dev.akkad.machine.EtcdError;
import dev.akkad.wire.pb.etcdserverpb.AlarmMember;
import dev.akkad.wire.pb.etcdserverpb.AlarmRequest;
import dev.akkad.wire.pb.etcdserverpb.AuthRoleListRequest;
import dev.akkad.wire.pb.etcdserverpb.Member;
import dev.akkad.wire.pb.etcdserverpb.MemberListRequest;
import dev.akkad.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.wire.pb.etcdserverpb.ResponseHeader;
import dev.akkad.wire.pb.etcdserverpb.StatusRequest;
import dev.akkad.wire.pb.etcdserverpb.TxnRequest;
import dev.akkad.wire.pb.etcdserverpb.TxnResponse;
import dev.akkad.wire.pb.standbypb.StandbyChange;
import dev.akkad.wire.pb.standbypb.StandbyMode;
import dev.akkad.wire.pb.standbypb.StandbyStatus;
import dev.akkad.wire.pb.standbypb.Transition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** The source or the target, through any of its endpoints. Each thread needs its own {@link #copy}. */
final class Cluster implements Party, AutoCloseable {
    /** Above the time in which a member gives a proposal up, so that a transition seldom has an unknown outcome. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);

    private static final RangeRequest PROBE =
            RangeRequest.newBuilder().setKey(Prefixes.ALL).setCountOnly(true).build();

    private final String role;
    private final Client client;
    private final long id;
    private final boolean hasStandbyState;
    private final List<Cluster> members = new ArrayList<>();
    private volatile Deadline limit = Deadline.NEVER;

    private Cluster(String role, Client client, long id, boolean hasStandbyState) {
        this.role = role;
        this.client = client;
        this.id = id;
        this.hasStandbyState = hasStandbyState;
    }

    /** @param role "source" or "target" */
    static Cluster connect(String role, Client client, Deadline deadline) throws RpcException, InterruptedException {
        try {
            return new Cluster(
                    role, client, status(client, true, deadline).getHeader().getClusterId(), true);
        } catch (RpcException e) {
            if (e.code() != GrpcStatus.UNIMPLEMENTED) {
                throw e;
            }
            client.callIdempotent(
                    AuthCalls.ROLE_LIST, AuthRoleListRequest.getDefaultInstance(), deadline); // needs root
            return new Cluster(
                    role, client, status(client, false, deadline).getHeader().getClusterId(), false);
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
        return new Cluster(role, client.copy(), id, hasStandbyState);
    }

    /** The same cluster through one endpoint. */
    private Cluster at(Address address) {
        return new Cluster(role, client.at(List.of(address)), id, hasStandbyState);
    }

    ClientSettings settings() {
        return client.settings();
    }

    /** No later call, except a transition, waits beyond this. */
    void limitTo(Deadline deadline) {
        limit = deadline;
        members.forEach(member -> member.limitTo(deadline));
    }

    /** For requests that can be repeated. */
    <A extends MessageLite> A call(Rpc<A> rpc, MessageLite.Builder request) throws RpcException, InterruptedException {
        return client.callIdempotent(rpc, request.build(), limit.within(TIMEOUT));
    }

    /** Never repeats a write. */
    <A extends MessageLite> A callOnce(Rpc<A> rpc, MessageLite.Builder request)
            throws RpcException, InterruptedException {
        return client.call(rpc, request.build(), limit.within(TIMEOUT));
    }

    /** Has all transactions in flight at once. Returns their responses in order, without those that read the future. */
    List<TxnResponse> pipeline(List<TxnRequest> requests) throws RpcException, InterruptedException {
        Deadline deadline = limit.within(TIMEOUT);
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

    @Override
    public long id() {
        return id;
    }

    @Override
    public boolean hasStandbyState() {
        return hasStandbyState;
    }

    @Override
    public StandbyStatus status() throws RpcException, Failure, InterruptedException {
        StandbyStatus status = status(client, hasStandbyState, limit.within(TIMEOUT));
        requireOwn(status.getHeader());
        return status;
    }

    private void requireOwn(ResponseHeader header) throws Failure {
        if (header.getClusterId() != id) {
            throw new Failure(
                    Failure.ERROR,
                    "the %s is cluster %x, but one of its endpoints answers for %x"
                            .formatted(role, id, header.getClusterId()));
        }
    }

    long revision() throws RpcException, Failure, InterruptedException {
        return status().getHeader().getRevision();
    }

    /** One member, which has applied all that was acknowledged before this call. */
    Source currentMember() throws RpcException, Failure, InterruptedException {
        status(); // fails over, and logs in again
        Deadline deadline = limit.within(TIMEOUT);
        Client pinned = client.pinned(deadline);
        requireOwn(
                hasStandbyState
                        ? pinned.call(StandbyCalls.STATUS, StatusRequest.getDefaultInstance(), deadline)
                                .getHeader()
                        : pinned.call(KvCalls.RANGE, PROBE, deadline).getHeader());
        return new Source(pinned, Duration.ofMillis(limit.atMost(TIMEOUT.toMillis())));
    }

    @Override
    public StandbyStatus transition(StandbyStatus from, StandbyMode to, long stateId, long peer)
            throws RpcException, InterruptedException {
        StandbyChange change = StandbyChange.newBuilder()
                .setClusterId(id)
                .setStateId(from.getStateId())
                .setTransition(Transition.newBuilder()
                        .setMode(to)
                        .setNextStateId(stateId)
                        .setPeer(peer))
                .build();
        return client.callIdempotent(StandbyCalls.CHANGE, change, Deadline.after(TIMEOUT));
    }

    /**
     * Connects to every member that has started, at the given endpoints or else at the advertised URLs.
     *
     * @return the voters
     */
    List<Cluster> connectToMembers() throws RpcException, Failure, InterruptedException {
        Map<Long, Member> missing = new LinkedHashMap<>();
        startedMembers().forEach(member -> missing.put(member.getID(), member));
        Set<Address> addresses = addresses(missing.values());
        List<Cluster> voters = new ArrayList<>();
        for (Iterator<Address> left = addresses.iterator(); left.hasNext() && !missing.isEmpty(); ) {
            Cluster candidate = at(left.next());
            Optional<Member> found = candidate
                    .identify()
                    .filter(header -> header.getClusterId() == id)
                    .map(header -> missing.remove(header.getMemberId()));
            found.ifPresentOrElse(member -> members.add(candidate), candidate::close);
            found.filter(member -> !member.getIsLearner()).ifPresent(member -> voters.add(candidate));
        }
        if (!missing.isEmpty()) {
            String name = missing.values().iterator().next().getName();
            throw new Failure(Failure.ERROR, "member " + name + " of the " + role + " does not answer")
                    .withHint("akkadctl: a cut-over needs every member; start it, list its client URL, or remove it");
        }
        return voters;
    }

    /** The given endpoints, then the advertised ones. */
    private Set<Address> addresses(Collection<Member> all) {
        Set<Address> addresses = new LinkedHashSet<>(settings().addresses());
        all.stream()
                .flatMap(member -> member.getClientURLsList().stream().map(Address::parse))
                .filter(this::hasSameSecurity)
                .forEach(addresses::add);
        return addresses;
    }

    /** A copy that also fails over to the members that the endpoints omit. */
    Cluster withAllMembers() throws RpcException, InterruptedException {
        List<Address> own = new ArrayList<>();
        for (Address address : addresses(startedMembers())) {
            if (settings().addresses().contains(address) || answersAt(address)) {
                own.add(address);
            }
        }
        return new Cluster(role, client.at(own), id, hasStandbyState);
    }

    boolean answersAt(Address address) throws InterruptedException {
        try (Cluster there = at(address)) {
            return there.identify()
                    .filter(header -> header.getClusterId() == id)
                    .isPresent();
        }
    }

    /** Whether the credentials may go to an address that a server has named. */
    boolean hasSameSecurity(Address address) {
        return settings().usesTls(address)
                == settings().usesTls(settings().addresses().get(0));
    }

    /** Who answers, even without a majority; empty if nobody does. */
    private Optional<ResponseHeader> identify() throws InterruptedException {
        try {
            Deadline deadline = Deadline.after(PROBE_TIMEOUT);
            return Optional.of(client.call(MaintenanceCalls.STATUS, StatusRequest.getDefaultInstance(), deadline)
                    .getHeader());
        } catch (RpcException e) {
            return Optional.empty();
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
    private List<Member> startedMembers() throws RpcException, InterruptedException {
        return call(ClusterCalls.LIST, MemberListRequest.newBuilder().setLinearizable(true)).getMembersList().stream()
                .filter(member -> member.getClientURLsCount() > 0)
                .toList();
    }

    /** Those of {@link #connectToMembers}. */
    List<Cluster> members() {
        return List.copyOf(members);
    }

    @Override
    public void awaitMembers() throws RpcException, Failure, InterruptedException {
        Set<Long> confirmed = new HashSet<>();
        for (Cluster member : members) {
            confirmed.add(member.status().getHeader().getMemberId());
        }
        if (!startedMembers().stream().map(Member::getID).allMatch(confirmed::contains)) {
            throw new Failure(Failure.ERROR, "a member has joined the " + role + " during the cut-over");
        }
    }

    @Override
    public List<AlarmMember> alarms() throws RpcException, InterruptedException {
        return call(MaintenanceCalls.ALARM, AlarmRequest.newBuilder()).getAlarmsList();
    }

    @Override
    public void setAlarm(AlarmMember alarm, boolean isActive) throws RpcException, InterruptedException {
        call(
                MaintenanceCalls.ALARM,
                AlarmRequest.newBuilder()
                        .setAction(isActive ? AlarmRequest.AlarmAction.ACTIVATE : AlarmRequest.AlarmAction.DEACTIVATE)
                        .setAlarm(alarm.getAlarm())
                        .setMemberID(alarm.getMemberID()));
    }

    @Override
    public void close() {
        members.forEach(Cluster::close);
        client.close();
    }
}
