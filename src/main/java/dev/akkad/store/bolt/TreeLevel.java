package dev.akkad.store.bolt;

import dev.akkad.base.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** One level of a tree under construction: the records, or the children, that are not yet written to a page. */
final class TreeLevel {
    /** At least so many records share a page and its overflow, as in bbolt, which needs fewer branches. */
    private static final int FEW = 4;

    /** A leaf grows into overflow pages until its padding is at most its length divided by this. */
    private static final int BYTES_PER_PADDING = 16;

    private static final int OVERFLOW_BYTES_MAX = 64 * 1024;
    /** So many children beyond a full page are held back, so that the last page never has a single one. */
    private static final int HELD_BACK = 2;

    /**
     * A record of a leaf, or the page {@code child} of a branch by its first key.
     *
     * @param value may be empty, whatever {@code valueBytes}, while the file is only measured
     */
    record Element(int flags, Bytes key, Bytes value, int valueBytes, long child) {
        static Element of(int flags, byte[] key, byte[] value) {
            return new Element(flags, Bytes.wrap(key), Bytes.wrap(value), value.length, 0);
        }

        long bytes() {
            return PageFormat.ELEMENT_BYTES + (long) key.length() + valueBytes;
        }
    }

    private final boolean isBranch;
    private final List<Element> elements = new ArrayList<>();
    private long bytes = PageFormat.HEADER_BYTES;

    TreeLevel(boolean isBranch) {
        this.isBranch = isBranch;
    }

    void add(Element element) {
        elements.add(element);
        bytes += element.bytes();
    }

    /** Length of a page with all elements, without padding. */
    long bytes() {
        return bytes;
    }

    /** How many elements must be written before {@code next} is added. */
    int dueBefore(Element next) {
        int count = elements.size();
        if (isBranch) {
            return bytes > BoltWriter.PAGE_BYTES && count > HELD_BACK ? count + 1 - HELD_BACK : 0;
        }
        long extent = (long) PageFormat.pages(bytes) * BoltWriter.PAGE_BYTES;
        boolean isDense = count >= FEW && (extent - bytes) * BYTES_PER_PADDING <= extent;
        return bytes + next.bytes() > (isDense ? extent : OVERFLOW_BYTES_MAX) ? count : 0;
    }

    /** How many elements make the next page, once all have been added. */
    int dueAtEnd() {
        int count = elements.size();
        return isBranch && bytes > BoltWriter.PAGE_BYTES && count > HELD_BACK + 1 ? count - HELD_BACK : count;
    }

    boolean isEmpty() {
        return elements.isEmpty();
    }

    /** Writes the first {@code count} elements as a page, and returns that as a child for the level above. */
    Element write(PageAllocator pages, int count) {
        List<Element> taken = elements.subList(0, count);
        long takenBytes = taken.stream().mapToLong(Element::bytes).sum();
        int extent = PageFormat.pages(PageFormat.HEADER_BYTES + takenBytes);
        long page = pages.write(extent, id -> encode(id, taken, extent * BoltWriter.PAGE_BYTES));
        Bytes key = taken.isEmpty() ? Bytes.EMPTY : taken.get(0).key();
        bytes -= takenBytes;
        taken.clear();
        return new Element(0, key, Bytes.EMPTY, 0, page);
    }

    /** All records as the content of an inline bucket. */
    byte[] inline() {
        return encode(0, elements, Math.toIntExact(bytes));
    }

    private byte[] encode(long id, List<Element> taken, int length) {
        byte[] encoded = new byte[length];
        ByteBuffer page = PageFormat.buffer(encoded);
        int flags = isBranch ? PageFormat.BRANCH : PageFormat.LEAF;
        PageFormat.header(page, id, flags, taken.size(), PageFormat.pages(length) - 1);
        int data = PageFormat.HEADER_BYTES + taken.size() * PageFormat.ELEMENT_BYTES;
        for (Element element : taken) {
            byte[] key = element.key().unsafeArray();
            byte[] value = element.value().unsafeArray();
            int position = data - page.position();
            if (isBranch) {
                page.putInt(position).putInt(key.length).putLong(element.child());
            } else {
                page.putInt(element.flags()).putInt(position).putInt(key.length).putInt(value.length);
            }
            page.put(data, key).put(data + key.length, value);
            data += key.length + value.length;
        }
        return encoded;
    }
}
