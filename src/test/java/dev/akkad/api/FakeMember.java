package dev.akkad.api;

import dev.akkad.base.Bytes;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.base.heap.HeapPool;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Privilege;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.request.StandbyState;
import dev.akkad.member.client.Diagnosis;
import dev.akkad.member.client.Member;
import dev.akkad.member.client.MemberStatus;
import dev.akkad.member.client.Reply;
import dev.akkad.member.client.SnapshotStream;
import dev.akkad.member.client.SnapshotStreamListener;
import dev.akkad.member.client.Startup;
import dev.akkad.member.client.WatchListener;
import dev.akkad.member.client.WatchStream;
import dev.akkad.member.client.auth.Credentials;
import dev.akkad.member.health.meter.MemberMeters;
import dev.akkad.member.health.verdict.PairStatus;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A member that answers what the test tells it to, on a thread of its own as the real one does. */
public final class FakeMember implements Member, AutoCloseable {
    public static final long CLUSTER_ID = 0xc1c1_c1c1_c1c1_c1c1L;
    public static final long MEMBER_ID = 0x8e9e_05c5_2164_694dL;
    static final long TERM = 3;
    public static final long REVISION = 42;
    public static final MemberStatus LEADING = new MemberStatus(
            CLUSTER_ID,
            MEMBER_ID,
            MEMBER_ID,
            false,
            new MemberStatus.Raft(TERM + 1, TERM, 11, 10, 1, 2, 0, false),
            new MemberStatus.Store(REVISION, -1, 20_480, 16_384, 2_147_483_648L, 20_480),
            new MemberStatus.Version("3.7.0", null),
            List.of(),
            StandbyState.Mode.SERVING,
            MemberStatus.Replica.NO);

    public final Queue<Request> submitted = new ConcurrentLinkedQueue<>();
    public final BlockingQueue<FakeWatch> watches = new LinkedBlockingQueue<>();
    public final BlockingQueue<FakeExport> exports = new LinkedBlockingQueue<>();
    public volatile MemberStatus status = LEADING;
    public volatile Function<Request, Outcome> machine = request -> refused(EtcdError.UNKNOWN_METHOD);
    volatile Function<Long, Outcome> lessor = id -> done(new Response.LeaseKeepAlive(REVISION, id, id == 404 ? 0 : 60));

    public final Queue<MemberChange> memberChanges = new ConcurrentLinkedQueue<>();
    public volatile Function<MemberChange.Kind, Outcome> membership = kind -> refused(EtcdError.UNHEALTHY);

    /** Called first, on the call's event loop; returns true if it has handled the request. */
    public volatile BiPredicate<Request, Reply<Outcome>> first = (request, reply) -> false;

    public final AtomicInteger keepAlives = new AtomicInteger();
    public final Queue<Credentials> callers = new ConcurrentLinkedQueue<>();
    public volatile Optional<PairStatus> pair = Optional.empty();
    public volatile boolean rejoining;
    public volatile boolean authEnabled;
    public volatile boolean permitsWatches = true;

    /** While set, callers get this member instead. */
    public volatile @Nullable Member forCallers;

    /** While set, requests are kept instead of answered. */
    public volatile boolean silent;

    /** The same for keep-alives. */
    public volatile boolean keepsRenewals;

    private final MemberMeters meters = new MemberMeters();
    private final HeapPool heap;
    private final ExecutorService thread = Executors.newSingleThreadExecutor();

    public FakeMember() {
        this(HeapPlan.UNLIMITED);
    }

    public FakeMember(HeapPlan plan) {
        this.heap = new HeapPool(plan);
    }

    public static Outcome done(Response response) {
        return new Outcome.Done(response);
    }

    public static Outcome refused(EtcdError error) {
        return new Outcome.Refused(error);
    }

    public static MemberStatus withoutLeader() {
        return with(0, false, List.of());
    }

    public static MemberStatus with(long leaderId, boolean learner, List<Response.AlarmMember> alarms) {
        return new MemberStatus(
                CLUSTER_ID,
                MEMBER_ID,
                leaderId,
                learner,
                LEADING.raft(),
                LEADING.store(),
                LEADING.version(),
                List.copyOf(alarms),
                StandbyState.Mode.SERVING,
                MemberStatus.Replica.NO);
    }

    public static MemberStatus with(MemberStatus.Version version) {
        return new MemberStatus(
                CLUSTER_ID,
                MEMBER_ID,
                MEMBER_ID,
                false,
                LEADING.raft(),
                LEADING.store(),
                version,
                List.of(),
                StandbyState.Mode.SERVING,
                MemberStatus.Replica.NO);
    }

