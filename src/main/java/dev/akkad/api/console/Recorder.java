package dev.akkad.api.console;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.akkad.base.EnumNames;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.client.calls.Inspection;
import dev.akkad.member.health.verdict.ClusterView;
import dev.akkad.member.health.verdict.Finding;
import dev.akkad.member.membership.version.Build;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Set;

/**
 * Samples a member once a second whether or not anybody looks, because an incident begins before the page is opened.
 * Used on the page's loop.
 */
final class Recorder {
    private static final int SAMPLES_MAX = 900;

    /** The rest follow in the next lines. */
    private static final int EVENTS_IN_A_LINE_MAX = 10;

    /** Findings that hold at every start, until the peers are connected. They are an incident only if they last. */
    private static final Set<Finding.Kind> USUAL_AT_START = Set.of(
            Finding.Kind.NO_MAJORITY,
            Finding.Kind.NO_LEADER,
            Finding.Kind.WAITING,
            Finding.Kind.NO_FAILOVER,
            Finding.Kind.MEMBER_GONE,
            Finding.Kind.LEARNER_GONE,
            Finding.Kind.NOT_SERVING,
            Finding.Kind.LINK_DOWN,
            Finding.Kind.NOT_JUDGED);

    private static final int STARTING_SAMPLES_MAX = 10;

    private final Inspection member;
    private final EventLog events;
    private final FindingLog findings = new FindingLog();
    private final Deque<Sample> samples = new ArrayDeque<>();
    private Changes.State state;
    private boolean isStarting = true;

    /** URLs are sent only after a change, for as many lines as a slow viewer may miss. */
    private int linesWithUrls;

    private List<EventLog.Event> news = List.of();
    private long lastEvent;

    Recorder(Inspection member) {
        this.member = member;
        this.events = new EventLog(member);
        events.noteAutopilot();
        events.note(EventLog.Kind.MEMBER, member.settings().name() + " started, version " + Build.VERSION);
        events.listen();
        this.state = new Changes.State(member.view(), List.of(), List.of());
    }

    /** False until the first sample of a member whose state is whole. */
    boolean hasSample() {
        return !samples.isEmpty();
    }

    void sample() {
        events.noteAutopilot();
        events.noteActors();
        ClusterView view = member.view();
        if (view.own().starting()) {
            return;
        }
        List<Finding> found = findings.judge(view);
        Finding.Kind worst = found.get(0).kind();
        isStarting &= samples.size() < STARTING_SAMPLES_MAX && USUAL_AT_START.contains(worst);
        noteChanges(view, isStarting ? List.of() : found);
        if (samples.size() == SAMPLES_MAX) {
            samples.remove();
        }
        samples.add(Sample.of(view, isStarting ? "starting" : EnumNames.of(worst.severity)));
        news = events.after(lastEvent).stream().limit(EVENTS_IN_A_LINE_MAX).toList();
        lastEvent = news.isEmpty() ? lastEvent : news.get(news.size() - 1).number();
    }

    private void noteChanges(ClusterView view, List<Finding> found) {
        List<MemberRecord> members = member.member().members();
        // The members, alarms and compaction that a start loads did not happen now.
        Changes.State before = hasSample() ? state : new Changes.State(view, members, List.of());
        state = new Changes.State(view, members, found);
        linesWithUrls = members.equals(before.members()) ? Math.max(0, linesWithUrls - 1) : Exchange.LINES_MISSED_MAX;
        Changes.between(before, state, (kind, text) -> events.note(view.now(), kind, text));
    }

    /** Two clusters that were founded with the same flags have the same id, so that of the history is added. */
    String identity() {
        long history = member.lineage().id();
        return Long.toHexString(member.settings().clusterId()) + "-" + (history == 0 ? "" : Long.toHexString(history));
    }

    /** The last 15 minutes, and the present. */
    ObjectNode past() {
        ObjectNode line = present(
                samples,
                events.after(0).stream()
                        .filter(event -> event.number() <= lastEvent)
                        .toList());
        MemberJson.writeUrls(state.members(), line);
        return line.put("first", true);
    }

    /** What the last {@link #sample} has added. */
    ObjectNode latest() {
        ObjectNode line = present(List.of(samples.getLast()), news);
        if (linesWithUrls > 0) {
            MemberJson.writeUrls(state.members(), line);
        }
        return line;
    }

    private ObjectNode present(Collection<Sample> some, List<EventLog.Event> happened) {
        ClusterView view = state.view();
        ObjectNode line = Json.object()
                .put("at", view.now())
                .put("self", view.self().name())
                .put("cluster", Long.toHexString(member.settings().clusterId()))
                .put("identity", identity());
        findings.write(line, view.self().endpoint(), member.member().isAuthEnabled());
        MemberJson.writeMembers(view, line);
        ArrayNode rows = line.putArray("samples");
        some.forEach(each -> each.write(rows.addArray()));
        ArrayNode noted = line.putArray("events");
        happened.forEach(
                each -> noted.addArray().add(each.at()).add(each.text()).add(EnumNames.of(each.kind())));
        return line;
    }
}
