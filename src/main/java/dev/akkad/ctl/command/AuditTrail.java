package dev.akkad.ctl.command;

import dev.akkad.wire.pb.clientspb.AuditChange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The changes of one key, from the lines of all members. The deletion of an interval may have found the key gone. The
 * store's history settles that; before the last compaction, the first deletion after a put is the one.
 */
final class AuditTrail {
    private final NavigableMap<Long, AuditChange> changes = new TreeMap<>();
    private final Set<Long> uncertain = new HashSet<>();
    private final List<AuditChange> attempts = new ArrayList<>();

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
            if (known.contains(change.getRevision())
                    || !change.getDeletion()
                    || isOwnDeletion
                    || previous != null && !previous.getDeletion()) {
                changes.put(change.getRevision(), change);
                previous = change;
            } else if (previous == null) {
                changes.put(change.getRevision(), change);
                uncertain.add(change.getRevision());
            }
        }
    }

    /** Whether no line shows that the key existed before this deletion. */
    boolean isUncertain(AuditChange change) {
        return uncertain.contains(change.getRevision());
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
