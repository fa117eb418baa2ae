package dev.akkad.tools.backup;

import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Names one restored state, as GENERATION-SNAPSHOT-TIME-REVISION-BUMP. A revision alone does not, because users, leases
 * and compactions change without one, and come from the snapshot.
 */
public record StateName(Points.Point point, long bump) {
    private static final Pattern FORM = Pattern.compile("N-N-N-N-N".replace("N", "(\\d{1,18})"));

    /** Empty if it is malformed. */
    public static Optional<StateName> parse(String text) {
        if (!FORM.matcher(text).matches()) {
            return Optional.empty();
        }
        long[] parts = Stream.of(text.split("-")).mapToLong(Long::parseLong).toArray();
        Name snapshot = Name.snapshot(parts[0], parts[1], Instant.ofEpochMilli(parts[2]));
        return parts[3] < parts[1]
                ? Optional.empty()
                : Optional.of(new StateName(new Points.Point(snapshot, parts[3]), parts[4]));
    }

    @Override
    public String toString() {
        Name snapshot = point.snapshot();
        return snapshot.generation() + "-" + snapshot.revision() + "-"
                + snapshot.time().toEpochMilli() + "-" + point.revision() + "-" + bump;
    }
}
