package dev.akkad.tools.backup.run;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.lineage.Relation;
import dev.akkad.tools.backup.Catalog;
import dev.akkad.tools.backup.Heartbeat;
import dev.akkad.tools.backup.Origin;
import dev.akkad.tools.backup.TargetRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The rules for who owns a backup's target, as pure functions of what one attempt has found. {@link Succession} acts on
 * them, and docs/internals/operations.md has a diagram.
 *
 * <p>A stranger, which does not descend from the backup, is refused. A cluster that was restored from the backup takes
 * the target over once the owner's backup has stopped. So a clone, which is restored while production runs on, writes
 * nothing: it waits, and production's next heartbeat refuses it. It does take over if production's backup stays silent
 * for production's {@code --stale-after}, or for three heartbeats if that service was stopped or has no such limit.
 *
 * <p>A copy of the owner's disks has the owner's history, and is taken for the owner.
 */
record Ownership(Catalog catalog, TargetRecord record, Origin cluster) {
    /** An older release writes no heartbeat, so its newest object stands for one. */
    private static final Duration SILENCE_WITHOUT_HEARTBEAT = Duration.ofMinutes(1);

    /** The longest wait with {@code --once}. No process counts as running for that long. */
    private static final Duration WAIT_MAX = Duration.ofMinutes(4);

    sealed interface Decision {}

    /** The process may record its cluster as the owner, and write. */
    enum Granted implements Decision {
        NO_OWNER,
        SAME_HISTORY,
        NAMED_BY_OPERATOR,
        NO_FORMER_RECIPIENTS,
        OTHERS_STOPPED
    }

    /** The process writes nothing. It exits, unless it is a service that has been granted the target before. */
    enum Refused implements Decision {
        STRANGER,
        STILL_WRITTEN,
        TOO_LONG_FOR_ONCE
    }

    /** Another process was last heard of at that time, and counts as stopped after that silence. Try again soon. */
    record Wait(Instant heard, Duration silence) implements Decision {
        Instant end() {
            return heard.plus(silence);
        }
    }

    /** Only the cluster's keys can tell, and they are costly to read. Compare them, and ask again. */
    record CompareKeys() implements Decision {}

    enum Keys {
        NOT_COMPARED,
        FROM_THE_BACKUP,
        OTHER
    }

    /**
     * The process that asks, at the time of one attempt.
     *
     * @param now just before the target was listed
     * @param awaited the wait that an earlier attempt has begun
     * @param isWaitOver whether its silence has passed on this process's own timer
     */
    record Attempt(
            long process,
            Settings flags,
            boolean wasGranted,
            Instant now,
            Optional<Wait> awaited,
            boolean isWaitOver) {}

    /** Whether no id speaks against continuing after the last object. The caller must still compare its content. */
    boolean mayContinue(Origin ofLastObject) {
        boolean isTakenOver = isRecordCurrent() && otherOwner().isPresent();
        return !isTakenOver && !cluster.differsFrom(ofLastObject);
    }

    /**
     * Decides whether the cluster may begin a generation, and so become the owner.
     *
     * @param former the clusters of the recent generations, newest first
     * @param written when the newest changes arrived
     */
    Decision mayBegin(List<Origin> former, Instant written, Keys keys, Attempt attempt) {
        Origin owner = owner(former).orElse(null);
        if (owner == null) {
            return Granted.NO_OWNER;
        }
        Relation relation = cluster.relationTo(owner);
        if (relation == Relation.SAME) {
            return Granted.SAME_HISTORY;
        }
        if (owner.id().equalsIgnoreCase(attempt.flags().takesOverFrom())) {
            return Granted.NAMED_BY_OPERATOR;
        }
        boolean wasOwner = former.stream().anyMatch(cluster::hasIdsOf);
        // A former owner may return, unless its successor was founded empty, which only an operator can have admitted.
        boolean mayReturn = wasOwner && !isFoundedEmpty(owner);
        boolean descends = former.stream().anyMatch(other -> cluster.relationTo(other) == Relation.DESCENDED);
        boolean isKin = relation != Relation.UNRELATED || mayReturn || descends;
        if (!isKin && (isFoundedEmpty(cluster) || keys == Keys.OTHER)) {
            return Refused.STRANGER;
        }
        // etcd, and a cluster that was restored from a snapshot file, name no parent.
        if (!isKin && keys == Keys.NOT_COMPARED) {
            return new CompareKeys();
        }
        if (catalog.heartbeats(catalog.newestGeneration()).isEmpty() && !attempt.wasGranted()) {
            return await(new Wait(written, SILENCE_WITHOUT_HEARTBEAT), attempt);
        }
        // The heartbeats may be from this cluster's own job, and a wait for its next run would be a wait for this one.
        boolean mayBeOwner = wasOwner || relation == Relation.UNKNOWN;
        return awaitOthers(mayBeOwner ? Heartbeat::running : this::silenceOfOwner, attempt);
    }

