package dev.akkad.store;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The directory entries of a {@link TracedDisk}. A change is certain only once its directory is synced. Until then any
 * of them may be lost, a rename as a whole; only changes of the same name keep their order.
 * The sync of a file does not make its name durable.
 */
final class TracedNames {
    /** A file, directory or symbolic link. */
    record Inode(int number, boolean isDirectory, @Nullable Path target) {}

    private record Name(Inode directory, String name) {}

    /** Without {@code from} a creation, without {@code to} a deletion. */
    record Change(
            int number,
            Inode inode,
            @Nullable Name from,
            @Nullable Name to) {
        boolean isDeletion() {
            return to == null;
        }

        private List<Name> names() {
            return from == null ? List.of(to) : to == null ? List.of(from) : List.of(to, from);
        }

        private void applyTo(Map<Name, Inode> entries) {
            entries.remove(from);
            if (to != null) {
                entries.put(to, inode);
            }
        }
    }

    private static final Inode ROOT = new Inode(-1, true, null);

    private final Path root;
    private final Map<Name, Inode> current = new HashMap<>();
    private final List<Change> changes = new ArrayList<>();
    private final Set<Change> durable = new HashSet<>();

    TracedNames(Path root) {
        this.root = root;
    }

    TracedNames copy() {
        TracedNames copy = new TracedNames(root);
        copy.current.putAll(current);
        copy.changes.addAll(changes);
        copy.durable.addAll(durable);
        return copy;
    }

    /** Follows symbolic links. */
    @Nullable
    Inode find(Path path) {
        Inode inode = path.equals(root) ? ROOT : current.get(name(path));
        return inode == null || inode.target == null ? inode : find(path.resolveSibling(inode.target));
    }

    private Name name(Path path) {
        return new Name(find(path.getParent()), path.getFileName().toString());
    }

    Inode create(Path path, boolean isDirectory, @Nullable Path target) {
        Inode inode = new Inode(changes.size(), isDirectory, target);
        change(inode, null, name(path));
        return inode;
    }

    void link(Path existing, Path added) {
        change(find(existing), null, name(added));
    }

    void rename(Path from, Path to) {
        change(current.get(name(from)), name(from), name(to));
    }

    void delete(Path path) {
        change(current.get(name(path)), name(path), null);
    }

    private void change(Inode inode, @Nullable Name from, @Nullable Name to) {
        Change change = new Change(changes.size(), inode, from, to);
        change.applyTo(current);
        changes.add(change);
    }

    /** A rename between directories counts as a change of its target's. */
    void sync(Inode inode) {
        durable.addAll(withPredecessors(change -> inode.equals(change.names().get(0).directory)));
    }

    void syncAll() {
        durable.addAll(changes);
    }

    /** The chosen changes that are not yet durable, and those that must reach the disk before them. */
    private Set<Change> withPredecessors(Predicate<Change> chosen) {
        Set<Change> found = new HashSet<>();
        Set<Name> needed = new HashSet<>();
        for (int i = changes.size() - 1; i >= 0; i--) {
            Change change = changes.get(i);
            if (!durable.contains(change) && (chosen.test(change) || !Collections.disjoint(needed, change.names()))) {
                found.add(change);
                needed.addAll(change.names());
            }
        }
        return found;
    }

    /** The tree after a power cut, by path. @param survives asked for each change that is not durable */
    SortedMap<Path, Inode> tree(Predicate<Change> survives) {
        Set<Change> lucky = withPredecessors(survives);
        Map<Name, Inode> entries = new HashMap<>();
        changes.stream()
                .filter(change -> durable.contains(change) || lucky.contains(change))
                .forEach(change -> change.applyTo(entries));
        SortedMap<Path, Inode> tree = new TreeMap<>();
        collect(entries, ROOT, root, tree);
        return tree;
    }

    private static void collect(Map<Name, Inode> entries, Inode directory, Path path, Map<Path, Inode> tree) {
        entries.forEach((name, inode) -> {
            if (name.directory.equals(directory)) {
                tree.put(path.resolve(name.name), inode);
                collect(entries, inode, path.resolve(name.name), tree);
            }
        });
    }
}
