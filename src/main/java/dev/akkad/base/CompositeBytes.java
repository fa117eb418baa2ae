package dev.akkad.base;

import java.util.List;

/** The concatenation of byte strings, without a copy of them. Immutable. */
public final class CompositeBytes {
    private final List<Bytes> parts;
    private final int length;

    public CompositeBytes(List<Bytes> parts) {
        this.parts = List.copyOf(parts);
        int sum = 0;
        for (Bytes part : parts) {
            sum = Math.addExact(sum, part.length());
        }
        this.length = sum;
    }

    public static CompositeBytes of(Bytes whole) {
        return new CompositeBytes(List.of(whole));
    }

    /** Receives a range of an array, which it must not change. */
    @FunctionalInterface
    public interface Sink {
        void write(byte[] array, int offset, int length);
    }

    public int length() {
        return length;
    }

    /** Passes {@code count} bytes, beginning at {@code from}, to {@code sink}. */
    public void writeTo(Sink sink, int from, int count) {
        int start = 0;
        for (Bytes part : parts) {
            int first = Math.max(from, start);
            int end = Math.min(from + count, start + part.length());
            if (first < end) {
                sink.write(part.unsafeBacking(), part.offset() + first - start, end - first);
            }
            start += part.length();
        }
    }

    /** Copies, unless there is only one part. */
    public Bytes joined() {
        if (parts.size() == 1) {
            return parts.get(0);
        }
        byte[] whole = new byte[length];
        int at = 0;
        for (Bytes part : parts) {
            part.copyTo(whole, at);
            at += part.length();
        }
        return Bytes.wrap(whole);
    }
}
