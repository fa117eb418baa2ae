package dev.akkad.backup.run;

import dev.akkad.backup.Catalog;
import dev.akkad.backup.Heartbeat;
import dev.akkad.backup.Origin;
import dev.akkad.backup.TargetRecord;
import dev.akkad.client.Deadline;
import dev.akkad.client.RpcException;
import dev.akkad.lineage.Lineage;
import dev.akkad.lineage.Relation;
import dev.akkad.toolkit.daemon.Source;
import dev.akkad.toolkit.parser.Failure;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Decides whether the cluster of one connection may take a target over from its owner. It writes nothing. */
final class Succession {
    private static final Duration POLL = Duration.ofSeconds(2);

    /** An older release writes no heartbeat, so its newest object stands for one. */
    private static final Duration SILENCE_WITHOUT_HEARTBEAT = Duration.ofMinutes(1);

    /** With {@code --once}; above the time for which any process counts as running. */
    private static final Duration WAIT_MAX = Duration.ofMinutes(4);

    /** The cause of a refusal that another endpoint, or the same cluster later, may not get. */
    static final class RefusedException extends Exception {
        private static final long serialVersionUID = 1L;
    }

    /** When another process was last heard of, and the silence after which it has stopped. */
    private record Sign(Instant time, Duration silence) {
        Instant end() {
            return time.plus(silence);
        }
    }

    private final Run run;
    private final Source source;
    private @Nullable Sign awaited;
    private Deadline silenceEnds = Deadline.NEVER;

    Succession(Run run, Source source) {
        this.run = run;
        this.source = source;
    }

    /**
     * @param former the clusters of the recent generations
     * @param written when the newest changes arrived
     * @return false if it has waited for the owner to stop, and all must be checked again
     */
    boolean permits(Origin cluster, Origin owner, List<Origin> former, Catalog catalog, Instant written)
            throws IOException, RpcException, Failure, InterruptedException {
        Relation relation = cluster.at(0).relationTo(owner.at(0));
        if (relation == Relation.SAME
                || owner.id().equalsIgnoreCase(run.settings().takesOverFrom())) {
            return true;
        }
        boolean wasOwner = former.stream().anyMatch(cluster::hasIdsOf);
        // A successor from a snapshot file names no parent. One that was founded empty is an operator's choice.
        boolean returns = wasOwner && owner.lineage().snapshot() != Lineage.NO_SNAPSHOT;
        if (relation == Relation.UNRELATED && awaited == null && !returns && !isRestored(cluster, former, catalog)) {
            throw refusal(owner, "cluster " + cluster + " is not known to be restored from it");
        }
        // An owner that outlived the restore has been cloned, and a short silence is more likely an outage.

        long born = cluster.lineage().kind() == Lineage.Kind.PROMOTED
                ? 0
                : cluster.lineage().timeMillis();
        Function<Heartbeat, Duration> silence =
                beat -> born != 0 && beat.time().toEpochMilli() > born ? beat.expected() : beat.next();
        // A job's last run may have been for this very cluster.
        boolean mayBeOwner = wasOwner || relation == Relation.UNKNOWN;
        return hasStopped(
                lastSign(catalog, mayBeOwner ? Heartbeat::running : silence, written),
                () -> refusal(owner, "that cluster is still being backed up"));
    }

    /** A process that has exited for its outdated recipients is restarted with them, and must not bring them back. */
    boolean permitsRecipients(TargetRecord record, Catalog catalog) throws Failure, InterruptedException {
        run.tenure().requireOwnRecipients(record);
        if (record.hasTwoSources()
                && !run.settings().hasTwoRecipientFlags()
                && !run.repository()
                        .recipients()
                        .abbreviations()
                        .containsAll(record.abbreviationsOf(record.recipients()))) {
            throw new Failure(
                            Failure.ERROR,
                            "this run would drop a recipient of "
                                    + run.repository().storage())
                    .withHint(
                            "akkadctl: pass both --encrypt-to and --recipients-file; they may name the same recipient");
        }
        long own = run.repository().recipients().id();
        boolean isFormer =
                own != record.recipients() && !record.abbreviationsOf(own).isEmpty();
        return !isFormer
                || hasStopped(
                        lastSign(catalog, Succession::untilRestart, Instant.EPOCH),
                        () -> run.tenure().outdatedRecipients(record));
    }

    /** A service that was stopped is expected again soon. */
    private static Duration untilRestart(Heartbeat beat) {
        return beat.expected().compareTo(WAIT_MAX) < 0 ? beat.expected() : beat.running();
    }

    private boolean isRestored(Origin cluster, List<Origin> former, Catalog catalog)
            throws IOException, RpcException, InterruptedException {
        return former.stream().anyMatch(other -> cluster.at(0).relationTo(other.at(0)) == Relation.DESCENDED)
                || cluster.lineage().snapshot() != Lineage.NO_SNAPSHOT
                        && new RestoredKeys(run.repository(), catalog, source).exist();
    }

    private Sign lastSign(Catalog catalog, Function<Heartbeat, Duration> silence, Instant written) {
        List<Heartbeat> beats = catalog.heartbeats(catalog.newestGeneration());
        Map<Long, Heartbeat> byProcess = new HashMap<>();
        beats.forEach(beat -> byProcess.put(beat.process(), beat));
        return byProcess.values().stream()
                .filter(beat -> !run.heartbeats().isOwn(beat))
                .map(beat -> new Sign(beat.time(), silence.apply(beat)))
                .max(Comparator.comparing(Sign::end))
                .orElse(new Sign(
                        written,
                        beats.isEmpty() && !run.tenure().wasGranted() ? SILENCE_WITHOUT_HEARTBEAT : Duration.ZERO));
    }

    /** Measures the silence itself too, in case that the other's clock is ahead. */
    private boolean hasStopped(Sign sign, Supplier<Failure> refusal) throws Failure, InterruptedException {
        Duration left = Duration.between(run.clocks().earlier(Instant.now()), sign.end());
        if (left.isNegative() || sign.silence().isZero() || sign.equals(awaited) && silenceEnds.isOver()) {
            return true;
        }
        if (awaited != null && sign.time().isAfter(awaited.time())
                || run.settings().once() && sign.silence().compareTo(WAIT_MAX) > 0) {
            throw refusal.get();
        }
        if (!sign.equals(awaited)) {
            awaited = sign;
            silenceEnds = Deadline.after(sign.silence());
            run.workspace()
                    .log("another process wrote to the target at " + sign.time() + "; waiting until " + sign.end()
                            + " to see whether it has stopped");
        }
        Deadline.after(POLL).await();
        return false;
    }

    private Failure refusal(Origin owner, String reason) {
        return new Failure(
                        Failure.ERROR,
                        "another cluster is backed up to %s: it belongs to cluster %s, and %s"
                                .formatted(run.repository().storage(), owner, reason))
                .withHint("akkadctl: each cluster needs its own target. Only if this one replaces the owner,"
                        + " add --take-over-from " + owner.id())
                .withCause(new RefusedException());
    }
}
