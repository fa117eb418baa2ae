package dev.akkad.member.state;

import dev.akkad.member.ExitReason;
import dev.akkad.member.MemberInfo;
import dev.akkad.member.supervision.BehaviorDecorator;
import dev.akkad.store.CheckpointStore;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * A member's external dependencies besides its transport; the simulation replaces them.
 *
 * @param incoming where snapshots are received
 * @param stores opens the state machine's store
 * @param reclaim frees disk space, on a background thread
 * @param cluster the Akka Cluster of the Raft members
 * @param fatal ends the member with the given reason
 * @param behaviorDecorator wraps actors, for fault injection
 */
public record MemberPorts(
        Incoming incoming,
        StoreSource stores,
        Reclaim reclaim,
        ClusterView cluster,
        BiConsumer<ExitReason, String> fatal,
        BehaviorDecorator behaviorDecorator) {

    /** Without a behavior decorator. */
    public MemberPorts(
            Incoming incoming,
            StoreSource stores,
            Reclaim reclaim,
            ClusterView cluster,
            BiConsumer<ExitReason, String> fatal) {
        this(incoming, stores, reclaim, cluster, fatal, BehaviorDecorator.NONE);
    }

    /** Directories of received snapshots. */
    public interface Incoming {
        /** Opens one for a snapshot at {@code index}. */
        CheckpointStore.Incoming open(long index) throws IOException;

        /** Deletes all complete, unadopted snapshots except those in {@code wanted}. */
        void discard(Set<Long> wanted) throws IOException;
    }

    /** The machine's store on disk. */
    public interface StoreSource {
        /** Opens the store at its durable state; a previously opened instance becomes read-only. */
        CheckpointStore open() throws IOException;

        /** Replaces the store with the complete snapshot at {@code index}; {@link #open} then returns the new one. */
        void adopt(long index) throws IOException;
    }

    /** Returns disk space that compactions freed. */
    @FunctionalInterface
    public interface Reclaim {
        void run() throws IOException;

        /** Measures the free disk space; also called while nothing is written. */
        default void measure() throws IOException {}

        /** Reclaims all freed space now. */
        default void defragment() throws IOException {
            run();
        }
    }

    /** Keeps the Akka Cluster in step with Raft's membership. Raft never waits for it. */
    public interface ClusterView {
        void leaderChanged(long leader, boolean selfLeads);

        void membersChanged(List<MemberInfo> members);
    }
}
