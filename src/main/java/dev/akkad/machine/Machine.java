package dev.akkad.machine;

import dev.akkad.base.Bytes;
import dev.akkad.machine.auth.Accounts;
import dev.akkad.machine.browse.KeyBrowser;
import dev.akkad.machine.heap.BoundedLoad;
import dev.akkad.machine.heap.HeapAccount;
import dev.akkad.machine.kv.History;
import dev.akkad.machine.kv.KvApplier;
import dev.akkad.machine.kv.ReadBudget;
import dev.akkad.machine.kv.Reads;
import dev.akkad.machine.lease.Lease;
import dev.akkad.machine.lease.Leases;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.mvcc.Event;
import dev.akkad.machine.mvcc.IndexCache;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.Keyspace;
import dev.akkad.machine.mvcc.KeyspaceHash;
import dev.akkad.machine.request.Downgrade;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.LastBackup;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.request.Privilege;
import dev.akkad.machine.request.Protocol;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.RequestRules;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.request.StandbyRequest;
import dev.akkad.machine.request.StandbyState;
import dev.akkad.machine.storage.BackupRecord;
import dev.akkad.machine.storage.CompactionHashes;
import dev.akkad.machine.storage.CompactionRecords;
import dev.akkad.machine.storage.HashedStore;
import dev.akkad.machine.storage.MachineStore;
import dev.akkad.machine.storage.MetaRecords;
import dev.akkad.machine.storage.StateHash;
import dev.akkad.machine.storage.StateHashes;
import dev.akkad.machine.storage.StoreHash;
import dev.akkad.machine.tenant.TenantTallies;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state machine: applies committed entries to keys, leases, users, alarms and members, identically on
 * every member.
 *
 * <p>One thread applies ({@link #apply}, {@link #applyMemberChange}, {@link #skip}, {@link #applied},
 * {@link #compactSome}); the methods in the "Any thread" sections may be called concurrently. Entries must arrive in
 * log order. Those at or below the applied index are ignored, so they can be replayed after a restart.
 */
public final class Machine {
    private final MachineStore store;
    private final MachineSettings settings;
    private final Leases leases;
    private final Keyspace keyspace;
    private final CompactionRecords compactions;
    private final Alarms alarms;
    private final Members members;
    private final BackupRecord backup;
    private final MetaRecords meta;
    private final KvApplier kv;
    private final LeaseApplier leaseApplier;
    private final LeaseCheckpoints leaseCheckpoints;
    private final AuthApplier auth;
    private final AuthRules rules;
    private final AuthLayer guard;
    private final StandbyLayer standby;
    private final Applier applier;
    private final CompactionHashes compactionHashes = new CompactionHashes();
    private final StateHashes stateHashes = new StateHashes();
    private final Reads reads;
    private final HeapAccount heap;
    private final TenantTallies tenants;

    private volatile long appliedIndex;
    private volatile long appliedTerm;
    private volatile boolean isReleased;

    private Machine(MachineStore store, MachineSettings settings, Function<Leases, AuthRules> rules) {
        this.store = store;
        this.settings = settings;
        this.leases = new Leases();

        this.compactions = new CompactionRecords(store);
        this.keyspace = new BoundedLoad(store, settings.heapBytesMax()).load(compactions.load(), leases);
        HashedStore records = HashedStore.over(store, stateHashes);
        this.alarms = new Alarms(records);
        this.members = new Members(records, settings.learnersMax());
        this.kv = new KvApplier(keyspace, leases);
        this.leaseCheckpoints = new LeaseCheckpoints(store, leases);
        this.leaseApplier = new LeaseApplier(records, keyspace, leases, kv, leaseCheckpoints);
        this.auth = new AuthApplier(records, keyspace, this::protocol);
        this.rules = rules.apply(leases);
        this.backup = new BackupRecord(store);
        this.meta = new MetaRecords(store);
        Applier lowest =
                new RequestApplier(keyspace, compactions, kv, leaseApplier, alarms, members, auth, backup, meta);
        this.standby = new StandbyLayer(store, keyspace, leaseApplier, auth, members, meta.lineage(), lowest);
        this.guard = new AuthLayer(auth, rules.apply(leases).forLog(), standby);
        this.applier = new CorruptLayer(alarms, new NoSpaceLayer(alarms, guard));
        this.reads = new Reads(keyspace, compactionHashes);
        this.heap = new HeapAccount(store, keyspace, leases, settings.checkpointsLeases());
        heap.update(auth.accounts(), alarms.active().size());
        this.tenants = new TenantTallies(keyspace, leases);
        tenants.follow(auth.accounts());
        this.appliedIndex = store.appliedIndex();
        this.appliedTerm = store.appliedTerm();
        stateHashes.applied(appliedIndex);
    }

    /**
     * Rebuilds the in-memory state from the store; reads no value.
     *
     * @throws NewerProtocolException if the cluster uses a protocol that this release does not support
     */
    public static Machine open(MachineStore store, MachineSettings settings) {
        return new Machine(store, settings, AuthRules::new);
    }

    /** For tests that override a permission rule. */
    static Machine open(MachineStore store, MachineSettings settings, Function<Leases, AuthRules> rules) {
        return new Machine(store, settings, rules);
    }

    // Applying thread only.

    /** Applies one committed request. Its changes are staged in the store; {@link #applied} ends the batch. */
    public Applied apply(long index, long term, Principal principal, Request request) {
        return apply(index, term, principal, request, ReadBudget.ENDLESS);
    }

    /**
     * The same, with a memory budget for the response. The budget never changes the effect: if it is exceeded, the
     * request is still applied and the outcome is {@link EtcdError#DONE_WITHOUT_ANSWER}.
     *
     * @param budget {@link ReadBudget#NOBODY} if no client waits; then nothing is read and the response is empty
     */
    public Applied apply(long index, long term, Principal principal, Request request, ReadBudget budget) {
        guard.setPrincipal(principal);
        kv.setBudget(budget);
        auth.at(index);
        return applyOnce(index, term, () -> {
            members.raiseProtocol(Protocol.neededFor(request)); // An older release cannot even refuse it.
            return applier.apply(request);
        });
    }

    /** The same for an anonymous principal. */
    public Applied apply(long index, long term, Request request) {
        return apply(index, term, Principal.NOBODY, request);
    }

    /** Applies a committed membership change, or rejects it as every other member does. */
    public Applied applyMemberChange(long index, long term, MemberChange change) {
        return applyOnce(index, term, () -> {
            EtcdError error = members.check(change);
            if (error != null) {
                return new Outcome.Refused(error);
            }
            if (change.kind() == MemberChange.Kind.REMOVE) {
                meta.removing(members.existing(change), change);
            }
            members.apply(change);
            return new Outcome.Done(new Response.Members(keyspace.revision(), change.memberId(), members.all()));
        });
    }

    /** Advances past an entry without effect, such as a new leader's empty entry. */
    public void skip(long index, long term) {
        if (index > appliedIndex) {
            advance(index, term);
            stateHashes.applied(index);
        }
    }

    /** Advances past an entry that only Raft reads, and closes the store to releases without {@code needed}. */
    public void skip(long index, long term, Protocol needed) {
        members.raiseProtocol(needed);
        skip(index, term);
    }

    /** Ends the batch: the staged changes now reflect exactly the entries applied so far. */
    public void applied() {
        leaseCheckpoints.endBatch();
        store.applied(appliedIndex, appliedTerm);
        heap.update(auth.accounts(), alarms.active().size());
    }

    /** Frees the heap for a successor. Whatever needs keys or leases throws from now on. */
    public void release() {
        isReleased = true;
        keyspace.release();
        leases.release();
        store.release();
    }

    /** Records the initial members. Allowed only while there are none. */
    public void bootstrapMembers(List<MemberRecord> founders) {
        members.bootstrap(founders);
        meta.lineage().found();
        stateHashes.applied(appliedIndex);
    }

    /**
     * Deletes some more compacted revisions, as part of the next batch.
     *
     * @param revisionsMax roughly how many revisions to delete before yielding to requests
     * @param upTo the revision of the last compaction that may delete; later ones are still to be hashed
     * @return whether there is more to do, up to there
     */
    public boolean compactSome(int revisionsMax, long upTo) {
        long finishedBefore = keyspace.finishedCompactRevision();
        boolean more = keyspace.compactSome(revisionsMax, upTo);
        if (keyspace.finishedCompactRevision() != finishedBefore) {
            compactions.finished(keyspace.finishedCompactRevision());
        }
        return more;
    }

    /** The revision of the removal that is under way, or else of the last. */
    public long removingUpTo() {
        return keyspace.removingUpTo();
    }

    /** Revisions that {@link #compactSome} has removed since this machine was opened. */
    public long removedRevisions() {
        return keyspace.removedRevisions();
    }

    private Applied applyOnce(long index, long term, Supplier<Outcome> effect) {
        if (index <= appliedIndex) {
            return Applied.nothing(keyspace.revision());
        }
        advance(index, term);
        keyspace.begin();
        long puts = keyspace.puts();
        long deletes = keyspace.deletes();
        Outcome outcome = effect.get();
        List<Event> replayed = standby.drainEvents();
        List<Event> events = replayed.isEmpty() ? keyspace.end() : replayed;
        stateHashes.applied(index);
        tenants.follow(auth.accounts());
        if (!events.isEmpty() && !tookEffect(outcome)) {
            throw new AssertionError(
                    "entry " + index + " changed " + events.size() + " keys but ended with " + outcome);
        }
        return new Applied(
                outcome,
                keyspace.revision(),
                events,
                keyspace.puts() - puts,
                keyspace.deletes() - deletes,
                leaseApplier.drainChanges(),
                auth.drainChanges());
    }

    private static boolean tookEffect(Outcome outcome) {
        return !(outcome instanceof Outcome.Refused refused) || refused.error() == EtcdError.DONE_WITHOUT_ANSWER;
    }

    private void advance(long index, long term) {
        appliedIndex = index;
        appliedTerm = term;
        leaseCheckpoints.advance(index, term);
    }

    // Any thread: before a request goes into the log.

    /** Stateless validation, to run before a request is proposed or read. */
    public Optional<EtcdError> validate(Request request) {
        return RequestRules.validate(request, settings.maxTxnOps());
    }

    /** Why a membership change would be rejected in the current local state, if at all. */
    public Optional<EtcdError> validate(MemberChange change) {
        return Optional.ofNullable(members.validate(change));
    }

    /** Whether enough members have started for a membership change (etcd's strict reconfiguration check). */
    public boolean hasEnoughStarted(MemberChange change) {
        return StartedMembers.areEnough(members.all(), change);
    }

    /** Whether a request changes nothing, so that {@link #read} answers it. */
    public static boolean isReadOnly(Request request) {
        return RequestRules.isReadOnly(request);
    }

    /** Whether a read-only request may be answered from local state at once. */
    public static boolean isSerializable(Request request) {
        return RequestRules.isSerializable(request);
    }

    /** What a request may add to the store at most, in bytes; 0 = nothing. */
    public static long cost(Request request) {
        return Quota.cost(request);
    }

    public Quota quota() {
        return new Quota(settings.quotaBytes(), store);
    }

    // Any thread: reads.

    /** The last compaction whose deletions are finished. */
    public long finishedCompactRevision() {
        return keyspace.finishedCompactRevision();
    }

    public IndexCache indexCache() {
        return keyspace.indexCache();
    }

    /** Answers a Range or a read-only Txn at one fixed revision. */
    public Outcome read(Request request) {
        return read(request, ReadBudget.ENDLESS);
    }

    /** The same, but fails if the response exceeds the budget. */
    public Outcome read(Request request, ReadBudget budget) {
        return read(Principal.NOBODY, request, budget);
    }

    /** The same with a permission check. Fails with AUTH_OLD_REVISION if users or roles changed during the read. */
    public Outcome read(Principal principal, Request request, ReadBudget budget) {
        Accounts accounts = auth.accounts();
        EtcdError error = rules.request(accounts, principal, request);
        if (error != null) {
            return new Outcome.Refused(error);
        }
        Outcome answer = request instanceof StandbyRequest.Status ? standby.status() : auth.query(request, accounts);
        if (answer != null) {
            return answer;
        }
        EtcdError stale = standby().mode().refusal();
        if (stale != null && !isSerializable(request) && !principal.isSelf()) { // health checks pass
            return new Outcome.Refused(stale);
        }
        Outcome outcome = reads.read(request, budget);
        boolean isOld = principal.authRevision() != 0
                && !principal.isSelf()
                && principal.authRevision() != auth.accounts().revision();
        return isOld ? new Outcome.Refused(EtcdError.AUTH_OLD_REVISION) : outcome;
    }

    /**
     * Computes a compaction's hash and caches it for {@link #hashKv}. Call after the
     * compaction is applied and before {@link #compactSome} deletes any of its revisions.
     *
     * @param previous the compact revision before it
     */
    public void hashCompaction(long previous, long revision) {
        boolean comparable = isAnyKeyAt(revision);
        compactionHashes.add(keyspace.hashOfCompaction(previous, revision), comparable);
    }

    /** The hashes of recent compactions that the corruption check may use, newest first. */
    public List<KeyspaceHash> compactionHashes() {
        return compactionHashes.comparable();
    }

    /**
     * Whether any key survives {@code revision}. If none does, etcd's hash depends on how far compaction has
     * progressed, so members must not be compared at that revision.
     */
    public boolean isAnyKeyAt(long revision) {
        return keyspace.anySurvives(revision);
    }

    /**
     * Returns {@code Response.HashKv} at {@code revision}, 0 = current. The hashes of recent compactions are
     * cached.
     */
    public Outcome hashKv(long revision) {
        return reads.hashKv(revision);
    }

    /**
     * The same for the corruption check. A compacted revision has two hashes, from before and after the compaction;
     * only hashes with the same compact revision are comparable.
     */
    public Outcome hashToCompare(long revision, long compactRevision) {
        return reads.hashToCompare(revision, compactRevision);
    }

    /** Hash of everything but the keys, as of the last entry applied. */
    public StateHash stateHash() {
        return stateHashes.newest();
    }

    /** The same as of an earlier entry; null if that entry is too old or not yet applied. */
    public @Nullable StateHash stateHashAt(long index) {
        return stateHashes.at(index);
    }

    /** {@code Response.Hash} over everything in the store. */
    public Outcome hash() {
        int hash = StoreHash.of(store);
        return isReleased
                ? new Outcome.Refused(EtcdError.TIMEOUT)
                : new Outcome.Done(new Response.Hash(keyspace.revision(), hash));
    }

    /** The version that an event replaced; null if the event created the key or that version is compacted. */
    public @Nullable KeyValue prevKv(Event event) {
        return keyspace.before(event);
    }

    public History history() {
        return new History(keyspace);
    }

    public HeapAccount heap() {
        return heap;
    }

    public TenantTallies tenants() {
        return tenants;
    }

    public boolean isReleased() {
        return isReleased;
    }

    // Any thread: permissions.

    /** For the page; it checks no permissions. */
    public KeyBrowser browser() {
        return new KeyBrowser(keyspace, leases);
    }

    /** Users and roles as applied here. */
    public Accounts accounts() {
        return auth.accounts();
    }

    /** Why {@code principal} lacks a privilege, or null. */
    public @Nullable EtcdError refusal(Principal principal, Privilege privilege) {
        return switch (privilege) {
            case AUTHENTICATED -> rules.named(accounts(), principal);
            case USER -> rules.existingUser(accounts(), principal);
            case ROOT -> rules.root(accounts(), principal);
        };
    }

    /** Why {@code principal} may not execute {@code request} in the current local state, or null. */
    public @Nullable EtcdError refusal(Principal principal, Request request) {
        return rules.request(accounts(), principal, request);
    }

    /** Why {@code principal} may not watch these keys, or null. */
    public @Nullable EtcdError watchRefusal(Principal principal, KeyRange range) {
        return rules.watch(accounts(), principal, range);
    }

    /** Why {@code principal} may not keep a lease alive, or null. */
    public @Nullable EtcdError keepAliveRefusal(Principal principal, long leaseId) {
        return rules.renew(accounts(), principal, leaseId);
    }

    /** Whether a member's own publication of its name and client URLs is applied here. */
    public boolean isPublished(long memberId) {
        return members().stream()
                .anyMatch(member ->
                        member.id() == memberId && !member.clientUrls().isEmpty());
    }

    /**
     * The caller of a request that a member forwards. A member may name itself, but not before it has published
     * itself: until then it serves from an empty store, with authentication off.
     */
    public Principal forwardedBy(long memberId, Principal named) {
        return named.isSelf() && !isPublished(memberId) ? Principal.NOBODY : named;
    }

    /** The principal to record in the log entry for a request of {@code principal}. */
    public Principal proposer(Principal principal, Request request) {
        return rules.proposer(accounts(), principal, request);
    }

    /** Why {@code principal} may not list these keys of a lease, or null. */
    public @Nullable EtcdError hearRefusal(Principal principal, Iterable<Bytes> keys) {
        return rules.listKeys(accounts(), principal, keys);
    }

    public long revision() {
        return keyspace.revision();
    }

    public long compactRevision() {
        return keyspace.compactRevision();
    }

    public long liveKeys() {
        return keyspace.liveKeys();
    }

    public long indexedKeys() {
        return keyspace.indexedKeys();
    }

    public long liveBytes() {
        return keyspace.liveBytes();
    }

    public Lineage lineage() {
        return meta.lineage().get();
    }

    public MetaRecords meta() {
        return meta;
    }

    public LastBackup lastBackup() {
        return backup.get();
    }

    /** Whether it has applied an entry of that term or a later one, and all entries up to that index. */
    public boolean hasApplied(long term, long index) {
        return appliedTerm >= term && appliedIndex >= index;
    }

    public long appliedTerm() {
        return appliedTerm;
    }

    public long appliedIndex() {
        return appliedIndex;
    }

    public List<Response.AlarmMember> alarms() {
        return alarms.active();
    }

    /** By ascending unsigned id. */
    public List<MemberRecord> members() {
        return members.all();
    }

    /** Ids of removed members, which must not rejoin. */
    public SortedSet<Long> removedMembers() {
        return members.removed();
    }

    /** Such as {@code 3.7.0}; empty until the leader has set it. */
    public String clusterVersion() {
        return members.clusterVersion();
    }

    /** The protocol that, according to the log, every member supports. Never decreases. */
    public Protocol protocol() {
        return members.protocol();
    }

    /** Null if no downgrade was ever requested. */
    public @Nullable Downgrade downgrade() {
        return members.downgrade();
    }

    public StandbyState standby() {
        return standby.state();
    }

    /** All leases by ascending id. */
    public List<Lease> leases() {
        return leases.all();
    }

    public @Nullable Lease lease(long id) {
        return leases.find(id);
    }

    /** The previous term's checkpoints (seconds by lease); empty unless the last applied entry is of {@code term}. */
    public Map<Long, Long> inheritedCheckpoints(long term) {
        return leaseCheckpoints.inheritedBy(term);
    }

    /** The keys attached to a lease, in key order. It changes with the lease. */
    public Collection<Bytes> leaseKeys(long id) {
        return leases.keys(id);
    }
}
