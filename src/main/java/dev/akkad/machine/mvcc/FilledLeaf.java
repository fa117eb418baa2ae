package dev.akkad.machine.mvcc;

import dev.akkad.base.Bytes;

/** A new leaf, with what would otherwise take a pass over its keys to find. */
record FilledLeaf(KeyLeaf leaf, Bytes lastKey, int liveKeys, long liveBytes) {
    /** This leaf as the right neighbour of another. */
    KeyTree.Sibling after(FilledLeaf left) {
        PackedKeys.Cursor first = leaf.cursor();
        first.next();
        return new KeyTree.Sibling(Separators.between(left.lastKey, Bytes.wrap(first.key())), leaf);
    }
}
