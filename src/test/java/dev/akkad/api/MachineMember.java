package dev.akkad.api;

import dev.akkad.base.Bytes;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.base.heap.HeapPool;
import dev.akkad.machine.Applied;
import dev.akkad.machine.Machine;
import dev.akkad.machine.MachineSettings;
import dev.akkad.machine.MemoryStore;
import dev.akkad.machine.kv.ReadBudget;
import dev.akkad.machine.mvcc.Event;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Privilege;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.EntryCodec;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A member without peers: the real machine over a store in memory, on one thread, and simple watches of it. */
public final class MachineMember implements Member, AutoCloseable {
    private final MemberMeters meters = new MemberMeters();
    private static final long FIRST_LEASE_ID = 0x1000;

    public final Set<MachineWatch> watches = ConcurrentHashMap.newKeySet();
    public final BlockingQueue<Request> submitted = new LinkedBlockingQueue<>();
    public volatile MemberStatus status = FakeMember.LEADING;

    /** Requests for which this returns an error are refused before the machine sees them. */
    public volatile Function<Request, @Nullable EtcdError> obstacle = request -> null;

    /** The highest credit that any watch ever had. */
    public volatile int creditMax;

    public final Machine machine = Machine.open(new MemoryStore(), MachineSettings.DEFAULT);
    private final List<Bytes> log = new ArrayList<>();
    private final HeapPool heap = new HeapPool(HeapPlan.UNLIMITED);
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private long leaseIds = FIRST_LEASE_ID;

    @Override
    public void submit(Request request, Reply<Outcome> reply) {
        thread.execute(() -> {
            submitted.add(request);
            EtcdError error = machine.validate(request).orElse(obstacle.apply(request));
            reply.complete(error == null ? carryOut(request) : new Outcome.Refused(error));
        });
    }

    private Outcome carryOut(Request request) {
        if (Machine.isReadOnly(request)) {
            return machine.read(request);
        }
        Request chosen = request instanceof Request.LeaseGrant grant && grant.id() == 0
                ? new Request.LeaseGrant(leaseIds++, grant.ttlSeconds())
                : request;
        long index = machine.appliedIndex() + 1;
        Bytes payload = EntryCodec.encode(index, chosen);
        log.add(payload);
        Applied applied = machine.apply(index, 1, EntryCodec.decode(payload).request());
        machine.applied();
        if (!applied.events().isEmpty()) {
            watches.forEach(MachineWatch::follow);
        }
        return applied.outcome();
    }

    /** A second member that applies the same log, with no caller waiting for its responses. */
    Machine replica() {
        Machine replica = Machine.open(new MemoryStore(), MachineSettings.DEFAULT);
        for (Bytes payload : log) {
            EntryCodec.Decoded entry = EntryCodec.decode(payload);
            replica.apply(entry.requestId(), 1, entry.principal(), entry.request(), ReadBudget.NOBODY);
        }
        replica.applied();
        return replica;
    }

    /** Submits like a client of the member, and waits for the response. */
    public Response done(Request request) {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        submit(request, outcome::complete);
        if (outcome.orTimeout(20, TimeUnit.SECONDS).join() instanceof Outcome.Done done) {
            return done.response();
        }
        throw new AssertionError(request + " gave " + outcome.join());
    }

    /** Runs {@code task} on the member's thread, after everything submitted so far. */
    public void run(Runnable task) {
        CompletableFuture.runAsync(task, thread).orTimeout(20, TimeUnit.SECONDS).join();
    }

    @Override
    public Member as(Credentials caller) {
        return this;
    }

    @Override
    public String user(Credentials other) {
        return "";
    }

    @Override
    public boolean isAuthEnabled() {
        return false;
    }

    @Override
    public void authorize(Privilege privilege, Reply<Outcome> reply) {
        reply.complete(new Outcome.Done(new Response.Done(machine.revision())));
    }

    @Override
    public void authenticate(String name, String password, Reply<Outcome> reply) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void addUser(String name, String password, boolean noPassword, Reply<Outcome> reply) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void changePassword(String name, String password, Reply<Outcome> reply) {
        throw new UnsupportedOperationException();
    }

