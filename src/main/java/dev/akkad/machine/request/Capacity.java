package dev.akkad.machine.request;

/**
 * What a cluster can promise to its tenants together. It follows from the settings of the member that proposes a
 * change, and goes into the entry, so that all members decide alike and two changes cannot take the same room.
 *
 * @param isCompacted whether something compacts regularly, without which every tenant reaches its limit for good
 */
public record Capacity(long storeBytes, long heapBytes, boolean isCompacted) {
    /** For root, who may override the checks. */
    public static final Capacity ANY = new Capacity(Long.MAX_VALUE, Long.MAX_VALUE, true);
}
