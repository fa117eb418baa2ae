package dev.akkad.sim.engine.worlds;

import dev.akkad.base.EnumNames;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import dev.akkad.sim.report.ClusterStory;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * One line of a story.
 *
 * @param span of its call or its fault
 * @param revision that this step made; 0 = none
 * @param changes the keys and values that it changed, or that a watch missed
 * @param causes the revisions whose lines explain this one
 */
record Line(
        long nanos,
        Span span,
        String process,
        String text,
        String site,
        Kind kind,
        long revision,
        List<String> changes,
        List<Long> causes) {
    record Span(long fromNanos, long untilNanos) {
        long nanos() {
            return untilNanos - fromNanos;
        }
    }

    /** The likeliest cause of a bug comes first. */
    enum Kind {
        BLOCKED_EVENT_LOOP,
        /** A write took effect after its lock was gone or its caller had given up, and after another's write. */
        OVERTAKEN_WRITE,
        MISSED_CHANGE,
        LOST_ANSWER,
        LOST_LEASE,
        /** It got an error, a late answer or none. */
        FAILED_RENEWAL,
        KILL,
        CUT_OFF,
        PAUSE,
        CLUSTER_FAULT,
        /** What follows from faults, such as a new leader. */
        CLUSTER,
        ORDINARY,
        /** Of a lease, in the background. */
        RENEWAL
    }

    Line(long nanos, String process, String text, String site, Kind kind) {
        this(nanos, new Span(nanos, nanos), process, text, site, kind, 0, List.of(), List.of());
    }

    static Line of(ClusterStory.Incident incident) {
        Kind kind = incident.isFault() ? Kind.CLUSTER_FAULT : Kind.CLUSTER;
        return new Line(incident.nanos(), "cluster", incident.text(), "", kind)
                .during(incident.nanos(), incident.untilNanos());
    }

    boolean isOfCluster() {
        return kind == Kind.CLUSTER_FAULT || kind == Kind.CLUSTER;
    }

    Line during(long fromNanos, long untilNanos) {
        return new Line(nanos, new Span(fromNanos, untilNanos), process, text, site, kind, revision, changes, causes);
    }

    /** The fields of its event in the trace. */
    Map<String, Object> fields() {
        return Map.of(
                "text",
                text,
                "site",
                site,
                "kind",
                EnumNames.of(kind),
                "moment",
                nanos,
                "from",
                span.fromNanos(),
                "until",
                span.untilNanos());
    }

    Line about(long made, List<KeyValue> changed) {
        return new Line(nanos, span, process, text, site, kind, made, Messages.keysAndValues(changed), causes);
    }

    /** Adds what only hindsight shows. It keeps the graver kind. */
    Line with(String more, Kind other, List<Long> revisions) {
        Kind graver = other.compareTo(kind) < 0 ? other : kind;
        return new Line(
                nanos,
                span,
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
