package dev.akkad.machine.mvcc;

import dev.akkad.base.Bytes;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The histories in key order, as a B+ tree that one thread changes and any thread reads without a lock. See {@link
 * KeyLeaf} for what settled keys are.
 *
 * <p>Adding or removing a key replaces its leaf by a copy, and so does settling a put that is unusually long. An inner
 * node is copied only when it gains or loses a child. So whichever nodes a reader meets, they hold every change that
 * was made before it read the root.
 *
 * <p>Hand-written for memory use and restart time: it needs no object per key and can be bulk-loaded.
 */
final class KeyTree {
    static final int FANOUT = 64;

    /** Node size after a bulk load, which leaves room for inserts. */
    static final int FILL = FANOUT - FANOUT / 8;

    /** A node with the separator before it, which is unused for the first. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Sibling(byte[] separator, Node node) {}

    /** A node and, when it had to be split, its right half. */
    record Grown(Node left, @Nullable Sibling right) {}

    interface LeafVisitor {
        /** Returns whether to go on. The bounds are those of {@link Node#visit}. */
        boolean visit(KeyLeaf leaf, @Nullable Bytes from, @Nullable Bytes to);
    }

    sealed interface Node permits KeyLeaf, Inner {
        /** Returns what takes its place once the key is settled with this put, whether or not the key was there. */
        Grown with(KeyHistory settled, KeyTree tree);

        /** Returns what takes its place without a deleted key, or null if that would be empty. */
        @Nullable
        Node without(Bytes key, KeyTree tree);

        /** @param from inclusive, null = unbounded; @param to exclusive, null = unbounded */
        boolean visit(@Nullable Bytes from, @Nullable Bytes to, LeafVisitor visitor);
    }

    private static final class Inner implements Node {
        private static final VarHandle CHILD = MethodHandles.arrayElementVarHandle(Node[].class);

        private final Separators separators;
        private final Node[] children;

        Inner(byte[][] separators, Node... children) {
            this.separators = new Separators(separators);
            this.children = children;
        }

        Node child(int at) {
            return (Node) CHILD.getAcquire(children, at);
        }

        @Override
        public Grown with(KeyHistory settled, KeyTree tree) {
            int at = separators.childFor(settled.key());
            Grown grown = children[at].with(settled, tree);
            Sibling right = grown.right();
            if (right == null) {
                return new Grown(replace(at, grown.left()), null);
            }

            byte[][] keys = inserted(separators.keys(), at, right.separator());
            Node[] more = inserted(children, at + 1, right.node());
            more[at] = grown.left();
            if (more.length <= FANOUT) {
                return new Grown(new Inner(keys, more), null);
            }
            int cut = cut(at + 1, more.length);
            return new Grown(part(keys, more, 0, cut), new Sibling(keys[cut - 1], part(keys, more, cut, more.length)));
        }

        private static Inner part(byte[][] keys, Node[] nodes, int from, int to) {
            return new Inner(Arrays.copyOfRange(keys, from, to - 1), Arrays.copyOfRange(nodes, from, to));
        }

        @Override
        public @Nullable Node without(Bytes key, KeyTree tree) {
            int at = separators.childFor(key);
            Node rest = children[at].without(key, tree);
            if (rest != null) {
                return replace(at, rest);
            }
            if (children.length == 1) {
                return null;
            }
            int separator = Math.max(0, at - 1);
            tree.grow(-separators.keys()[separator].length);
            return new Inner(removed(separators.keys(), separator), removed(children, at));
        }

        private Inner replace(int at, Node child) {
            if (children[at] != child) {
                CHILD.setRelease(children, at, child);
            }
            return this;
        }

        @Override
        public boolean visit(@Nullable Bytes from, @Nullable Bytes to, LeafVisitor visitor) {
            int start = from == null ? 0 : separators.childFor(from);
            int end = to == null ? children.length - 1 : separators.childFor(to);
            for (int i = start; i <= end; i++) {
                if (!child(i).visit(i == start ? from : null, i == end ? to : null, visitor)) {
                    return false;
                }
            }
            return true;
        }
    }

    private final UnsettledKeys unsettled;

    /** Null = empty. */
    private volatile @Nullable Node root;

    /** Of the nodes; writer thread only. */
    private long heapBytes;

    /** Bulk-loads a tree. @param unsettled the histories whose handles are in the leaves */
    KeyTree(LeafLevel lowest, UnsettledKeys unsettled) {
        this.unsettled = unsettled;
        this.heapBytes = lowest.heapBytes();
        Sibling[] level = lowest.leaves();
        while (level.length > 1) {
            level = parents(level);
        }
        this.root = level.length == 0 ? null : level[0].node();
    }

