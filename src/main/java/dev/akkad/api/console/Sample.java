package dev.akkad.api.console;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.akkad.member.health.verdict.ClusterView;
import dev.akkad.member.health.verdict.MemberView;
import dev.akkad.member.peer.codec.MemberReport;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One second of the charts.
 *
 * @param leader its name; empty = none
 * @param health a severity, or {@code starting}
 * @param loads of the members whose reports are current
 */
record Sample(
        long at,
        String leader,
        long term,
        long revision,
        String health,
        long sizeBytes,
        long liveBytes,
        List<Load> loads) {
    /** Null leaves a gap in a chart, where nothing was timed. */
    record Load(
            String member,
            long calls,
            long errors,
            @Nullable Long latencyMicros,
            @Nullable Long syncMicros,
            @Nullable Long medianMicros,
            @Nullable Long p99Micros) {
        static Load of(MemberView member) {
            MemberReport report = Objects.requireNonNull(member.report());
            return new Load(
                    member.name(),
                    report.callsPerSecond(),
                    report.errorsPerSecond(),
                    report.latencyMicros() > 0 ? report.latencyMicros() : null,
                    report.syncMicros() > 0 ? report.syncMicros() : null,
                    report.medianMicros() > 0 ? report.medianMicros() : null,
                    report.p99Micros() > 0 ? report.p99Micros() : null);
        }
    }

    static Sample of(ClusterView view, String health) {
        MemberReport own = view.own();
        return new Sample(
                view.now(),
                own.leader() == 0 ? "" : view.name(own.leader()),
                own.term(),
                own.revision(),
                health,
                own.sizeBytes(),
                MemberJson.liveBytes(own),
                view.all().filter(MemberView::isCurrent).map(Load::of).toList());
    }

    void write(ArrayNode row) {
        row.add(at)
                .add(leader)
                .add(term)
                .add(revision)
                .add(health)
                .add(sizeBytes)
                .add(liveBytes);
        ObjectNode byMember = row.addObject();
        loads.forEach(load -> byMember.putArray(load.member())
                .add(load.calls())
                .add(load.errors())
                .add(load.latencyMicros())
                .add(load.syncMicros())
                .add(load.medianMicros())
                .add(load.p99Micros()));
    }
}
