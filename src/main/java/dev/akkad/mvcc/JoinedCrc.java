package dev.akkad.mvcc;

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

    /** {@code SHIFTS[place][digit]} is x^(8 · digit · 256^place). */
    private static final int[][] SHIFTS = shifts();

    private int value;
    private long length;

    public void add(Bytes piece) {
        CRC32C crc = new CRC32C();
        crc.update(piece.unsafeArray());
        add((int) crc.getValue(), piece.length());
    }

    public void add(RevisionHead head) {
        add(head.checksum(), head.length());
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

    private static int times(int a, int b) {
        int product = 0;
        int term = b;
        for (int bits = a; bits != 0; bits <<= 1) {
            product ^= term & (bits >> 31);
            term = (term >>> 1) ^ (POLYNOMIAL & -(term & 1));
        }
        return product;
    }
}