    /** A process that has exited for its outdated recipients is restarted with them, and must not bring them back. */
    Decision mayEncryptTo(long recipients, Attempt attempt) {
        if (recipients == record.recipients()
                || record.abbreviationsOf(recipients).isEmpty()) {
            return Granted.NO_FORMER_RECIPIENTS;
        }
        // A service that was stopped is expected again soon.
        return awaitOthers(beat -> beat.expected().compareTo(WAIT_MAX) < 0 ? beat.expected() : beat.running(), attempt);
    }

    /** An older release ignores the record, and may have begun later generations for another cluster. */
    Optional<Origin> owner(List<Origin> former) {
        return record.owner()
                .filter(recorded -> isRecordCurrent() || recorded.hasIdsOf(cluster))
                .or(() -> former.stream().findFirst());
    }

    /** The recorded owner, if it is another cluster. A running backup then neither writes heartbeats nor deletes. */
    Optional<Origin> otherOwner() {
        return record.owner().filter(cluster::differsFrom);
    }

    /** An owner that outlived the restore has been cloned, and a short silence is more likely an outage. */
    private Duration silenceOfOwner(Heartbeat beat) {
        Lineage own = cluster.lineage();
        // A promoted standby keeps the time of its founding, which says nothing about when it branched.
        boolean knowsWhenItBranched = own.kind() != Lineage.Kind.PROMOTED && own.hasTime();
        boolean isClone = knowsWhenItBranched && beat.time().toEpochMilli() > own.timeMillis();
        return isClone ? beat.expected() : beat.next();
    }

    /** Of the other processes' last heartbeats, the one whose silence ends last decides. */
    private Decision awaitOthers(Function<Heartbeat, Duration> silence, Attempt attempt) {
        Map<Long, Heartbeat> lastByProcess = new HashMap<>();
        catalog.heartbeats(catalog.newestGeneration()).forEach(beat -> lastByProcess.put(beat.process(), beat));
        lastByProcess.remove(attempt.process());
        return lastByProcess.values().stream()
                .map(beat -> new Wait(beat.time(), silence.apply(beat)))
                .max(Comparator.comparing(Wait::end))
                .map(wait -> await(wait, attempt))
                .orElse(Granted.OTHERS_STOPPED);
    }

    private static Decision await(Wait wait, Attempt attempt) {
        boolean hasSignedOff = wait.silence().isZero();
        // The process measures the silence itself too, in case the other's clock is ahead.
        boolean isWaitedOut = attempt.isWaitOver() && attempt.awaited().equals(Optional.of(wait));
        if (hasSignedOff || isWaitedOut || attempt.now().isAfter(wait.end())) {
            return Granted.OTHERS_STOPPED;
        }
        if (attempt.awaited().map(Wait::heard).filter(wait.heard()::isAfter).isPresent()) {
            return Refused.STILL_WRITTEN;
        }
        if (attempt.flags().once() && wait.silence().compareTo(WAIT_MAX) > 0) {
            return Refused.TOO_LONG_FOR_ONCE;
        }
        return wait;
    }

    private boolean isRecordCurrent() {
        return record.content().getGeneration() >= catalog.newestGeneration();
    }

    private static boolean isFoundedEmpty(Origin origin) {
        return origin.lineage().snapshot() == Lineage.NO_SNAPSHOT;
    }
}
