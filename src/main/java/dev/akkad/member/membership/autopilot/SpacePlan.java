package dev.akkad.member.membership.autopilot;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Decides what one member does about NOSPACE alarms. Pure; a step that had no effect is planned again later. */
final class SpacePlan {
    private static final long ROOM_MILLIS = 10_000;
    private static final long COMPACTION_PAUSE_MILLIS = 5_000;
    private static final long DEFRAGMENTATION_PAUSE_MILLIS = 60_000;
    private static final long NEVER = Long.MAX_VALUE;

    /**
     * @param alarmed the ids with a NOSPACE alarm
     * @param isServing false for a standby, whose compactions must be its source's
     */
    record Cluster(
            List<Long> alarmed, Collection<Long> members, Collection<Long> removed, boolean leads, boolean isServing) {}

    /** This member's store and disk. */
    record Store(long revision, long compactRevision, long bytes, long bytesInUse, boolean hasDiskRoom) {}

    sealed interface Step {}

    record Defragment() implements Step {}

    record Compact(long revision) implements Step {}

    record Clear(long memberId) implements Step {}

    record Wait(String reason) implements Step {}

    private final long self;
    private final long quotaBytes;
    private final Duration retention;
    private final RevisionSamples revisions;
    private long clearMillis = NEVER;
    private long nextCompactionMillis = Long.MIN_VALUE;
    private long nextDefragmentationMillis = Long.MIN_VALUE;
    private long defragmentedCompaction = Long.MIN_VALUE;

    /**
     * @param quotaBytes not positive = none
     * @param retention zero = never compact
     */
    SpacePlan(long self, long quotaBytes, Duration retention) {
        this.self = self;
        this.quotaBytes = quotaBytes;
        this.retention = retention;
        this.revisions = new RevisionSamples(retention.toMillis());
    }

    /** Call it also on followers and without an alarm, so that a new leader knows how far it may compact. */
    List<Step> next(long nowMillis, Cluster cluster, Store store) {
        revisions.add(nowMillis, store.revision());
        List<Step> steps = new ArrayList<>();
        boolean isAlarmed = cluster.alarmed().contains(self);
        Optional<String> shortage = shortage(store);
        // A full member without an alarm would raise the next one.
        if (isAlarmed || shortage.isPresent() && !cluster.alarmed().isEmpty()) {
            defragment(nowMillis, store).ifPresent(steps::add);
        }
        if (!isAlarmed || shortage.isPresent()) {
            clearMillis = NEVER;
        }
        if (isAlarmed) {
            steps.add(shortage.isPresent() ? new Wait("NOSPACE stays while " + shortage.get()) : clearOwn(nowMillis));
        }
        if (cluster.leads()) {
            cluster.alarmed().stream().filter(id -> id != self).forEach(id -> steps.add(clearOther(id, cluster)));
            if (cluster.alarmed().stream().anyMatch(cluster.members()::contains)) {
                compact(nowMillis, cluster, store).ifPresent(steps::add);
            }
        }
        return steps;
    }

    private Optional<String> shortage(Store store) {
        if (quotaBytes > 0 && store.bytes() >= quotaBytes - quotaBytes / 10) {
            return Optional.of("keys and their history take 90 % of this member's quota");
        }
        return store.hasDiskRoom()
                ? Optional.empty()
                : Optional.of("this member's disk has less than twice the free space at which puts stop");
    }

    private Optional<Step> defragment(long nowMillis, Store store) {
        boolean isRetryDue = store.bytes() > store.bytesInUse() && nowMillis >= nextDefragmentationMillis;
        if (store.compactRevision() == defragmentedCompaction && !isRetryDue) {
            return Optional.empty();
        }
        defragmentedCompaction = store.compactRevision();
        nextDefragmentationMillis = nowMillis + DEFRAGMENTATION_PAUSE_MILLIS;
        return Optional.of(new Defragment());
    }

    private Step clearOwn(long nowMillis) {
        clearMillis = Math.min(clearMillis, nowMillis + ROOM_MILLIS);
        if (nowMillis < clearMillis) {
            return new Wait("NOSPACE ends when this member has had room for 10 s");
        }
        clearMillis = NEVER;
        return new Clear(self);
    }

    private static Step clearOther(long id, Cluster cluster) {
        if (cluster.removed().contains(id)) {
            return new Clear(id);
        }
        return new Wait(
                cluster.members().contains(id)
                        ? "member %x clears its NOSPACE alarm when it runs with --autopilot and has room".formatted(id)
                        : "%x has a NOSPACE alarm but never was a member; an operator must disarm it".formatted(id));
    }

    private Optional<Step> compact(long nowMillis, Cluster cluster, Store store) {
        long compacted = Math.max(1, store.compactRevision());
        if (store.revision() <= compacted || nowMillis < nextCompactionMillis) {
            return Optional.empty();
        } else if (!cluster.isServing()) {
            return Optional.of(new Wait("a standby compacts only when its source does"));
        } else if (retention.isZero()) {
            return Optional.of(new Wait("history is not compacted without --nospace-compaction-retention"));
        } else if (revisions.expired() <= compacted) {
            return Optional.of(new Wait("no history is known to be older than --nospace-compaction-retention yet"));
        }
        nextCompactionMillis = nowMillis + COMPACTION_PAUSE_MILLIS;
        return Optional.of(new Compact(revisions.expired()));
    }
}
