package dev.akkad.sim.check;

import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A client's request, reduced to what the checks need. Keys and values are ASCII text. */
public sealed interface Action {
    /**
     * Reads keys in [from, to).
     *
     * @param revision state to read, 0 = latest
     */
    record Read(String from, String to, long revision, boolean serializable) implements Action {
        /** A linearizable read of one key. */
        public static Read of(String key) {
            return new Read(key, key + '\0', 0, false);
        }

        @Override
        public String toString() {
            String keys = to.equals(from + '\0') ? from : "the keys from " + from + " up to " + to;
            return (serializable ? "serializable read of " : "read of ")
                    + keys
                    + (revision == 0 ? "" : " as of revision " + revision);
        }
    }

    /** Makes all changes at one revision if every guard holds, none otherwise. A key appears in at most one change. */
    record Write(List<Guard> guards, List<Change> changes) implements Action {
        public static Write put(String key, String value) {
            return new Write(List.of(), List.of(new Put(key, value)));
        }

        public static Write delete(String key) {
            return new Write(List.of(), List.of(new Delete(key)));
        }

        /** Puts only if the key was last changed at {@code modRevision}, 0 = is absent. */
        public static Write swap(String key, long modRevision, String value) {
            return new Write(List.of(new Guard(key, modRevision)), List.of(new Put(key, value)));
        }

        boolean onlyDeletes() {
            return changes.stream().allMatch(Delete.class::isInstance);
        }

        @Override
        public String toString() {
            String condition = guards.stream().map(Guard::toString).collect(Collectors.joining(" and "));
            return changes.stream().map(Change::toString).collect(Collectors.joining(" and "))
                    + (guards.isEmpty() ? "" : " if " + condition);
        }
    }

    /** @param modRevision the key's required mod revision, 0 = absent */
    record Guard(String key, long modRevision) {
        boolean holdsFor(Result.@Nullable Version version) {
            return modRevision == (version == null ? 0 : version.modRevision());
        }

        @Override
        public String toString() {
            return key + (modRevision == 0 ? " is absent" : " was last changed at revision " + modRevision);
        }
    }

    /** One change of one key. */
    sealed interface Change {
        String key();
    }

    /** @param value unique in the whole history, by which the checks recognise the write */
    record Put(String key, String value) implements Change {
        @Override
        public String toString() {
            return "put of " + key + " = " + value;
        }
    }

    record Delete(String key) implements Change {
        @Override
        public String toString() {
            return "delete of " + key;
        }
    }
}
