package dev.akkad.sim.world;

import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.client.MemberStatus;
import dev.akkad.sim.check.History;
import dev.akkad.sim.check.Op;
import dev.akkad.sim.invariants.Bounds;
import dev.akkad.sim.invariants.RaftInvariants;
import dev.akkad.sim.invariants.RevisionHistory;
import dev.akkad.sim.loop.Host;
import dev.akkad.sim.loop.Loop;
import dev.akkad.sim.loop.Policy;
import dev.akkad.sim.network.Network;
import dev.akkad.sim.options.Options;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.report.Findings;
import dev.akkad.sim.report.Tally;
import dev.akkad.sim.report.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One simulated cluster with its clients, faults and checks, for the length of one run. */
public final class World implements AutoCloseable {
    static final int HEARTBEAT_TICKS = 2;
    private static final int SERVES_WITHIN_ELECTIONS = 10;
    private static final long SERVES_WITHIN_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Options options;
    private final Findings findings;
    private final Tally tally = new Tally();
    private final Trace trace;
    private final @Nullable RaftTrace raftTrace;
    private final Loop loop;
    private final Host wire;
    private final Network network;
    private final JoinNetwork joins = new JoinNetwork(this);
    private final RevisionHistory revisions;
    private final RaftInvariants consensus;
    private final History history;
    private final List<SimMember> members = new ArrayList<>();
    private final List<Consumer<SimMember>> whenCrashed = new ArrayList<>();
    private final List<Consumer<SimMember>> whenStarted = new ArrayList<>();
    private final Nemesis nemesis;
    private final Recruiter recruiter;
    private final Bounds bounds;
    private final ClientNetwork clientNetwork;
    private final Operator operator;
    private final Compactor compactor;
    private final LeaseBook leases;
    private final Disturbances disturbances;
    private final List<SimClient> clients = new ArrayList<>();
    private final List<SimWatcher> watchers = new ArrayList<>();
    private final List<LeaseHolder> holders = new ArrayList<>();
    private final Map<Integer, String> clientNames = new HashMap<>();

    /** The time of each moment of the history. Moments count from 1, because several may share a nanosecond. */
    private final List<Long> moments = new ArrayList<>();

    private BiConsumer<SimMember, SimMember.Process> whenBooting = (member, process) -> {};
    private boolean observesDisks = true;
    private int clientIds;
    private boolean working = true;
    private long calmSinceNanos = Long.MAX_VALUE;

    public World(Options options, Trace trace) {
        this.options = options;
        this.trace = trace;
        this.findings = new Findings(trace, () -> loop().nowNanos());
        Policy policy = Policy.values()[options.count(Setting.POLICY) % Policy.values().length];
        this.loop = new Loop(
                dev.akkad.sim.loop.Chance.mix(options.seed(), "schedule"),
                policy,
                text -> findings.add(Findings.Kind.INTERNAL, text));
        this.wire = loop.host("world");
        this.network = new Network(loop, wire, options, tally);
        this.raftTrace = trace.showsRaft() ? new RaftTrace(this) : null;
        if (raftTrace != null) {
            network.observe(raftTrace);
        }
        this.revisions = new RevisionHistory(findings, loop::nowNanos);
        this.bounds = new Bounds(options, findings);
        this.consensus = new RaftInvariants(findings, tally, bounds);
        if (raftTrace != null) {
            consensus.whenVoted(raftTrace::voted);
        }
        this.history = new History(() -> {
            moments.add(loop.nowNanos());
            return moments.size();
        });
        for (int place = 0; place < options.count(Setting.MEMBERS); place++) {
            members.add(new SimMember(this, place + 1L, "m" + (place + 1), true));
        }
        consensus.found(members.stream().map(SimMember::id).toList());
        this.recruiter = new Recruiter(this);
        this.disturbances = new Disturbances(this);
        network.whenReplayed(disturbances::replayed);
        consensus.whenChanged(change -> {
            disturbances.membershipChanged();
            recruiter.committed(change);
        });
        this.clientNetwork = new ClientNetwork(this);
        this.operator = new Operator(this);
        this.nemesis = new Nemesis(this);
        this.compactor = new Compactor(this);
        this.leases = new LeaseBook(this);
        for (int place = 0; place < options.of(Setting.CLIENTS); place++) {
            clients.add(new SimClient(this, place));
        }
        for (int place = 0; place < options.of(Setting.WATCHERS); place++) {
            watchers.add(new SimWatcher(this, place));
        }
        for (int place = 0; place < options.of(Setting.LEASES); place++) {
            holders.add(new LeaseHolder(this, place));
        }
        loop.afterStep(this::checkAfterStep);
    }

