package dev.akkad.store.bolt;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Format constants shared by the reader and the writer. */
final class PageFormat {
    static final int HEADER_BYTES = 16;
    static final int ELEMENT_BYTES = 16;
    static final int BUCKET_BYTES = 16;
    static final int BRANCH = 0x01;
    static final int LEAF = 0x02;
    static final int META = 0x04;
    static final int FREELIST = 0x10;
    /** Flag of a leaf element whose value is a bucket. */
    static final int IS_BUCKET = 0x01;
    /** The element count has 16 bits, and 0xffff is reserved. */
    static final int ELEMENTS_MAX = 0xfffe;

    private PageFormat() {}

    static ByteBuffer buffer(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    static void header(ByteBuffer page, long id, int flags, int count, int overflow) {
        page.putLong(id).putShort((short) flags).putShort((short) count).putInt(overflow);
    }

    /** Number of pages that the writer needs for {@code bytes}. */
    static int pages(long bytes) {
        return Math.toIntExact((bytes + BoltWriter.PAGE_BYTES - 1) / BoltWriter.PAGE_BYTES);
    }
}
