package dev.akkad.tools.backup.undo;

import com.google.protobuf.ByteString;
import dev.akkad.tools.backup.undo.State.Version;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Decides what an undo does to each key. */
final class Plan {
    /** In the order of a preview. */
    enum Action {
        DELETE,
        CREATE,
        UPDATE,
        SKIP_WRITTEN,
        SKIP_LEASED,
        SKIP_LEASE_ENDED;

        boolean writes() {
            return compareTo(UPDATE) <= 0;
        }
    }

    /** @param modified the key's current mod revision, which guards the write; 0 if it is absent */
    record Step(Action action, ByteString key, Version wanted, long modified) {}

    private Plan() {}

    /**
     * Deletes come first. Keys return in the order of their creation, so that owners precede what they own.
     *
     * @param withLeases whether to touch leased keys: a lock that its holder has released would come back for good
     */
    static List<Step> of(State before, State after, State now, boolean withLeases) {
        return Stream.concat(before.keys().stream(), after.keys().stream())
                .distinct()
                .filter(key -> !before.get(key).hasContentOf(after.get(key))
                        && !before.get(key).hasContentOf(now.get(key)))
                .map(key -> new Step(
                        action(before.get(key), after.get(key), now.get(key), withLeases),
                        key,
                        before.get(key),
                        now.get(key).modified()))
                .sorted(Comparator.comparingLong((Step step) -> step.wanted().created())
                        .thenComparing(Step::key, ByteString.unsignedLexicographicalComparator()))
                .toList();
    }

    private static Action action(Version before, Version after, Version now, boolean withLeases) {
        if (now.modified() != after.modified() || !now.hasContentOf(after)) {
            return Action.SKIP_WRITTEN;
        }
        if (!withLeases && (before.lease() != 0 || now.lease() != 0)) {
            return Action.SKIP_LEASED;
        }
        if (!before.exists()) {
            return Action.DELETE;
        }
        return now.exists() ? Action.UPDATE : Action.CREATE;
    }
}
