package dev.akkad.member;

import dev.akkad.machine.EtcdError;
import dev.akkad.machine.Machine;
import dev.akkad.machine.Outcome;
import dev.akkad.machine.Protocol;
import dev.akkad.member.auth.Identities;
import dev.akkad.member.meter.MemberMeters;
import dev.akkad.member.watch.WatchLane;
import dev.akkad.store.CheckpointStore;
import java.io.IOException;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * What the actors of one member share and what outlives each of them: settings, ports, and the requests in flight.
 *
 * <p>Everything here is either immutable or made for many threads. The volatile pictures ({@code raftView},
 * {@code machine}) have one writer each.
 */
final class MemberContext {

    private static final long MILLIS_PER_SECOND = 1000;

    private final MemberSettings settings;
    private final BooleanSupplier spaceLow;
    private final Clock clock;
    private final LongSupplier ids;
    private final RandomGenerator random;

    final Identities identities;
    final MemberMeters meters = new MemberMeters();
    final Pending pending;
    final Opening opening = new Opening(this);
    final ChangeRequests changes = new ChangeRequests();
    final Connections connections = new Connections();
    final Protocols protocols = new Protocols();
    /** Hash of the snapshot that the data directory was restored from, 0 = none. */
    volatile long source;

    final AnswerMemory answers = new AnswerMemory();
    final Intake<Proposal> proposals = new Intake<>();
    final Intake<PendingRead> reads = new Intake<>();
    final ConfirmedReads confirmedReads = new ConfirmedReads();
    final WatchLane watches = new WatchLane();
    /** By name. */
    final ConcurrentMap<String, ReaderLane> readerLanes = new ConcurrentHashMap<>();

    /** Compactions whose clients wait until the store is rid of what they removed. */
    final Queue<KeyspaceActor.Compaction> compactions = new ConcurrentLinkedQueue<>();
    /** Requests to have the store rewritten; those that are answered leave with the next one. */
    final Queue<Long> defragments = new ConcurrentLinkedQueue<>();
    /** Rewritings that Reclaimer has not begun. */
    final Queue<ReclaimCommand.Defragment> rewritings = new ConcurrentLinkedQueue<>();

    final LeaseManager.Unfinished leaseWork = new LeaseManager.Unfinished();

    volatile RaftView raftView = new RaftView(0, 0, 0, 0, 0, false);
    volatile @Nullable Machine machine;
    /** The machine of KeyspaceActor's present life: members are compared by it even before clients are shown it. */
    volatile @Nullable Machine opened;

    volatile long appliedIndex;
    /** Size of the log in memory. */
    volatile long logBytes;

    volatile boolean stopping;
    /** Whether it has heard that it was removed from the cluster. */
    volatile boolean isRemoved;
    /** Whether the member is to make itself a cluster of one: until it has, once for each process. */
    volatile boolean isForcedAlone;
    /** {@link dev.akkad.raft.Raft#isChangeConfirmed}, of the last change that the machine can have applied. */
    volatile boolean changeConfirmed;
    /** Whether this process has been found not to differ from the others, or was not to be compared. */
    volatile boolean comparedFirst;

    /** Whoever opens the next one closes it. */
    private volatile @Nullable CheckpointStore store;

    private volatile boolean storeReplaced;
    private volatile @Nullable PeerTransport transport;

    MemberContext(
            MemberSettings settings, BooleanSupplier spaceLow, Clock clock, LongSupplier ids, RandomGenerator random) {
        this.settings = settings;
        this.pending = new Pending(settings.limits().queues());
        this.isForcedAlone = settings.reconfiguration().alone();
        this.spaceLow = spaceLow;
        this.clock = clock;
        this.ids = ids;
        this.random = random;
        this.identities =
                new Identities(settings.auth(), clock::monotonicMillis, () -> clock.wallMillis() / MILLIS_PER_SECOND);
    }

    MemberSettings settings() {
        return settings;
    }

    /** There before the first actor starts; a rebuilt actor system brings its own. */
    PeerTransport transport() {
        PeerTransport current = transport;
        if (current == null) {
            throw new IllegalStateException("no transport before the actor system");
        }
        return current;
    }

    void transport(PeerTransport started) {
        transport = started;
    }

    /** The machine's store, null until KeyspaceActor has opened it, also after a snapshot was adopted. */
    @Nullable
    CheckpointStore store() {
        return storeReplaced ? null : store;
    }

    void store(CheckpointStore opened) {
        store = opened;
        storeReplaced = false;
    }

    /** Another one has its place on disk, and is not open yet: what it holds says nothing any more. */
    void storeReplaced() {
        storeReplaced = true;
    }

    void closeStore() throws IOException {
        CheckpointStore open = store;
        if (open != null) {
            open.close();
        }
    }

    /** Index up to which the store on disk holds the machine, 0 = not open yet. */
    long durableIndex() {
        CheckpointStore open = store();
        return open == null ? 0 : open.durableIndex();
    }

    /** Whether the disk has so little space left that nothing may grow. */
    boolean spaceLow() {
        return spaceLow.getAsBoolean();
    }

    Clock clock() {
        return clock;
    }

    RandomGenerator random() {
        return random;
    }

    /** A request id that no other member and no earlier life of this one has used. */
    long nextId() {
        return ids.getAsLong();
    }

    /** Current revision of the store as applied here, 1 = empty. */
    long revision() {
        Machine current = machine;
        return current == null ? 1 : current.revision();
    }

    /** −1 = never compacted. */
    long compactRevision() {
        Machine current = machine;
        return current == null ? -1 : current.compactRevision();
    }

    /** Whether every member can read what belongs to {@code protocol}: only then may such an entry be proposed. */
    boolean allSpeak(Protocol protocol) {
        Machine current = machine;
        return protocols.allSpeak(protocol, current == null ? Protocol.FIRST : current.protocol());
    }

    boolean leads() {
        return raftView.leader() == settings.memberId();
    }

    void refuse(long id, EtcdError error) {
        pending.complete(id, new Outcome.Refused(error));
    }
}
