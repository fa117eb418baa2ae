package dev.akkad.server;

import dev.akkad.member.LastWrites;
import dev.akkad.member.peer.remote.ClusterNode;
import dev.akkad.member.runtime.supervision.ExitReason;
import dev.akkad.server.flags.EtcdUrl;
import dev.akkad.store.directory.Supersession;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** A member that has been started. Thread-safe; only {@link #reloadCertificates} may block. */
public interface RunningMember {
    long memberId();

    /** Completes once clients are served, which for a new member takes a leader. */
    CompletionStage<Void> ready();

    /** Completes with the URL of its page once that listens; empty if it has none, or the page cannot listen. */
    default CompletionStage<Optional<EtcdUrl>> page() {
        return CompletableFuture.completedStage(Optional.empty());
    }

    /** The Akka Cluster as this member sees it; for display only, never for decisions. */
    default List<ClusterNode> cluster() {
        return List.of();
    }

    /**
     * @param why {@link ExitReason#DAMAGED} or {@link ExitReason#REPLACED}
     * @param history of its data; 0 = not known
     */
    record Disqualification(ExitReason why, String reason, long history) {}

    /** With {@code --autopilot}: completes, in place of the termination, when its files cannot serve any more. */
    default CompletionStage<Disqualification> disqualification() {
        return new CompletableFuture<>();
    }

    /** With {@code --autopilot}: passes on what the process has learned before this member started. */
    default void founded(Map<String, Long> nonces) {}

    /** Whether it may have founded a cluster alone. */
    default boolean mayBeLoneFounder() {
        return false;
    }

    /** See {@code Summonses#obey}. */
    default void obeySummons(Set<Long> dismissed, Consumer<Supersession> stop) {}

    /** Reads the TLS files again, for new connections. */
    default void reloadCertificates() {}

    /**
     * Completes with an {@code ExitCode} once everything the member holds is released: 0 after {@link #stop} or when it
     * was removed from the cluster, another code when it cannot go on, or has left answered entries behind.
     */
    CompletionStage<Integer> termination();

    /**
     * Asks the member to transfer leadership and stop; {@link #termination} completes when it has. The process waits
     * less than two seconds for that, unless the {@link #lastWrites} need more.
     */
    void stop();

    /** What it still owes its disk; empty while it has no journal open. */
    default Optional<LastWrites> lastWrites() {
        return Optional.empty();
    }
}
