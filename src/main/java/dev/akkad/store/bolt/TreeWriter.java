package dev.akkad.store.bolt;

import dev.akkad.base.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Writes one bucket's tree. Pages are written as soon as they are full, so memory holds one page per level. */
final class TreeWriter {
    private static final int INLINE_BYTES_MAX = BoltWriter.PAGE_BYTES / 4;

    private final PageAllocator pages;
    private final LeafLevel leaf = new LeafLevel();
    private final List<BranchLevel> branches = new ArrayList<>();

    TreeWriter(PageAllocator pages) {
        this.pages = pages;
    }

    void add(LeafLevel.Element element) {
        if (leaf.isFullFor(element)) {
            writeLeaf();
        }
        leaf.add(element);
    }

    private void writeLeaf() {
        Bytes key = leaf.firstKey();
        long id = pages.write(leaf.bytes(), page -> leaf.encode(page, true));
        leaf.clear();
        add(0, new BranchLevel.Child(key, id));
    }

    private void add(int height, BranchLevel.Child child) {
        BranchLevel level = level(height);
        level.add(child);
        if (level.isReady()) {
            add(height + 1, level.write(pages));
        }
    }

    private BranchLevel level(int height) {
        if (height == branches.size()) {
            branches.add(new BranchLevel());
        }
        return branches.get(height);
    }

    /** Ends the bucket and returns its entry for the root bucket. */
    byte[] endBucket() {
        if (branches.isEmpty() && leaf.bytes() <= INLINE_BYTES_MAX) {
            byte[] inline = leaf.encode(0, false);
            byte[] value = new byte[PageFormat.BUCKET_BYTES + inline.length];
            System.arraycopy(inline, 0, value, PageFormat.BUCKET_BYTES, inline.length);
            return value;
        }
        byte[] value = new byte[PageFormat.BUCKET_BYTES];
        ByteBuffer buffer = PageFormat.buffer(value);
        buffer.putLong(endTree());
        return value;
    }

    /** Ends the tree and returns its root page. */
    long endTree() {
        if (branches.isEmpty()) {
            return pages.write(leaf.bytes(), page -> leaf.encode(page, true));
        }
        if (!leaf.isEmpty()) {
            writeLeaf();
        }
        int height = 0;
        while (!level(height).isNeedless()) {
            BranchLevel level = level(height);
            while (!level.isEmpty()) {
                add(height + 1, level.writeLast(pages));
            }
            height++;
        }
        return level(height).onlyChild();
    }
}
