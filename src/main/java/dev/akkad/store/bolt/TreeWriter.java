package dev.akkad.store.bolt;

import java.util.ArrayList;
import java.util.List;

/** Writes one bucket's tree. Pages are written as soon as they are full, so memory holds one page per level. */
final class TreeWriter {
    private static final int INLINE_BYTES_MAX = BoltWriter.PAGE_BYTES / 4;

    private final PageAllocator pages;
    private final TreeLevel leaves = new TreeLevel(false);
    private final List<TreeLevel> levels = new ArrayList<>(List.of(leaves));

    TreeWriter(PageAllocator pages) {
        this.pages = pages;
    }

    void add(TreeLevel.Element record) {
        add(0, record);
    }

    private void add(int height, TreeLevel.Element element) {
        if (height == levels.size()) {
            levels.add(new TreeLevel(true));
        }
        TreeLevel level = levels.get(height);
        int due = level.dueBefore(element);
        if (due > 0) {
            add(height + 1, level.write(pages, due));
        }
        level.add(element);
    }

    /** Ends the bucket and returns its entry for the root bucket. */
    byte[] endBucket() {
        boolean isInline = levels.size() == 1 && leaves.bytes() <= INLINE_BYTES_MAX;
        byte[] inline = isInline ? leaves.inline() : new byte[0];
        byte[] entry = new byte[PageFormat.BUCKET_BYTES + inline.length];
        PageFormat.buffer(entry).putLong(isInline ? 0 : endTree()).put(PageFormat.BUCKET_BYTES, inline);
        return entry;
    }

    /** Ends the tree and returns its root: the first page that is alone on its level. */
    long endTree() {
        for (int height = 0; ; height++) {
            TreeLevel level = levels.get(height);
            do {
                TreeLevel.Element page = level.write(pages, level.dueAtEnd());
                if (level.isEmpty() && height == levels.size() - 1) {
                    return page.child();
                }
                add(height + 1, page);
            } while (!level.isEmpty());
        }
    }
}
