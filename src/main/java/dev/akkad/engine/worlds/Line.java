package dev.akkad.engine.worlds;

import dev.akkad.wire.pb.mvccpb.KeyValue;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * One line of a story.
 *
 * @param revision that this step made; 0 = none
 * @param changes the keys and values that it changed, or that a watch missed
 * @param causes the revisions whose lines explain this one
 */
record Line(
        long nanos,
        String process,
        String text,
        String site,
        Kind kind,
        long revision,
        List<String> changes,
        List<Long> causes) {
    /** The likeliest cause of a bug comes first. */
    enum Kind {
        BLOCKED_EVENT_LOOP,
        /** A write took effect after its lock was gone or its caller had given up, and after another's write. */
        OVERTAKEN_WRITE,
        MISSED_CHANGE,
        LOST_ANSWER,
        LOST_LEASE,
        KILL,
        PAUSE,
        ORDINARY,
        /** Of a lease, in the background. */
        RENEWAL
    }

    Line(long nanos, String process, String text, String site, Kind kind) {
        this(nanos, process, text, site, kind, 0, List.of(), List.of());
    }

    Line about(long made, List<KeyValue> changed) {
        return new Line(nanos, process, text, site, kind, made, Messages.keysAndValues(changed), causes);
    }

    /** Adds what only hindsight shows. It keeps the graver kind. */
    Line with(String more, Kind other, List<Long> revisions) {
        Kind graver = other.compareTo(kind) < 0 ? other : kind;
        return new Line(
                nanos,
                process,
                text + "; " + more,
                site,
                graver,
                revision,
                changes,
                Stream.concat(causes.stream(), revisions.stream()).toList());
    }

    static String time(long nanos) {
        long millis = TimeUnit.NANOSECONDS.toMillis(nanos);
        return String.format(Locale.ROOT, "%02d:%02d.%03d", millis / 60_000, millis / 1000 % 60, millis % 1000);
    }

    @Override
    public String toString() {
        return "%s  %-8s %s%s".formatted(time(nanos), process, text, site.isEmpty() ? "" : "  [" + site + "]");
    }
}
