package dev.akkad.tools.cli.command.monitor;

import dev.akkad.machine.wire.pb.clientspb.AuditChange;
import dev.akkad.tools.parser.Failure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The changes of one key, from the lines of all members. The deletion of an interval may have found the key gone. The
 * store's history settles that; before the last compaction, only logs that account for every revision since the put do.
 */
final class AuditTrail {
    private final NavigableMap<Long, AuditChange> changes = new TreeMap<>();

    /** By the revision of each uncertain deletion, that of the put before it; 0 = none is known. */
    private final Map<Long, Long> uncertain = new HashMap<>();

    private final List<AuditChange> attempts = new ArrayList<>();

    /** Deletions of intervals after the last change. They found the key only if an unlisted put had recreated it. */
    private final List<AuditChange> repeated = new ArrayList<>();

    /** @param known the revisions at which the key is known to have changed */
    AuditTrail(List<AuditChange> lines, Set<Long> known) {
        // By revision, because clocks differ. The later line wins: a restored cluster repeats revisions.
        NavigableMap<Long, AuditChange> candidates = new TreeMap<>();
        for (AuditChange line : lines.stream()
                .sorted(Comparator.comparing(AuditChange::getTime))
                .toList()) {
            if (line.getRevision() == 0) {
                attempts.add(line);
            } else {
                candidates.put(line.getRevision(), line);
            }
        }
        AuditChange previous = null;
        for (AuditChange change : candidates.values()) {
            boolean isOwnDeletion = change.getEnd().isEmpty()
                    && (change.getOp().isEmpty() || !change.getLease().isEmpty());
            if (known.contains(change.getRevision()) || !change.getDeletion() || isOwnDeletion) {
                changes.put(change.getRevision(), change);
                previous = change;
                repeated.clear();
            } else if (previous == null || !previous.getDeletion()) {
                changes.put(change.getRevision(), change);
                uncertain.put(change.getRevision(), previous == null ? 0 : previous.getRevision());
                previous = previous == null ? null : change;
            } else {
                repeated.add(change);
            }
        }
    }

    interface Logs {
        /** How many revisions between these two have a line that lists all their keys. */
        long count(long after, long before) throws Failure, InterruptedException;
    }

    /** Makes the newest deletions after a put certain where no revision in between is unaccounted for. */
    void settle(long limit, Logs logs) throws Failure, InterruptedException {
        if (!repeated.isEmpty()
                && !isAccounted(
                        changes.lastKey(), repeated.get(repeated.size() - 1).getRevision(), logs)) {
            for (AuditChange change : repeated) {
                changes.put(change.getRevision(), change);
                uncertain.put(change.getRevision(), 0L);
            }
        }
        for (long deleted : changes.descendingKeySet().stream().limit(limit).toList()) {
            long put = uncertain.getOrDefault(deleted, 0L);
            if (put > 0 && isAccounted(put, deleted, logs)) {
                uncertain.remove(deleted);
            }
        }
    }

    private static boolean isAccounted(long after, long before, Logs logs) throws Failure, InterruptedException {
        return before == after + 1 || logs.count(after, before) == before - after - 1;
    }

    boolean isUncertain(AuditChange change) {
        return uncertain.containsKey(change.getRevision());
    }

    /** What to add to a change; empty if it is certain. */
    String doubt(AuditChange change) {
        Long put = uncertain.get(change.getRevision());
        if (put == null) {
            return "";
        }
        return put == 0
                ? "; this key may not have existed"
                : "; this key may have been gone already: the logs do not list every key changed since revision " + put;
    }

    Optional<AuditChange> last() {
        return Optional.ofNullable(changes.lastEntry()).map(Map.Entry::getValue);
    }

    /** With the attempts among them whose result is unknown. */
    List<AuditChange> newestFirst(long limit) {
        List<AuditChange> newest = new ArrayList<>(
                changes.descendingMap().values().stream().limit(limit).toList());
        for (AuditChange attempt : attempts.subList((int) Math.max(0, attempts.size() - limit), attempts.size())) {
            long newer = newest.stream()
                    .takeWhile(change -> change.getTime().compareTo(attempt.getTime()) > 0)
                    .count();
            if (newer < limit) {
                newest.add((int) newer, attempt);
            }
        }
        return newest;
    }
}
