package dev.akkad.it.faults;

/** The size of the tests of streams and long lists: a fraction, or all with {@code -Dakkad.it.streams=full}. */
final class Scale {
    private static final boolean FULL = "full".equals(System.getProperty("akkad.it.streams"));

    private Scale() {}

    static int of(int slice, int whole) {
        return FULL ? whole : slice;
    }
}
