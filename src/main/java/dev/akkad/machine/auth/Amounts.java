package dev.akkad.machine.auth;

/** So much of the three things that a tenant is limited in: its limits, what it uses, or what a write adds. */
public record Amounts(long bytes, long keys, long leases) {
    /** The limit that nothing reaches. */
    public static final long UNLIMITED = Long.MAX_VALUE;

    /** In a change of limits, this stands for the present one. */
    public static final long UNCHANGED = -1;

    public static final Amounts ZERO = new Amounts(0, 0, 0);

    public Amounts plus(Amounts other) {
        return new Amounts(bytes + other.bytes, keys + other.keys, leases + other.leases);
    }

    public Amounts times(int factor) {
        return new Amounts(factor * bytes, factor * keys, factor * leases);
    }

    public Amounts max(Amounts other) {
        return new Amounts(Math.max(bytes, other.bytes), Math.max(keys, other.keys), Math.max(leases, other.leases));
    }

    /** Whether this growth stays within the limits. What does not grow may be beyond its limit already. */
    public boolean fitsBeside(Amounts used, Amounts limits) {
        return (bytes == 0 || used.bytes + bytes <= limits.bytes)
                && (keys == 0 || used.keys + keys <= limits.keys)
                && (leases == 0 || used.leases + leases <= limits.leases);
    }

    /** These limits after a change, which may leave some {@link #UNCHANGED}. */
    public Amounts changedBy(Amounts change) {
        return new Amounts(
                change.bytes == UNCHANGED ? bytes : change.bytes,
                change.keys == UNCHANGED ? keys : change.keys,
                change.leases == UNCHANGED ? leases : change.leases);
    }
}
