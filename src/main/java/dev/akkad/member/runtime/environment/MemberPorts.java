package dev.akkad.member.runtime.environment;

import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.runtime.supervision.BehaviorDecorator;
import dev.akkad.member.runtime.supervision.ExitReason;
import dev.akkad.store.records.CheckpointStore;
import dev.akkad.store.state.TableStore;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * A member's external dependencies besides its transport; the simulation replaces them.
 *
 * @param incoming where snapshots are received
 * @param stores opens the state machine's store
 * @param upkeep background work on the disk
 * @param cluster the Akka Cluster of the Raft members
 * @param fatal ends the member with the given reason
 * @param behaviorDecorator wraps actors, for fault injection
 */
public record MemberPorts(
        Incoming incoming,
        StoreSource stores,
        Upkeep upkeep,
        ClusterView cluster,
        BiConsumer<ExitReason, String> fatal,
        BehaviorDecorator behaviorDecorator) {

    /** Without a behavior decorator. */
    public MemberPorts(
            Incoming incoming,
            StoreSource stores,
            Upkeep upkeep,
            ClusterView cluster,
            BiConsumer<ExitReason, String> fatal) {
        this(incoming, stores, upkeep, cluster, fatal, BehaviorDecorator.NONE);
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

    /** Background work on the disk, in steps that the caller paces. By default there is nothing to do. */
    public interface Upkeep {
        /** For a store in memory. */
        Upkeep NONE = new Upkeep() {};

        /** Measures the free disk space; also called while nothing is written. */
        default void measure() throws IOException {}

        /** Whether twice the space at which puts stop was free at the last measurement. Does not block. */
        default boolean hasAmpleSpace() {
            return true;
        }

        /** Frees some space of compacted revisions, if they take too much. Returns whether there may be more. */
        default boolean reclaim() throws IOException {
            return false;
        }

        /** Begins to free all such space. */
        default TableStore.Steps defragment() throws IOException {
            return () -> false;
        }

        /** Verifies about {@code bytesMax} more of the stored values. Returns false if that ended a pass over all. */
        default boolean scrub(long bytesMax) throws IOException {
            return false;
        }

        /** @param listener gets the first read of the store that fails, whoever made it, on that reader's thread */
        default void onDamage(Consumer<IOException> listener) {}
    }

    /** Keeps the Akka Cluster in step with Raft's membership. Raft never waits for it. */
    public interface ClusterView {
        void leaderChanged(long leader, boolean selfLeads);

        void membersChanged(List<MemberRecord> members);
    }
}