    @Override
    public HeapPool heap() {
        return heap;
    }

    @Override
    public void defragment(Reply<Outcome> reply) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void changeMembers(MemberChange.Kind kind, long memberId, List<String> peerUrls, Reply<Outcome> reply) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void resign(Reply<Outcome> reply) {
        moveLeader(0, reply);
    }

    @Override
    public void moveLeader(long memberId, Reply<Outcome> reply) {
        throw new UnsupportedOperationException();
    }

    @Override
    public WatchStream openWatch(WatchListener listener) {
        MachineWatch watch = new MachineWatch(listener);
        watches.add(watch);
        return watch;
    }

    /** One watch per stream; reads history as far as it has credit. */
    public final class MachineWatch implements WatchStream {
        private final WatchListener listener;
        private int credit;
        private long next;
        private @Nullable Create wanted;

        private MachineWatch(WatchListener listener) {
            this.listener = listener;
        }

        @Override
        public void create(Create create) {
            thread.execute(() -> {
                respond(answer(machine.revision(), true, 0, List.of()));
                next = create.startRevision() == 0 ? machine.revision() + 1 : create.startRevision();
                wanted = create;
                follow();
            });
        }

        private void follow() {
            Create create = wanted;
            while (create != null && credit > 0 && watches.contains(this) && next <= machine.revision()) {
                if (next < machine.compactRevision()) {
                    respond(answer(0, false, machine.compactRevision(), List.of()));
                    watches.remove(this);
                    return;
                }
                long revision = next++;
                List<Event> events = new ArrayList<>();
                machine.history().events(new Revision(revision, 0), revision + 1, events::add);
                List<WatchListener.WatchEvent> seen = events.stream()
                        .filter(event -> create.range().contains(event.kv().key()))
                        .filter(event -> event.type() == Event.Type.PUT ? !create.noPut() : !create.noDelete())
                        .map(event -> new WatchListener.WatchEvent(event, null))
                        .toList();
                if (!seen.isEmpty()) {
                    respond(answer(revision, false, 0, seen));
                }
            }
        }

        private static WatchListener.WatchResponse answer(
                long revision, boolean created, long compactRevision, List<WatchListener.WatchEvent> events) {
            return new WatchListener.WatchResponse(
                    0, revision, created, compactRevision != 0, compactRevision, "", false, events);
        }

        private void respond(WatchListener.WatchResponse response) {
            credit -= response.credit();
            listener.onResponse(response);
        }

        /** Its session dies. */
        public void die() {
            watches.remove(this);
            listener.onError(EtcdError.STOPPED);
        }

        /** It is refused. */
        public void refuse(String reason) {
            watches.remove(this);
            listener.onResponse(
                    new WatchListener.WatchResponse(-1, machine.revision(), true, true, 0, reason, false, List.of()));
        }

        @Override
        public void request(int responses) {
            thread.execute(() -> {
                credit += responses;
                creditMax = Math.max(creditMax, credit);
                follow();
            });
        }

        @Override
        public void close() {
            watches.remove(this);
        }

        @Override
        public void refuse(Create create, String reason) {
            throw new UnsupportedOperationException("this member has no limits");
        }

        @Override
        public void cancel(long watchId) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void progress() {
            throw new UnsupportedOperationException();
        }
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
        return List.of();
    }

    @Override
    public void linearize(Reply<Outcome> reply) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void keepAlive(long leaseId, Reply<Outcome> reply) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void timeToLive(long leaseId, boolean keys, Reply<Outcome> reply) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void leases(Reply<Outcome> reply) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void hashKv(long revision, Reply<Outcome> reply) {
        throw new UnsupportedOperationException();
    }

    @Override
    public SnapshotStream openSnapshotStream(SnapshotStreamListener listener) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void hash(Reply<Outcome> reply) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }

    @Override
    public Diagnosis diagnosis() {
        return new QuietDiagnosis();
    }

    @Override
    public MemberMeters meters() {
        return meters;
    }
}
