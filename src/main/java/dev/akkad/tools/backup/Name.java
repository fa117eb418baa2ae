package dev.akkad.tools.backup;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of an object. Within a kind, names sort from oldest to newest.
 *
 * @param revision of a snapshot, or the first of some changes
 * @param time of a snapshot
 * @param marked when a marker was set; the other fields are those of its snapshot
 * @param pinned the revision that a pin keeps restorable; 0 for other kinds
 */
public record Name(Kind kind, long generation, long revision, Instant time, Instant marked, long pinned)
        implements Comparable<Name> {
    /** The last three are markers. */
    public enum Kind {
        START,
        CHANGES,
        SNAPSHOT,
        INDEX,
        VERIFIED,
        PRUNED,
        PINNED
    }

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final Pattern FORM = Pattern.compile("(?<generation>\\d+)/(start\\.gz|changes-(?<first>\\d+)\\.gz"
            + "|full-(?<revision>\\d+)-(?<time>[^Z]+Z)\\.db\\.gz"
            + "((?<index>\\.index)|\\.(?<marker>verified|pruned)-(?<marked>.+)|\\.pinned-(?<pinned>\\d+))?)");
    private static final Comparator<Name> ORDER = Comparator.comparingLong(Name::generation)
            .thenComparingLong(Name::revision)
            .thenComparing(Name::time)
            .thenComparing(Name::marked)
            .thenComparing(Name::kind)
            .thenComparingLong(Name::pinned);

    public static Name start(long generation) {
        return new Name(Kind.START, generation, 0, Instant.EPOCH, Instant.EPOCH, 0);
    }

    public static Name changes(long generation, long firstRevision) {
        return new Name(Kind.CHANGES, generation, firstRevision, Instant.EPOCH, Instant.EPOCH, 0);
    }

    public static Name snapshot(long generation, long revision, Instant time) {
        return new Name(Kind.SNAPSHOT, generation, revision, time.truncatedTo(ChronoUnit.MILLIS), Instant.EPOCH, 0);
    }

    /** The snapshot of this marker or index. */
    public Name snapshot() {
        return snapshot(generation, revision, time);
    }

    /** The index of this snapshot. */
    public Name index() {
        return new Name(Kind.INDEX, generation, revision, time, Instant.EPOCH, 0);
    }

    /** A marker of this snapshot. */
    public Name marker(Kind marker, Instant at) {
        return new Name(marker, generation, revision, time, at.truncatedTo(ChronoUnit.MILLIS), 0);
    }

    /** A pin of this snapshot, and of the changes up to a revision. */
    public Name pin(long upTo) {
        return new Name(Kind.PINNED, generation, revision, time, Instant.EPOCH, upTo);
    }

    /** Empty for any name that a backup does not write. */
    public static Optional<Name> parse(String text) {
        Matcher parts = FORM.matcher(text);
        try {
            return parts.matches()
                    ? Optional.of(of(parts)).filter(name -> name.toString().equals(text))
                    : Optional.empty();
        } catch (NumberFormatException | DateTimeException e) {
            return Optional.empty();
        }
    }

    private static Name of(Matcher parts) {
        long generation = Long.parseLong(parts.group("generation"));
        if (parts.group("first") != null) {
            return changes(generation, Long.parseLong(parts.group("first")));
        }
        if (parts.group("revision") == null) {
            return start(generation);
        }
        Name snapshot = snapshot(
                generation, Long.parseLong(parts.group("revision")), TIME.parse(parts.group("time"), Instant::from));
        if (parts.group("index") != null) {
            return snapshot.index();
        }
        if (parts.group("pinned") != null) {
            return snapshot.pin(Long.parseLong(parts.group("pinned")));
        }
        String marker = parts.group("marker");
        return marker == null
                ? snapshot
                : snapshot.marker(
                        Kind.valueOf(marker.toUpperCase(Locale.ROOT)),
                        TIME.parse(parts.group("marked"), Instant::from));
    }

    @Override
    public int compareTo(Name other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return switch (kind) {
            case START -> String.format(Locale.ROOT, "%06d/start.gz", generation);
            case CHANGES -> String.format(Locale.ROOT, "%06d/changes-%019d.gz", generation, revision);
            case SNAPSHOT ->
                String.format(Locale.ROOT, "%06d/full-%019d-%s.db.gz", generation, revision, TIME.format(time));
            case INDEX -> snapshot() + ".index";
            case VERIFIED -> snapshot() + ".verified-" + TIME.format(marked);
            case PRUNED -> snapshot() + ".pruned-" + TIME.format(marked);
            case PINNED -> snapshot() + ".pinned-" + pinned;
        };
    }
}
