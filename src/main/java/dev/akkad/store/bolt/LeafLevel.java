package dev.akkad.store.bolt;

import dev.akkad.base.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The records that will be the next leaf page. */
final class LeafLevel {
    /** Up to this many records share a page and its overflow, as in bbolt, which wastes less padding. */
    private static final int FEW = 4;

    private static final int OVERFLOW_BYTES_MAX = 64 * 1024;

    /** @param value may be empty, whatever {@code valueBytes}, while the file is only measured */
    record Element(int flags, Bytes key, Bytes value, int valueBytes) {
        static Element of(int flags, byte[] key, byte[] value) {
            return new Element(flags, Bytes.wrap(key), Bytes.wrap(value), value.length);
        }

        long bytes() {
            return PageFormat.ELEMENT_BYTES + (long) key.length() + valueBytes;
        }
    }

    private final List<Element> elements = new ArrayList<>();
    private long bytes = PageFormat.HEADER_BYTES;

    /** Whether one more record belongs on the next page. */
    boolean isFullFor(Element element) {
        if (elements.isEmpty()) {
            return false;
        }
        long grown = bytes + element.bytes();
        boolean fits = grown <= BoltWriter.PAGE_BYTES || elements.size() < FEW && grown <= OVERFLOW_BYTES_MAX;
        return !fits;
    }

    void add(Element element) {
        elements.add(element);
        bytes += element.bytes();
    }

    boolean isEmpty() {
        return elements.isEmpty();
    }

    Bytes firstKey() {
        return elements.get(0).key();
    }

    /** Length of the page's content. */
    long bytes() {
        return bytes;
    }

    /** Encodes the records as a whole page or, if not {@code padded}, as an inline bucket. */
    byte[] encode(long id, boolean padded) {
        int overflow = padded ? PageFormat.pages(bytes, BoltWriter.PAGE_BYTES) - 1 : 0;
        int length = padded ? (overflow + 1) * BoltWriter.PAGE_BYTES : Math.toIntExact(bytes);
        byte[] page = new byte[length];
        ByteBuffer buffer = PageFormat.buffer(page);
        PageFormat.header(buffer, id, PageFormat.LEAF, elements.size(), overflow);
        int data = PageFormat.HEADER_BYTES + elements.size() * PageFormat.ELEMENT_BYTES;
        for (Element element : elements) {
            byte[] key = element.key().unsafeArray();
            byte[] value = element.value().unsafeArray();
            int position = data - buffer.position();
            buffer.putInt(element.flags()).putInt(position).putInt(key.length).putInt(value.length);
            System.arraycopy(key, 0, page, data, key.length);
            System.arraycopy(value, 0, page, data + key.length, value.length);
            data += key.length + value.length;
        }
        return page;
    }

    void clear() {
        elements.clear();
        bytes = PageFormat.HEADER_BYTES;
    }
}
