package dev.akkad.machine.mvcc;

import dev.akkad.base.Bytes;
import java.util.zip.CRC32C;

/**
 * The CRC-32C of concatenated pieces, computed from each piece's CRC and length.
 *
 * <p>A CRC is the remainder of a polynomial, so crc(a ‖ b) = crc(a) · x^(8 · length of b) + crc(b). Polynomials are
 * bit-reversed, as in the CRC itself: the top bit is x^0.
 */
public final class JoinedCrc {
    private static final int POLYNOMIAL = 0x82f63b78;
    private static final int ONE = 1 << 31;
    private static final long EVERY_FOURTH_BIT = 0x1111_1111_1111_1111L;

    /** Each lowest byte times x^8. */
    private static final int[] REMAINDERS = remainders();

    /** {@code SHIFTS[place][digit]} is x^(8 · digit · 256^place). */
    private static final int[][] SHIFTS = shifts();

    private int value;
    private long length;

    public void add(Bytes piece) {
        CRC32C crc = new CRC32C();
        crc.update(piece.unsafeArray());
        add((int) crc.getValue(), piece.length());
    }

    /** A {@link ChecksumVisitor}. */
    public void addRevision(long main, long sub, boolean tombstone, int checksum, int length) {
        add(checksum, length);
    }

    void add(int checksum, long bytes) {
        int place = 0;
        for (long rest = bytes; rest != 0; rest >>>= 8) {
            value = times(SHIFTS[place++][(int) rest & 0xff], value);
        }
        value ^= checksum;
        length += bytes;
    }

    public int value() {
        return value;
    }

    long length() {
        return length;
    }

    private static int[][] shifts() {
        int[][] shifts = new int[Long.BYTES][256];
        int unit = ONE >>> 8;
        for (int[] place : shifts) {
            int power = ONE;
            for (int digit = 0; digit < place.length; digit++) {
                place[digit] = power;
                power = times(power, unit);
            }
            unit = power;
        }
        return shifts;
    }

    private static int[] remainders() {
        int[] remainders = new int[256];
        for (int low = 0; low < remainders.length; low++) {
            int term = low;
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                term = (term >>> 1) ^ (POLYNOMIAL & -(term & 1));
            }
            remainders[low] = term;
        }
        return remainders;
    }

    private static int times(int a, int b) {
        long product = carrylessProduct(Integer.toUnsignedLong(a), Integer.toUnsignedLong(b)) << 1;
        int excess = (int) product; // x^32 and above
        for (int i = 0; i < Integer.BYTES; i++) {
            excess = (excess >>> Byte.SIZE) ^ REMAINDERS[excess & 0xff];
        }
        return (int) (product >>> Integer.SIZE) ^ excess;
    }

    /** Multiplies every fourth bit at a time, so that the carries stay in the three bits between, and are dropped. */
    private static long carrylessProduct(long a, long b) {
        long product = 0;
        for (int i = 0; i < 4; i++) {
            for (int j = 0; j < 4; j++) {
                long part = (a & (EVERY_FOURTH_BIT << i)) * (b & (EVERY_FOURTH_BIT << j));
                product ^= part & (EVERY_FOURTH_BIT << (i + j));
            }
        }
        return product;
    }
}
