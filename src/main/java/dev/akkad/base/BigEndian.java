package dev.akkad.base;

/** Reads and writes numbers with plain shifts, because a start reads millions before its code is optimized. */
public final class BigEndian {
    private BigEndian() {}

    public static int intAt(byte[] bytes, int at) {
        return bytes[at] << 24 | (bytes[at + 1] & 0xff) << 16 | (bytes[at + 2] & 0xff) << 8 | bytes[at + 3] & 0xff;
    }

    public static long longAt(byte[] bytes, int at) {
        return (long) intAt(bytes, at) << Integer.SIZE | intAt(bytes, at + Integer.BYTES) & 0xffff_ffffL;
    }

    /** Reads a number of any length up to eight bytes. */
    public static long number(Bytes bytes) {
        long number = 0;
        for (int i = 0; i < bytes.length(); i++) {
            number = number << Byte.SIZE | bytes.at(i);
        }
        return number;
    }

    public static void putLong(byte[] bytes, int at, long number) {
        for (int i = 0; i < Long.BYTES; i++) {
            bytes[at + i] = (byte) (number >>> (56 - 8 * i));
        }
    }

    public static byte[] of(long number) {
        byte[] bytes = new byte[Long.BYTES];
        putLong(bytes, 0, number);
        return bytes;
    }
}