    private void checkAfterStep(Host host) {
        for (SimMember member : members) {
            SimMember.Process process = member.process();
            if (process != null && process.host() == host) {
                member.checkAfterStep();
                if (raftTrace != null) {
                    raftTrace.stepped(member, process.hosted());
                }
                return;
            }
        }
    }

    /** At once, because the member may crash before its step ends. */
    void journaled(SimMember member) {
        if (raftTrace != null) {
            raftTrace.showDisk(member);
        }
    }

    /** The initial cluster, as each founding member is configured with it. */
    List<MemberRecord> founding() {
        List<MemberRecord> founding = new ArrayList<>();
        for (int id = 1; id <= options.count(Setting.MEMBERS); id++) {
            founding.add(new MemberRecord(id, "m" + id, List.of("http://m" + id + ":2380"), List.of(), false));
        }
        return founding;
    }

    /** Starts members, clients and faults. */
    public void start() {
        startMembers();
        startClientsAndFaults();
    }

    public void startMembers() {
        members.forEach(member -> laterMillis(member.id() * 7, member::start));
    }

    public void startClientsAndFaults() {
        clients.forEach(SimClient::start);
        watchers.forEach(SimWatcher::start);
        holders.forEach(LeaseHolder::start);
        compactor.start();
        if (!holders.isEmpty()) {
            KeptLease.keep(this, 1);
        }
        clientNetwork.start();
        operator.start();
        recruiter.keepReplicas();
        new Administrator(this).start();
        new LocalReader(this).start();
        nemesis.start();
        disturbances.start();
        if (!hasAutopilot()) { // its runs stop writes on purpose
            new FaultPause(this).start();
        }
    }

    public boolean hasAutopilot() {
        return options.of(Setting.AUTOPILOT) != 0;
    }

    /** Clients send no new requests. */
    public void stopWork() {
        working = false;
    }

    /** Whether clients still send requests. */
    public boolean isWorking() {
        return working;
    }

    public SimMember randomMember(RandomGenerator random) {
        return members.get(random.nextInt(members.size()));
    }

    /** Reports that the cluster has broken a guarantee. */
    public void unsafe(String text) {
        findings.add(Findings.Kind.SAFETY, text);
    }

    /** Ends the fault phase, including random loss and delay. */
    public void calm() {
        calmSinceNanos = loop.nowNanos();
        network.calm();
    }

    public boolean isInFaultPhase() {
        return calmSinceNanos == Long.MAX_VALUE;
    }

    /** When the fault phase ended; {@code Long.MAX_VALUE} while it lasts. */
    long calmSinceNanos() {
        return calmSinceNanos;
    }

    public Bounds bounds() {
        return bounds;
    }

    public Compactor compactor() {
        return compactor;
    }

    /** A fresh client id. */
    int nextClientId() {
        return ++clientIds;
    }

    /** A fresh id for a client that the trace knows by this name. */
    int nextClientId(String name) {
        int id = nextClientId();
        clientNames.put(id, name);
        return id;
    }

    /** The checks know a client by an id, which changes after each unanswered call. The trace knows its name. */
    public String withClientNames(String text) {
        return Pattern.compile("(?<=client )\\d+")
                .matcher(text)
                .replaceAll(id -> clientNames.getOrDefault(Integer.valueOf(id.group()), id.group()));
    }

    /** When a revision was made, or now if it never was. */
    public Findings.Place placeOf(long revision, String who) {
        long nanos = revisions.madeAtNanos(revision);
        return new Findings.Place(nanos == 0 ? loop.nowNanos() : nanos, who);
    }

    /** When an operation was answered, or else called, and by whom. */
    public Findings.Place placeOf(Op op) {
        long moment = op.result() == null ? op.calledAt() : op.returnedAt();
        boolean isRecorded = moment >= 1 && moment <= moments.size(); // the end of a lease is not
        return new Findings.Place(
                isRecorded ? moments.get((int) moment - 1) : loop.nowNanos(),
                clientNames.getOrDefault(op.client(), ""));
    }

    public Operator operator() {
        return operator;
    }

    public ClientNetwork clientNetwork() {
        return clientNetwork;
    }

    /** The highest revision that may have been compacted. With automatic compaction that is any revision. */
    long compactionAsked() {
        return options.of(Setting.KEPT_MILLIS) > 0 ? revisions.last() : compactor.asked();
    }

    /** Whether this run compacts at all. */
    public boolean isCompacted() {
        return options.of(Setting.COMPACT_MILLIS) > 0
                || options.of(Setting.KEPT_MILLIS) > 0
                || options.of(Setting.QUOTA_BYTES) > 0;
    }

