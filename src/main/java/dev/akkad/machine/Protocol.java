package dev.akkad.machine;

import dev.akkad.base.Bytes;
import java.util.Optional;

/**
 * What members write for each other, as entries of the log and as messages: each member reads its own protocol and all
 * before it. Whatever an older member cannot read, or would apply differently, belongs to a later one, and is neither
 * proposed nor sent before every member has told that it speaks it.
 *
 * <p>Constants are added at the end, one for each release that needs one.
 */
public enum Protocol {
    /** Of the first release. Its members tell no number. */
    FIRST("3.7.0"),
    /**
     * Members tell their protocol, the log says which one all speak, transactions may be 128 levels deep, and leases
     * may have checkpoints.
     */
    SECOND("3.7.0"),

    /** Permissions may have any number as their type. */
    THIRD("3.7.0");

    /** What this program speaks. */
    public static final Protocol CURRENT = values()[values().length - 1];

    /** Where {@link MachineStore.Bucket#META} holds the number that all members speak. etcd has no such record. */
    public static final Bytes RECORD = Bytes.utf8("akkad_protocol");

    private final String clusterVersion;

    Protocol(String clusterVersion) {
        this.clusterVersion = clusterVersion;
    }

    /** The version of etcd's API that members with this protocol serve, such as {@code 3.7.0}. */
    public String clusterVersion() {
        return clusterVersion;
    }

    /** On the wire and on disk; 0 stands for the first as well. */
    public int number() {
        return ordinal() + 1;
    }

    /** Empty when only a newer program knows it. */
    public static Optional<Protocol> of(int number) {
        return number > CURRENT.number() ? Optional.empty() : Optional.of(values()[Math.max(number, 1) - 1]);
    }

    /** What the log says when all speak this. The third is rarely used, and saying it would bar the way back. */
    public Protocol logged() {
        return this == THIRD ? SECOND : this;
    }

    public boolean includes(Protocol other) {
        return compareTo(other) >= 0;
    }
}
