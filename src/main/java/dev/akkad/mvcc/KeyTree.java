package dev.akkad.mvcc;

import dev.akkad.base.Bytes;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The histories in key order, as a copy-on-write B+ tree: a reader that has read the root sees a consistent tree
 * without locking. Adding, settling or removing a key copies the path to it; updating a key, by far the most common
 * case, does not. See {@link KeyLeaf} for what settled keys are.
 *
 * <p>Hand-written for memory use and restart time: it needs no object per key and can be bulk-loaded. With a million
 * keys almost every key comparison is a cache miss, so inner nodes search their {@link KeyDigest} and compare whole
 * keys only to break ties.
 */
final class KeyTree {
    static final int FANOUT = 64;

    /** Node size after a bulk load, which leaves room for inserts. */
    static final int FILL = FANOUT - FANOUT / 8;

    /** A node and, when it had to be split, its right half. */
    record Grown(Node left, @Nullable Node right) {}

    interface LeafVisitor {
        /** Returns whether to go on. The bounds are those of {@link Node#visit}. */
        boolean visit(KeyLeaf leaf, @Nullable Bytes from, @Nullable Bytes to);
    }

    sealed interface Node permits KeyLeaf, Inner {
        Bytes first();

        /** Returns a copy in which the key is settled with this put, whether or not it was there. */
        Grown with(KeyHistory settled);

        /** Returns a copy without the key, or null if it would be empty. */
        @Nullable
        Node without(Bytes key);

        /** @param from inclusive, null = unbounded; @param to exclusive, null = unbounded */
        boolean visit(@Nullable Bytes from, @Nullable Bytes to, LeafVisitor visitor);
    }

    private static final class Inner implements Node {
        private final KeyDigest digest;
        private final Node[] children;

        private Inner(KeyDigest digest, Node[] children) {
            this.digest = digest;
            this.children = children;
        }

        static Inner of(Node... children) {
            return new Inner(KeyDigest.of(children.length, i -> children[i].first()), children);
        }

        @Override
        public Bytes first() {
            return children[0].first();
        }

        /** The child where {@code key} is, or would be. */
        int childFor(Bytes key) {
            int at = digest.ceiling(key, i -> children[i].first());
            boolean begins = at < children.length && children[at].first().equals(key);
            return begins ? at : Math.max(0, at - 1);
        }

        @Override
        public Grown with(KeyHistory settled) {
            int at = childFor(settled.key());
            Grown grown = children[at].with(settled);
            Node[] replaced = children.clone();
            replaced[at] = grown.left();
            if (grown.right() == null) {
                // The digest holds the children's first keys, which can change only in the leftmost child.
                boolean same = at > 0 || grown.left().first().equals(first());
                return new Grown(same ? new Inner(digest, replaced) : of(replaced), null);
            }
            Node[] more = inserted(replaced, at + 1, grown.right());
            if (more.length <= FANOUT) {
                return new Grown(of(more), null);
            }
            int cut = cut(at + 1, more.length);
            return new Grown(of(Arrays.copyOf(more, cut)), of(Arrays.copyOfRange(more, cut, more.length)));
        }

        @Override
        public @Nullable Node without(Bytes key) {
            int at = childFor(key);
            Node rest = children[at].without(key);
            if (rest == null) {
                return children.length == 1 ? null : new Inner(digest.without(at), removed(children, at));
            }
            Node[] replaced = children.clone();
            replaced[at] = rest;
            // The digest holds the children's first keys.
            return children[at].first().equals(key) ? of(replaced) : new Inner(digest, replaced);
        }

        @Override
        public boolean visit(@Nullable Bytes from, @Nullable Bytes to, LeafVisitor visitor) {
            int start = from == null ? 0 : childFor(from);
            int end = to == null ? children.length - 1 : childFor(to);
            for (int i = start; i <= end; i++) {
                if (!children[i].visit(i == start ? from : null, i == end ? to : null, visitor)) {
                    return false;
                }
            }
            return true;
        }
    }

    /** Null = empty. */
    private volatile @Nullable Node root;

    /** Bulk-loads a tree. */
    static KeyTree of(List<KeyLeaf> ascending) {
        KeyTree tree = new KeyTree();
        Node[] level = ascending.toArray(Node[]::new);
        while (level.length > 1) {
            level = parents(level);
        }
        tree.root = level.length == 0 ? null : level[0];
        return tree;
    }

    /** Divides the nodes evenly among the fewest parents of at most {@link #FILL}. */
    private static Node[] parents(Node[] nodes) {
        Node[] parents = new Node[(nodes.length + FILL - 1) / FILL];
        for (int i = 0; i < parents.length; i++) {
            int from = (int) ((long) nodes.length * i / parents.length);
            int to = (int) ((long) nodes.length * (i + 1) / parents.length);
            parents[i] = Inner.of(Arrays.copyOfRange(nodes, from, to));
        }
        return parents;
    }

    /** Of a settled key, a copy: changing it changes nothing until it is {@linkplain #attach attached}. */
    @Nullable
    KeyHistory find(Bytes key) {
        KeyLeaf leaf = leafFor(key);
        return leaf == null ? null : leaf.find(key);
    }

    private @Nullable KeyLeaf leafFor(Bytes key) {
        Node node = root;
        while (node instanceof Inner inner) {
            node = inner.children[inner.childFor(key)];
        }
        return (KeyLeaf) node;
    }

    /** Makes this the history of a key that was settled. */
    void attach(KeyHistory history) {
        Objects.requireNonNull(leafFor(history.key())).attach(history);
    }

    /** Packs a history of one put, of a new key or of one that had more. */
    void settle(KeyHistory history) {
        Node before = root;
        if (before == null) {
            root = KeyLeaves.of(history).get(0);
            return;
        }
        Grown grown = before.with(history);
        root = grown.right() == null ? grown.left() : Inner.of(grown.left(), grown.right());
    }

    /** Removes the history of a key that is in the tree. */
    void remove(Bytes key) {
        Node before = root;
        Node rest = before == null ? null : before.without(key);
        while (rest instanceof Inner inner && inner.children.length == 1) {
            rest = inner.children[0];
        }
        root = rest;
    }

    /** Visits [from, to) in key order until the visitor returns false; {@code to} null = to the end. */
    boolean visit(Bytes from, @Nullable Bytes to, Predicate<KeyHistory> visitor) {
        Node node = root;
        return node == null || node.visit(from, to, (leaf, begin, end) -> leaf.visitKeys(begin, end, visitor));
    }

    /** The keys of [from, to) that exist at this revision. */
    long count(Bytes from, @Nullable Bytes to, long atMain) {
        long[] count = {0};
        Node node = root;
        if (node != null) {
            node.visit(from, to, (leaf, begin, end) -> {
                count[0] += leaf.countKeys(begin, end, atMain);
                return true;
            });
        }
        return count[0];
    }

    /** Splits in the middle, except that appending leaves the left node nearly full, which suits ascending inserts. */
    static int cut(int insertedAt, int length) {
        return insertedAt == length - 1 ? length - 1 - FANOUT / 8 : length / 2;
    }

    private static <T> T[] inserted(T[] array, int at, T added) {
        T[] more = Arrays.copyOf(array, array.length + 1);
        System.arraycopy(array, at, more, at + 1, array.length - at);
        more[at] = added;
        return more;
    }

    private static <T> T[] removed(T[] array, int at) {
        T[] fewer = Arrays.copyOf(array, array.length - 1);
        System.arraycopy(array, at + 1, fewer, at, fewer.length - at);
        return fewer;
    }
}