    @Override
    public Optional<PairStatus> pair() {
        return pair;
    }

    @Override
    public boolean isRejoining() {
        return rejoining;
    }

    @Override
    public void submit(Request request, Reply<Outcome> reply) {
        submitted.add(request);
        if (!first.test(request, reply) && !silent) {
            thread.execute(() -> reply.complete(machine.apply(request)));
        }
    }

    @Override
    public void linearize(Reply<Outcome> reply) {
        thread.execute(() -> reply.complete(
                status.leaderId() == 0 ? refused(EtcdError.TIMEOUT) : done(new Response.Done(REVISION))));
    }

    @Override
    public void keepAlive(long leaseId, Reply<Outcome> reply) {
        keepAlives.incrementAndGet();
        if (!keepsRenewals) {
            thread.execute(() -> reply.complete(lessor.apply(leaseId)));
        }
    }

    @Override
    public void timeToLive(long leaseId, boolean keys, Reply<Outcome> reply) {
        thread.execute(() -> reply.complete(done(new Response.LeaseTimeToLive(REVISION, leaseId, 59, 60, List.of()))));
    }

    @Override
    public void leases(Reply<Outcome> reply) {
        thread.execute(() -> reply.complete(done(new Response.LeaseLeases(REVISION, List.of(7L, 5L)))));
    }

    @Override
    public void hashKv(long revision, Reply<Outcome> reply) {
        thread.execute(() -> reply.complete(done(new Response.HashKv(REVISION, -1, -1, revision))));
    }

    @Override
    public void hash(Reply<Outcome> reply) {
        thread.execute(() -> reply.complete(done(new Response.Hash(REVISION, 0xe306_9283))));
    }

    @Override
    public void defragment(Reply<Outcome> reply) {
        thread.execute(() -> reply.complete(done(new Response.Done(REVISION))));
    }

    @Override
    public void changeMembers(MemberChange.Kind kind, long memberId, List<String> peerUrls, Reply<Outcome> reply) {
        memberChanges.add(new MemberChange(kind, memberId, peerUrls));
        thread.execute(() -> reply.complete(membership.apply(kind)));
    }

    @Override
    public void resign(Reply<Outcome> reply) {
        moveLeader(0, reply);
    }

    @Override
    public void moveLeader(long memberId, Reply<Outcome> reply) {
        thread.execute(() -> reply.complete(
                memberId == MEMBER_ID ? done(new Response.Done(REVISION)) : refused(EtcdError.BAD_TRANSFEREE)));
    }

    @Override
    public Diagnosis diagnosis() {
        return new QuietDiagnosis();
    }

    @Override
    public MemberMeters meters() {
        return meters;
    }

    @Override
    public WatchStream openWatch(WatchListener listener) {
        FakeWatch watch = new FakeWatch(listener, thread);
        watches.add(watch);
        return watch;
    }

    @Override
    public Member as(Credentials caller) {
        callers.add(caller);
        Member other = forCallers;
        return other == null ? this : other;
    }

    @Override
    public boolean permitsWatch(KeyRange range) {
        return permitsWatches;
    }

    @Override
    public String user(Credentials other) {
        return "";
    }

    @Override
    public boolean isAuthEnabled() {
        return authEnabled;
    }

    @Override
    public void authorize(Privilege privilege, Reply<Outcome> reply) {
        reply.complete(new Outcome.Done(new Response.Done(REVISION)));
    }

    @Override
    public void authenticate(String name, String password, Reply<Outcome> reply) {
        reply.complete(machine.apply(new AuthRequest.Authenticate(name, password)));
    }

    @Override
    public void addUser(String name, String password, boolean noPassword, Reply<Outcome> reply) {
        reply.complete(machine.apply(new AuthRequest.UserAdd(name, Bytes.utf8(password), noPassword)));
    }

    @Override
    public void changePassword(String name, String password, Reply<Outcome> reply) {
        reply.complete(machine.apply(new AuthRequest.UserChangePassword(name, Bytes.utf8(password))));
    }

    @Override
    public SnapshotStream openSnapshotStream(SnapshotStreamListener listener) {
        FakeExport export = new FakeExport(listener, thread);
        exports.add(export);
        return export;
    }

    @Override
    public HeapPool heap() {
        return heap;
    }

    @Override
    public Startup startup() {
        return Startup.WHOLE;
    }

    @Override
    public MemberStatus status() {
        return status;
    }

    @Override
    public List<MemberRecord> members() {
        return List.of(new MemberRecord(
                MEMBER_ID, "m1", List.of("http://127.0.0.1:2380"), List.of("http://127.0.0.1:2379"), false));
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