    public Disturbances disturbances() {
        return disturbances;
    }

    /** A line for each member, each after a line break, for the end of a finding. */
    public String states() {
        return members.stream().map(member -> "\n" + state(member)).collect(Collectors.joining());
    }

    private String state(SimMember member) {
        if (!member.isUp()) {
            return member.name() + (member.isGone() ? " is gone" : " is down");
        }
        MemberStatus status = member.node().status();
        MemberStatus.Raft raft = status.raft();
        return ("%s is in term %s with %s, has committed entry %s, applied entry %s (revision %s),"
                        + " and has %s pending proposals%s")
                .formatted(
                        member.name() + (status.learner() ? " (a learner)" : ""),
                        raft.term(),
                        status.leaderId() == 0 ? "no leader" : "the leader " + nameOf(status.leaderId()),
                        raft.committed(),
                        raft.applied(),
                        status.store().revision(),
                        raft.pending(),
                        status.alarms().stream()
                                .map(alarm -> " and the alarm " + alarm.type())
                                .collect(Collectors.joining()));
    }

    public String nameOf(long id) {
        return members.stream()
                .filter(member -> member.id() == id)
                .map(SimMember::name)
                .findFirst()
                .orElse(Long.toHexString(id));
    }

    public LeaseBook leases() {
        return leases;
    }

    public List<SimWatcher> watchers() {
        return watchers;
    }

    public Options options() {
        return options;
    }

    public Findings findings() {
        return findings;
    }

    public Tally tally() {
        return tally;
    }

    public Loop loop() {
        return loop;
    }

    public Network network() {
        return network;
    }

    public JoinNetwork joins() {
        return joins;
    }

    public RevisionHistory revisions() {
        return revisions;
    }

    public RaftInvariants consensus() {
        return consensus;
    }

    public History history() {
        return history;
    }

    /** All members. An added member reuses the slot of one that is gone, if there is one. */
    public List<SimMember> members() {
        return members;
    }

    /** Whether a member will never come back. */
    public boolean isLost(long id) {
        return members.stream()
                .anyMatch(member -> member.id() == id
                        && (member.isGone()
                                || member.disk().isRotten()
                                || member.disk().isWiped()));
    }

    public Recruiter recruiter() {
        return recruiter;
    }

    public Nemesis nemesis() {
        return nemesis;
    }

    public Duration electionTimeout() {
        return Duration.ofMillis(options.of(Setting.TICK_MILLIS) * options.of(Setting.ELECTION_TICKS));
    }

    /** The time within which an undisturbed majority must serve. */
    public long servesWithinNanos() {
        return electionTimeout().toNanos() * SERVES_WITHIN_ELECTIONS + SERVES_WITHIN_NANOS;
    }

    /** Schedules work that belongs to no member's process. */
    public void later(long nanos, Runnable work) {
        loop.later(wire, nanos, work);
    }

    public void laterMillis(long millis, Runnable work) {
        later(TimeUnit.MILLISECONDS.toNanos(millis), work);
    }

    public void tell(String what, String who, Supplier<String> text) {
        trace.tell(loop.nowNanos(), what, who, text);
    }

    public void show(String what, String who, Map<String, Object> fields) {
        trace.show(loop.nowNanos(), what, who, fields);
    }

    /**
     * Call at the end of a run: adds the life of each leased key to the trace.
     *
     * @param holder the client that put this key; empty if unknown
     */
    public void showLeases(Function<KeyValue, String> holder) {
        if (trace.showsRaft()) {
            new LeaseTrace(this, holder).show();
        }
    }

    /** The same for the simulation's own clients. */
    public void showLeases() {
        showLeases(LeaseHolder::of);
    }

    /** Registers a listener for crashes, so that clients notice broken connections. */
    public void whenCrashed(Consumer<SimMember> listener) {
        whenCrashed.add(listener);
    }

    void whenStarted(Consumer<SimMember> listener) {
        whenStarted.add(listener);
    }

    /** @param listener called for each process, before its actors start */
    public void whenBooting(BiConsumer<SimMember, SimMember.Process> listener) {
        whenBooting = listener;
    }

    void booting(SimMember member, SimMember.Process process) {
        whenBooting.accept(member, process);
    }

    /** Ends the checks of journals and stores, which assume one history. The script judges from here on. */
    public void stopObservingDisks() {
        observesDisks = false;
    }

    boolean observesDisks() {
        return observesDisks;
    }

    void started(SimMember member) {
        whenStarted.forEach(listener -> listener.accept(member));
    }

    void crashed(SimMember member) {
        whenCrashed.forEach(listener -> listener.accept(member));
    }

    @Override
    public void close() {
        loop.close();
    }
}
