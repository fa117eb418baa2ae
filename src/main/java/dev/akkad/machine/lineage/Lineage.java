package dev.akkad.machine.lineage;

import dev.akkad.base.Bytes;
import dev.akkad.base.ProtoReader;
import dev.akkad.base.ProtoWriter;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TimeZone;
import org.jspecify.annotations.Nullable;

/**
 * How a history began, and its nearest ancestors. Its encoding is stored data.
 *
 * @param id random; 0 until the members have agreed on it
 * @param snapshot the hash of the snapshot with which its log began, or {@link #NO_SNAPSHOT}
 * @param revision the last that it shares with its parent or snapshot
 * @param bump what a promotion or a forcing added to that revision
 * @param index after a forcing, the last entry that it shares with its parent
 * @param timeMillis when it got its id, by the clock of the member that proposed that
 * @param clusterId recorded only for an ancestor, which may have no id
 */
public record Lineage(
        long id,
        Kind kind,
        long snapshot,
        long revision,
        long bump,
        long index,
        long timeMillis,
        long clusterId,
        @Nullable Lineage parent) {
    /** In the order of their stored numbers. */
    public enum Kind {
        UNKNOWN,
        FOUNDED,
        RESTORED,
        FORCED,
        PROMOTED
    }

    /** No snapshot has this hash. */
    public static final long NO_SNAPSHOT = 1;

    /** More revisions than a cluster loses in a recovery. A new history skips so many, so that none is used twice. */
    public static final long REVISION_GAP = 1_000_000_000;

    public static final Lineage UNKNOWN = of(0, 0);
    public static final Lineage FOUNDED = new Lineage(0, Kind.FOUNDED, NO_SNAPSHOT, 0, 0, 0, 0, 0, null);

    /** The record must fit into the header of a backup's object. */
    private static final int ANCESTORS_MAX = 7;

    private static final int ID = 1;
    private static final int KIND = 2;
    private static final int SNAPSHOT = 3;
    private static final int REVISION = 4;
    private static final int INDEX = 5;
    private static final int TIME = 6;
    private static final int CLUSTER = 7;
    private static final int BUMP = 8;
    private static final int PARENT = 9;

    /** As much as older releases know, and as peers announce. */
    public static Lineage of(long id, long snapshot) {
        return new Lineage(id, Kind.UNKNOWN, snapshot, 0, 0, 0, 0, 0, null);
    }

    /** As much as a message that names a history says of it. */
    public static Lineage ofId(long id) {
        return id == 0 ? UNKNOWN : of(id, 0);
    }

    /** @param revision the snapshot's, before any bump */
    public static Lineage restored(long snapshot, long revision, Lineage parent) {
        return new Lineage(0, Kind.RESTORED, snapshot, revision, 0, 0, 0, 0, parent.asAncestor(ANCESTORS_MAX));
    }

    /** The history that a forcing makes of this one. */
    public Lineage forced(long nextId, long lastRevision, long lastIndex, long atMillis) {
        return new Lineage(
                nextId, Kind.FORCED, snapshot, lastRevision, 0, lastIndex, atMillis, 0, asAncestor(ANCESTORS_MAX));
    }

    /** The same before its entry is applied, when the last revision is not known yet. */
    public Lineage forcedInLog(long nextId, long lastIndex, long atMillis) {
        return forced(nextId, 0, lastIndex, atMillis);
    }

    public Lineage withBump(long added) {
        return new Lineage(id, kind, snapshot, revision, added, index, timeMillis, clusterId, parent);
    }

    /** A standby branches from its source only now. Its log goes on, and so does its id. */
    public Lineage promoted(Lineage source, long lastRevision, long added) {
        return new Lineage(
                id, Kind.PROMOTED, snapshot, lastRevision, added, 0, timeMillis, 0, source.asAncestor(ANCESTORS_MAX));
    }

    public Lineage named(long newId, long atMillis) {
        return new Lineage(newId, kind, snapshot, revision, bump, index, atMillis, clusterId, parent);
    }

    public Lineage inCluster(long cluster) {
        return new Lineage(id, kind, snapshot, revision, bump, index, timeMillis, cluster, parent);
    }

    private @Nullable Lineage asAncestor(int generations) {
        if (generations == 0 || equals(UNKNOWN)) {
            return null;
        }
        return new Lineage(
                id,
                kind,
                snapshot,
                revision,
                bump,
                index,
                timeMillis,
                clusterId,
                parent == null ? null : parent.asAncestor(generations - 1));
    }

    /** This history, then its parent, and so on. */
    public List<Lineage> ancestry() {
        List<Lineage> ancestry = new ArrayList<>();
        for (Lineage each = this; each != null; each = each.parent) {
            ancestry.add(each);
        }
        return ancestry;
    }

    /** The forcing that left this ancestor, if nothing but forcings lead from there to here. */
    public Optional<Lineage> forcingOf(long ancestor) {
        if (kind != Kind.FORCED || parent == null) {
            return Optional.empty();
        }
        return parent.id == ancestor ? Optional.of(this) : parent.forcingOf(ancestor);
    }

    /** The promotion after which this history was at most forced. */
    public Optional<Lineage> promotion() {
        return kind == Kind.FORCED && parent != null
                ? parent.promotion()
                : Optional.of(this).filter(own -> kind == Kind.PROMOTED);
    }

    public boolean hasId() {
        return id != 0;
    }

    /** Not before it has its id, and never if it is older than this record. */
    public boolean hasTime() {
        return timeMillis != 0;
    }

    /** Whether it is known what its log began with, be it a snapshot or nothing. */
    public boolean knowsSnapshot() {
        return snapshot != 0;
    }

    public boolean isFromSnapshot() {
        return knowsSnapshot() && snapshot != NO_SNAPSHOT;
    }

    /** Whether both know what their logs began with, and that differs. */
    public boolean hasOtherSnapshotThan(Lineage other) {
        return knowsSnapshot() && other.knowsSnapshot() && snapshot != other.snapshot;
    }

    /** For an operator. */
    public String sentence() {
        String subject = hasId() ? "History " + Long.toHexString(id) : "The history has no id, and";
        String source = parent == null ? "" : parent.asSource();
        String time = hasTime() ? " at " + utc(timeMillis) : "";
        return subject
                + switch (kind) {
                    case UNKNOWN -> " has no record of its origin.";
                    case FOUNDED -> " was founded empty" + time + ".";
                    case RESTORED ->
                        " was restored" + time + " from revision " + revision
                                + (source.isEmpty() ? " of a snapshot" : source) + ".";
                    case FORCED -> " was forced" + time + " from revision " + revision + source + ".";
                    case PROMOTED -> " was promoted after it had copied revision " + revision + source + ".";
                };
    }

    private static String utc(long millis) {
        Calendar time = new Calendar.Builder()
                .setCalendarType("iso8601")
                .setTimeZone(TimeZone.getTimeZone("UTC"))
                .setInstant(millis)
                .build();
        return String.format(Locale.ROOT, "%1$tFT%1$tTZ", time);
    }

    private String asSource() {
        if (hasId()) {
            return " of history " + Long.toHexString(id);
        }
        return clusterId == 0 ? "" : " of cluster " + Long.toHexString(clusterId);
    }

    /** Empty for {@link #UNKNOWN}. */
    public Bytes encode() {
        return new ProtoWriter(64)
                .varint(ID, id)
                .varint(KIND, kind.ordinal())
                .varint(SNAPSHOT, snapshot)
                .varint(REVISION, revision)
                .varint(INDEX, index)
                .varint(TIME, timeMillis)
                .varint(CLUSTER, clusterId)
                .varint(BUMP, bump)
                .bytes(PARENT, parent == null ? Bytes.EMPTY : parent.encode())
                .toBytes();
    }

    /** @throws IllegalArgumentException if it is malformed */
    public static Lineage decode(Bytes encoded) {
        return decode(encoded, ANCESTORS_MAX);
    }

    /** @param id stored beside the record, where older releases set it too */
    public static Lineage decode(long id, Bytes encoded) {
        Lineage recorded = decode(encoded);
        return recorded.named(id, recorded.timeMillis);
    }

    private static Lineage decode(Bytes encoded, int ancestors) {
        long[] numbers = new long[PARENT];
        Lineage parent = null;
        for (ProtoReader reader = new ProtoReader(encoded); reader.next(); ) {
            if (reader.field() >= ID && reader.field() < PARENT) {
                numbers[reader.field()] = reader.varint();
            } else if (reader.field() == PARENT && ancestors > 0) {
                parent = decode(reader.bytes(), ancestors - 1);
            } else {
                reader.skip();
            }
        }
        boolean isKnown = Long.compareUnsigned(numbers[KIND], Kind.values().length) < 0;
        return new Lineage(
                numbers[ID],
                isKnown ? Kind.values()[(int) numbers[KIND]] : Kind.UNKNOWN,
                numbers[SNAPSHOT],
                numbers[REVISION],
                numbers[BUMP],
                numbers[INDEX],
                numbers[TIME],
                numbers[CLUSTER],
                parent);
    }
}