    /** Divides the nodes evenly among the fewest parents of at most {@link #FILL}. */
    private static Sibling[] parents(Sibling[] nodes) {
        Sibling[] parents = new Sibling[(nodes.length + FILL - 1) / FILL];
        for (int i = 0; i < parents.length; i++) {
            int from = (int) ((long) nodes.length * i / parents.length);
            int to = (int) ((long) nodes.length * (i + 1) / parents.length);
            Inner parent = new Inner(
                    Arrays.stream(nodes, from + 1, to).map(Sibling::separator).toArray(byte[][]::new),
                    Arrays.stream(nodes, from, to).map(Sibling::node).toArray(Node[]::new));
            parents[i] = new Sibling(nodes[from].separator(), parent);
        }
        return parents;
    }

    /** Of a settled key, a copy; only {@link #append} makes a change of it take effect. */
    @Nullable
    KeyHistory find(Bytes key) {
        KeyLeaf leaf = leafFor(key);
        return leaf == null ? null : leaf.find(key, this);
    }

    /**
     * The history of a key that a leaf shows as attached. A handle is freed only when the tree no longer has it, so a
     * reader that comes too late for it finds the key's present state from the root.
     */
    @Nullable
    KeyHistory resolve(int handle, byte[] key) {
        KeyHistory history = unsettled.get(handle);
        return history != null && Arrays.equals(history.keyBytes(), key) ? history : find(Bytes.wrap(key));
    }

    private @Nullable KeyLeaf leafFor(Bytes key) {
        Node node = root;
        while (node instanceof Inner inner) {
            node = inner.child(inner.separators.childFor(key));
        }
        return (KeyLeaf) node;
    }

    private KeyLeaf leafOf(KeyHistory history) {
        return Objects.requireNonNull(leafFor(history.key()));
    }

    /** @param history as {@link #find} has returned it since the last change of the tree */
    void append(KeyHistory history, Revision revision, boolean tombstone) {
        if (!history.isPackable() && tombstone != history.isLive()) {
            extend(history, revision, tombstone); // its leaf does not change
            return;
        }
        KeyLeaf leaf = leafOf(history);
        int handle = history.isPackable() ? attach(history, leaf) : UnsettledKeys.NONE;
        if (tombstone == history.isLive()) {
            leaf.recount(revision.main(), tombstone);
        }
        extend(history, revision, tombstone);
        if (history.isPackable()) {
            settle(handle, leaf);
        }
    }

    private void extend(KeyHistory history, Revision revision, boolean tombstone) {
        long before = history.heapBytes();
        history.append(revision, tombstone);
        unsettled.resized(before, history.heapBytes());
    }

    /** Makes this copy the history of its settled key, and returns its handle. */
    int attach(KeyHistory history) {
        return attach(history, leafOf(history));
    }

    private int attach(KeyHistory history, KeyLeaf leaf) {
        int handle = unsettled.add(history);
        leaf.attach(history.key(), handle);
        return handle;
    }

    UnsettledKeys unsettled() {
        return unsettled;
    }

    long heapBytes() {
        return heapBytes;
    }

    void grow(long bytes) {
        heapBytes += bytes;
    }

    /** Packs the history with this handle, which is packable again. */
    void settle(int handle) {
        settle(handle, leafOf(unsettled.require(handle)));
    }

    private void settle(int handle, KeyLeaf leaf) {
        KeyHistory history = unsettled.require(handle);
        if (!leaf.settleInPlace(history)) {
            put(history);
        }
        unsettled.remove(handle);
    }

    /** Packs the first put of a new key, or the packable history of an attached one. */
    void put(KeyHistory history) {
        Node before = root;
        if (before == null) {
            KeyLeaf.Builder first = new KeyLeaf.Builder(unsettled);
            first.add(KeyPiece.ofPackable(history));
            KeyLeaf leaf = first.build().leaf();
            heapBytes = leaf.heapBytes();
            root = leaf;
            return;
        }
        Grown grown = before.with(history, this);
        Sibling right = grown.right();
        root = right == null ? grown.left() : new Inner(new byte[][] {right.separator()}, grown.left(), right.node());
    }

    /** Removes the deleted key whose history has this handle. */
    void remove(int handle) {
        Node rest =
                Objects.requireNonNull(root).without(unsettled.require(handle).key(), this);
        while (rest instanceof Inner inner && inner.children.length == 1) {
            rest = inner.children[0];
        }
        root = rest;
        unsettled.remove(handle);
    }

    /** Visits [from, to) in key order until the visitor returns false; {@code to} null = to the end. */
    boolean visit(Bytes from, @Nullable Bytes to, Predicate<KeyHistory> visitor) {
        return visitLeaves(from, to, (leaf, begin, end) -> leaf.visitKeys(begin, end, this, visitor));
    }

    boolean visitLeaves(Bytes from, @Nullable Bytes to, LeafVisitor visitor) {
        Node node = root;
        return node == null || node.visit(from, to, visitor);
    }

    /** The keys of [from, to) that exist at this revision. */
    long count(Bytes from, @Nullable Bytes to, long atMain) {
        long[] count = {0};
        visitLeaves(from, to, (leaf, begin, end) -> {
            count[0] += leaf.countKeys(begin, end, this, atMain);
            return true;
        });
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
