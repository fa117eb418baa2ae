package dev.akkad.tools.load;

/** A histogram of nanoseconds, exact to a thousandth: a value's bucket is its exponent and its ten following bits. */
public final class Latencies {
    private static final int PRECISION_BITS = 10;

    private final long[] counts = new long[bucketOf(Long.MAX_VALUE) + 1];
    private long count;
    private double sum;
    private double squares;
    private long max;

    public void add(long nanos) {
        counts[bucketOf(nanos)]++;
        count++;
        sum += (double) nanos;
        squares += (double) nanos * (double) nanos;
        max = Math.max(max, nanos);
    }

    public void addAll(Latencies other) {
        for (int bucket = 0; bucket < counts.length; bucket++) {
            counts[bucket] += other.counts[bucket];
        }
        count += other.count;
        sum += other.sum;
        squares += other.squares;
        max = Math.max(max, other.max);
    }

    Latencies copy() {
        Latencies copy = new Latencies();
        copy.addAll(this);
        return copy;
    }

    public long count() {
        return count;
    }

    public double mean() {
        return count == 0 ? 0 : sum / count;
    }

    /** The standard deviation. */
    public double deviation() {
        return count == 0 ? 0 : Math.sqrt(Math.max(0, squares / count - mean() * mean()));
    }

    public long max() {
        return max;
    }

    /** The value that so many in a thousand do not exceed, rounded up. */
    public long atPerMille(int perMille) {
        int bucket = 0;
        long upToBucket = counts[0];
        while (upToBucket * 1_000 < count * perMille) {
            upToBucket += counts[++bucket];
        }
        return Math.min(max, highestIn(bucket));
    }

    private static int bucketOf(long nanos) {
        int droppedBits = Math.max(0, Long.SIZE - 1 - Long.numberOfLeadingZeros(nanos) - PRECISION_BITS);
        return (droppedBits << PRECISION_BITS) + (int) (nanos >> droppedBits);
    }

    private static long highestIn(int bucket) {
        int droppedBits = Math.max(0, (bucket >> PRECISION_BITS) - 1);
        int keptBits = bucket - (droppedBits << PRECISION_BITS);
        return ((keptBits + 1L) << droppedBits) - 1;
    }
}
