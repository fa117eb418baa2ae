package dev.akkad.member.client.calls;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import dev.akkad.base.Bytes;
import dev.akkad.base.heap.HeapPool;
import dev.akkad.base.heap.ReadPins;
import dev.akkad.machine.Machine;
import dev.akkad.machine.lease.Lease;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.request.Privilege;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.member.client.BriefStatus;
import dev.akkad.member.client.Diagnosis;
import dev.akkad.member.client.InitialAuthState;
import dev.akkad.member.client.Member;
import dev.akkad.member.client.MemberAccess;
import dev.akkad.member.client.MemberStatus;
import dev.akkad.member.client.Reply;
import dev.akkad.member.client.SnapshotStream;
import dev.akkad.member.client.SnapshotStreamListener;
import dev.akkad.member.client.Startup;
import dev.akkad.member.client.WatchListener;
import dev.akkad.member.client.WatchStream;
import dev.akkad.member.client.admission.Admission;
import dev.akkad.member.client.admission.InitialAuth;
import dev.akkad.member.client.auth.Credentials;
import dev.akkad.member.client.auth.Identities;
import dev.akkad.member.client.pending.InFlight;
import dev.akkad.member.client.pending.PendingRead;
import dev.akkad.member.client.pending.PendingRequests;
import dev.akkad.member.consensus.state.RaftState;
import dev.akkad.member.health.MemberReports;
import dev.akkad.member.health.ReportExchange;
import dev.akkad.member.health.meter.MemberMeters;
import dev.akkad.member.health.verdict.PairStatus;
import dev.akkad.member.keyspace.read.ReadWork;
import dev.akkad.member.keyspace.read.Readers;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.membership.autopilot.Admissions;
import dev.akkad.member.membership.autopilot.Autopilot;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import dev.akkad.member.runtime.protocol.RaftCommand;
import dev.akkad.member.runtime.protocol.SnapshotStreamHandle;
import dev.akkad.member.watch.WatchStreamHandle;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The running member as the client port sees it. Validates a request, assigns it an id, and queues it outside the
 * actors, so that whichever incarnation of the responsible actor runs next finds it.
 *
 * <p>Used directly, it treats the caller as anonymous, and lease list, hash, defragment and snapshot calls are not
 * authorized at all. While authentication is enabled, clients must go through {@link #as}.
 */
public final class MemberNode implements Member {
    public final MemberReports reports;
    public final ReportExchange exchange;
    public final Admission admission;
    public final OpenSnapshots snapshots;
    final LeaseRequests leaseRequests;
    private final MemberContext member;
    private final MemberEnvironment env;
    private final RaftState raftState;
    private final MachineState machineState;
    private final InFlight inFlight;
    private final CompletableFuture<Void> ready = new CompletableFuture<>();

    private final ClientHold hold;
    private final MembershipCalls membership;
    private final Admissions admissions;
    private volatile @Nullable ActorRef<RaftCommand> raft;
    private volatile @Nullable Readers readers;
    private volatile @Nullable ActorRef<GuardianCommand> guardian;
    private volatile @Nullable Authenticator authenticator;

    public MemberNode(MemberContext member) {
        this.member = member;

        this.env = member.env();
        this.raftState = member.raftState();
        this.machineState = member.machineState();
        this.inFlight = member.inFlight();
        this.snapshots = new OpenSnapshots(() -> inFlight.isStopping() ? null : guardian);
        this.hold = new ClientHold(
                env.settings().timing().electionTimeout().toMillis(),
                env.clock()::monotonicMillis,
                () -> StatusReport.condition(member, startup()),
                () -> Autopilot.isNeeded(env.settings()) && briefStatus().restricted(),
                this::linearize);
        this.leaseRequests = new LeaseRequests(member);
        this.membership = new MembershipCalls(member);
        this.admission = new Admission(member, () -> tellRaft(RaftCommand.Drain.INSTANCE));
        this.admissions = new Admissions(member.forAutopilot(this));
        this.reports = new MemberReports(member, admissions, admission.heapRoom);
        this.exchange = new ReportExchange(member, reports);
        env.meters().raft().bindProposalsPending(inFlight.pending::proposals);
    }

    public Admissions admissions() {
        return admissions;
    }

    /** The id of its history; 0 = none yet. */
    public long history() {
        return member.peerState().histories.own();
    }

    public MembershipCalls membership() {
        return membership;
    }

    /** Called by the guardian once its children exist. */
    public void connect(ActorRef<RaftCommand> raftMember, Readers reads) {
        readers = reads;
        raft = raftMember;
    }

    /** @param secrets a cryptographically secure generator */
    public void attach(ActorSystem<GuardianCommand> system, RandomGenerator secrets) {
        Executor hashing = system.dispatchers().lookup(DispatcherSelector.fromConfig("akkad.password-dispatcher"));
        authenticator = new Authenticator(this, member.identities(), secrets, hashing);
        guardian = system;
    }

    /** Fails every pending request, and refuses later ones. */
    public void failRequests() {
        inFlight.beginStop();
        inFlight.pending.failAll(EtcdError.STOPPED);
        inFlight.changes.failAll(EtcdError.STOPPED);
    }

    public void ready() {
        hold.check();
        ready.complete(null);
    }

    /** Completes when this member's name and client URLs have gone through the log and are applied here. */
    public CompletableFuture<Void> whenReady() {
        return ready;
    }

    /** The first step of a planned stop, during which the member still serves. The caller bounds the wait. */
    public CompletableFuture<Void> leavePair() {
        return member.peerState().pair.leave();
    }

    @Override
    public Optional<PairStatus> pair() {
        return member.peerState().pair.status();
    }

    @Override
    public boolean isRejoining() {
        return member.isRejoining();
    }

    /** Transfers leadership if this member has it; completes when it no longer leads. */
    public CompletableFuture<Void> handOver() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        ActorRef<RaftCommand> target = raft;
        if (target == null || !raftState.leads()) {
            done.complete(null);
        } else {
            target.tell(new RaftCommand.HandOver(() -> done.complete(null)));
        }
        return done;
    }

    /** For a member that stops: completes when its journal tells the next start what is applied. */
    public CompletableFuture<Void> writeBarrierBeforeStop() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        ActorRef<RaftCommand> target = raft;
        if (target == null || machine() == null) {
            done.complete(null);
        } else {
            target.tell(new RaftCommand.Stop(() -> done.complete(null)));
        }
        return done;
    }

    @Override
    public MemberAccess as(Credentials caller) {
        return new AuthorizedMember(this, caller);
    }

    /** Null until the state is whole. */
    @Nullable
    Machine machine() {
        return member.opening().machine();
    }

    /** Null until the state is whole. */
    public Response.@Nullable Standby standby() {
        Machine machine = machine();
        return machine == null ? null : new Response.Standby(machine.revision(), machine.standby());
    }

    /** Sets the one listener for possible changes of {@link #standby}. It must not block. */
    public void onModeChange(Runnable listener) {
        machineState.onStandbyChange(listener);
        member.opening().hold(listener);
    }

    public long revision() {
        return machineState.revision();
    }

    Authenticator authenticator() {
        Authenticator current = authenticator;
        if (current == null) {
            throw new IllegalStateException("the actor system has not started yet");
        }
        return current;
    }

    @Override
    public String user(Credentials caller) {
        Machine machine = machine();
        return machine == null
                ? ""
                : member.identities().of(caller, machine.accounts()).principal().user();
    }

    public boolean hasUser(String name) {
        Machine machine = machine();
        return machine != null && machine.accounts().user(name) != null;
    }

    public OwnChanges ownChanges() {
        return new OwnChanges(env, raftState, machineState);
    }

    @Override
    public boolean isAuthEnabled() {
        Machine machine = machine();
        return machine == null || machine.accounts().isEnabled();
    }

    /** Whether the caller's token may rest on an entry that is not applied here yet. */
    boolean isAhead(Credentials caller) {
        if (caller.token() == null || !isAuthEnabled()) {
            return false;
        }
        Machine machine = machine();
        return member.identities().isAhead(caller, machineState.appliedIndex())
                || (machine != null && member.identities().isAhead(caller, machine.accounts()));
    }

    /** Identifies the caller and passes the principal to {@code then}; refuses an invalid token. */
    void identified(Credentials caller, Reply<Outcome> reply, BiConsumer<Machine, Principal> then) {
        if (machine() == null) {
            whenOpen(caller, null, reply, () -> identified(caller, reply, then));
        } else if (isAhead(caller)) {
            linearize(reply.via(outcome -> {
                if (outcome instanceof Outcome.Done) {
                    identifiedNow(caller, reply, then);
                } else {
                    reply.complete(outcome);
                }
            }));
        } else {
            identifiedNow(caller, reply, then);
        }
    }

    /**
     * Holds a call until the state is whole. Internal calls fail at once: they retry, and health checks must not wait.
     */
    private void whenOpen(Credentials caller, @Nullable Request request, Reply<Outcome> reply, Runnable then) {
        if (caller == Credentials.SELF) {
            refuse(reply, EtcdError.STOPPED);
        } else {
            member.opening().hold(request, reply, then);
        }
    }

    private void identifiedNow(Credentials caller, Reply<Outcome> reply, BiConsumer<Machine, Principal> then) {
        Machine machine = machine();
        if (machine == null || inFlight.isStopping()) {
            refuse(reply, EtcdError.STOPPED);
            return;
        }
        Identities.Identity identity = member.identities().of(caller, machine.accounts());
        if (identity.error() != null) {
            refuse(reply, identity.error());
        } else {
            then.accept(machine, identity.principal());
        }
    }

    @Override
    public void authorize(Privilege privilege, Reply<Outcome> reply) {
        as(Credentials.NOBODY).authorize(privilege, reply);
    }

    @Override
    public void authenticate(String name, String password, Reply<Outcome> reply) {
        if (machine() == null) {
            member.opening().hold(reply, () -> authenticate(name, password, reply));
        } else {
            authenticator().authenticate(name, password, reply);
        }
    }

    @Override
    public void addUser(String name, String password, boolean noPassword, Reply<Outcome> reply) {
        as(Credentials.NOBODY).addUser(name, password, noPassword, reply);
    }

    @Override
    public void changePassword(String name, String password, Reply<Outcome> reply) {
        as(Credentials.NOBODY).changePassword(name, password, reply);
    }

    @Override
    public void submit(Request request, Reply<Outcome> reply) {
        submit(Credentials.NOBODY, request, reply);
    }

    void submit(Credentials caller, Request request, Reply<Outcome> reply) {
        Machine machine = machine();
        if (machine == null) {
            whenOpen(caller, request, reply, () -> submit(caller, request, reply));
            return;
        }
        if (inFlight.isStopping()) {
            refuse(reply, EtcdError.STOPPED);
            return;
        }
        Optional<EtcdError> invalid = machine.validate(request);
        if (invalid.isPresent()) {
            refuse(reply, invalid.get());
        } else if (Machine.isReadOnly(request)) {
            read(caller, request, request instanceof AuthRequest ? endingAsProposal(reply) : reply);
        } else if (caller == Credentials.NOBODY) {
            propose(machine, Principal.NOBODY, request, reply);
        } else {
            identified(caller, reply, (same, principal) -> propose(same, principal, request, reply));
        }
    }

    private void propose(Machine machine, Principal principal, Request request, Reply<Outcome> reply) {
        Request owned = request;
        if (request instanceof Request.LeaseGrant grant) {
            String client = principal.user().isEmpty() ? reply.origin() : principal.user();
            owned = new Request.LeaseGrant(grant.id(), grant.ttlSeconds(), Lease.ownerNamed(client));
        }
        admission.propose(machine, machine.proposer(principal, request), owned, reply);
    }

    @Override
    public InitialAuthState initialAuth() {
        return InitialAuth.state(env.settings(), machine());
    }

    /** etcd sends auth reads through its log, so without a leader they fail with the same error as writes. */
    private Reply<Outcome> endingAsProposal(Reply<Outcome> reply) {
        return reply.via(outcome -> reply.complete(
                outcome.equals(new Outcome.Refused(EtcdError.TIMEOUT))
                                && raftState.view().leader() == 0
                        ? new Outcome.Refused(EtcdError.DEADLINE_EXCEEDED)
                        : outcome));
    }

    private void read(Credentials caller, Request request, Reply<Outcome> reply) {
        PendingRequests.Waiting waiting = waiting(PendingRequests.Kind.READ, reply);
        long id = inFlight.admit(PendingRead.continuesList(request) ? waiting.paced() : waiting);
        if (id == 0) {
            return;
        }
        PendingRead read = new PendingRead(id, request, caller);
        boolean isLocal = Machine.isSerializable(request);
        if (isLocal && !isAhead(caller)) {
            withReaders(id, pool -> pool.read(List.of(read)));
        } else {
            inFlight.reads.offer(read, () -> tellRaft(RaftCommand.DrainReads.INSTANCE));
        }
    }

    /** Raises the CORRUPT alarm for the member whose hash differs; 0 = not known which. */
    public void raiseCorrupt(long memberId) {
        admission.alarms.raiseCorrupt(memberId);
    }

    @Override
    public void linearize(Reply<Outcome> reply) {
        long id = register(PendingRequests.Kind.READ, reply);
        if (id != 0) {
            inFlight.reads.offer(new PendingRead(id, null), () -> tellRaft(RaftCommand.DrainReads.INSTANCE));
        }
    }

    @Override
    public void keepAlive(long leaseId, Reply<Outcome> reply) {
        as(Credentials.NOBODY).keepAlive(leaseId, reply);
    }

    @Override
    public void timeToLive(long leaseId, boolean keys, Reply<Outcome> reply) {
        as(Credentials.NOBODY).timeToLive(leaseId, keys, reply);
    }

    @Override
    public void leases(Reply<Outcome> reply) {
        leaseRequests.list(reply);
    }

    @Override
    public void hashKv(long revision, Reply<Outcome> reply) {
        long id = register(PendingRequests.Kind.READ, reply);
        if (id != 0) {
            withReaders(id, pool -> pool.hash(new ReadWork.HashKv(id, revision)));
        }
    }

    @Override
    public void hash(Reply<Outcome> reply) {
        long id = register(PendingRequests.Kind.READ, reply);
        if (id != 0) {
            withReaders(id, pool -> pool.hash(new ReadWork.Hash(id)));
        }
    }

    @Override
    public void defragment(Reply<Outcome> reply) {
        long id = register(PendingRequests.Kind.READ, reply);
        ActorRef<GuardianCommand> target = guardian;
        if (id != 0 && target != null) {
            target.tell(new GuardianCommand.Defragment(id));
        }
    }

    @Override
    public void changeMembers(MemberChange.Kind kind, long memberId, List<String> peerUrls, Reply<Outcome> reply) {
        as(Credentials.NOBODY).changeMembers(kind, memberId, peerUrls, reply);
    }

    @Override
    public void moveLeader(long memberId, Reply<Outcome> reply) {
        as(Credentials.NOBODY).moveLeader(memberId, reply);
    }

    @Override
    public void resign(Reply<Outcome> reply) {
        as(Credentials.NOBODY).resign(reply);
    }

    @Override
    public Diagnosis diagnosis() {
        return new Inspection(member, this);
    }

    @Override
    public MemberMeters meters() {
        return env.meters();
    }

    @Override
    public int txnOpsMax() {
        return env.settings().limits().txnOpsMax();
    }

    @Override
    public HeapPool heap() {
        return env.heap();
    }

    @Override
    public ReadPins.Pin pin(Request read) {
        return inFlight.pin(read, machineState);
    }

    @Override
    public WatchStream openWatch(WatchListener listener) {
        return openWatch(Credentials.NOBODY, listener);
    }

    WatchStream openWatch(Credentials caller, WatchListener listener) {
        return new GuardedWatch(
                this,
                inFlight,
                member.identities(),
                member.opening(),
                caller,
                WatchStreamHandle.open(member.watches(), listener));
    }

    @Override
    public SnapshotStream openSnapshotStream(SnapshotStreamListener listener) {
        SnapshotStreamHandle handle = snapshots.handle(listener);
        snapshots.start(handle);
        return handle;
    }

    @Override
    public Startup startup() {
        return member.opening().progress();
    }

    @Override
    public MemberStatus status() {
        return StatusReport.of(member);
    }

    @Override
    public BriefStatus briefStatus() {
        return StatusReport.brief(member);
    }

    @Override
    public long termAt(long revision) {
        return machineState.terms().at(revision);
    }

    public ClientHold clientHold() {
        return hold;
    }

    @Override
    public boolean holdsClients() {
        return hold.isHolding();
    }

    @Override
    public boolean holdClientsIfClaimLost() {
        return pair().filter(PairStatus::hasLostClaim).isPresent() && hold.holdAgain();
    }

    @Override
    public List<MemberRecord> members() {
        Machine machine = machineState.machine();
        return machine == null ? List.of() : machine.members();
    }

    private long register(PendingRequests.Kind kind, Reply<Outcome> reply) {
        return inFlight.admit(waiting(kind, reply));
    }

    private PendingRequests.Waiting waiting(PendingRequests.Kind kind, Reply<Outcome> reply) {
        return new PendingRequests.Waiting(env.nextId(), kind, env.clock().monotonicMillis(), reply);
    }

    private void withReaders(long id, Consumer<Readers> use) {
        Readers pool = readers;
        if (pool == null) {
            inFlight.refuse(id, EtcdError.STOPPED);
        } else {
            use.accept(pool);
        }
    }

    private void tellRaft(RaftCommand command) {
        ActorRef<RaftCommand> target = raft;
        if (target != null) {
            target.tell(command);
        }
    }

    private static void refuse(Reply<Outcome> reply, EtcdError error) {
        reply.complete(new Outcome.Refused(error));
    }

    @Override
    public boolean isSeat(Bytes key) {
        Machine machine = machine();
        return machine != null && machine.browser().isSeat(key);
    }

    public MemberContext context() {
        return member;
    }
}
