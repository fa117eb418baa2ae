package dev.akkad.page;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.akkad.member.codec.MemberReport;
import dev.akkad.member.node.Inspection;
import dev.akkad.member.verdict.Finding;
import dev.akkad.member.verdict.Sighting;
import dev.akkad.member.verdict.Situation;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Samples a member once a second whether or not anybody looks, because an incident begins before the page is opened.
 * Used on the page's loop.
 */
final class Recorder {
    private static final int SAMPLES_MAX = 900;
    /** Of one second; a viewer who opens the page anew gets the others. */
    private static final int EVENTS_IN_A_LINE_MAX = 10;

    /** @param leader its name; empty = none */
    private record Sample(
            long at, String leader, long term, long revision, long syncMicros, Finding.Severity severity) {}

    private final Inspection member;
    private final EventLog events;
    private final FindingLog findings;
    private final Deque<Sample> samples = new ArrayDeque<>();
    private final Map<Long, Boolean> wasHeard = new HashMap<>();
    private Situation situation;

    private List<EventLog.Event> news = List.of();
    private long lastEvent;

    Recorder(Inspection member) {
        this.member = member;
        this.events = new EventLog(member);
        this.findings = new FindingLog();
        events.noteAutopilot();
        events.note("started");
        events.listen();
        this.situation = member.situation();
    }

    /** False until the first sample of a member whose state is whole. */
    boolean hasSample() {
        return !samples.isEmpty();
    }

    void sample() {
        events.noteAutopilot();
        situation = member.situation();
        if (situation.own().role().equals(MemberReport.STARTING)) {
            return;
        }
        situation.peers().forEach(this::noteChange);
        findings.judge(situation).forEach(begun -> events.note(begun.kind().title + ": " + begun.headline()));
        if (samples.size() == SAMPLES_MAX) {
            samples.remove();
        }
        MemberReport own = situation.own();
        samples.add(new Sample(
                situation.now(),
                own.leader() == 0 ? "" : situation.name(own.leader()),
                own.term(),
                own.revision(),
                own.syncMicros(),
                findings.worst().kind().severity));
        news = events.after(lastEvent);
        lastEvent = news.isEmpty() ? lastEvent : news.get(news.size() - 1).number();
    }

    private void noteChange(Sighting peer) {
        Boolean before = wasHeard.put(peer.id(), peer.isHeard());
        if (before != null && before != peer.isHeard()) {
            events.note(peer.name() + (peer.isHeard() ? " answers" : " does not answer"));
        }
    }

    /** The last 15 minutes, and the present. */
    ObjectNode past() {
        ObjectNode line = present(
                samples,
                events.after(0).stream()
                        .filter(event -> event.number() <= lastEvent)
                        .toList());
        return line.put("first", true);
    }

    /** What the last {@link #sample} has added. */
    ObjectNode latest() {
        return present(
                List.of(samples.getLast()), news.subList(Math.max(0, news.size() - EVENTS_IN_A_LINE_MAX), news.size()));
    }

    private ObjectNode present(Collection<Sample> some, List<EventLog.Event> happened) {
        ObjectNode line = Json.object()
                .put("at", situation.now())
                .put("self", situation.self().name())
                .put("cluster", Long.toHexString(member.settings().clusterId()));
        findings.write(line, situation.self().endpoint(), member.member().isAuthEnabled());
        ArrayNode members = line.putArray("members");
        situation.all().sorted(Comparator.comparing(Sighting::name)).forEach(each -> write(each, members.addObject()));
        ArrayNode rows = line.putArray("samples");
        some.forEach(each -> rows.addArray()
                .add(each.at())
                .add(each.leader())
                .add(each.term())
                .add(each.revision())
                .add(each.syncMicros())
                .add(each.severity().ordinal()));
        ArrayNode noted = line.putArray("events");
        happened.forEach(each -> noted.addArray().add(each.at()).add(each.text()));
        return line;
    }

    private void write(Sighting seen, ObjectNode to) {
        to.put("name", seen.name())
                .put("voter", seen.isVoter())
                .put("heard", seen.isHeard())
                .put("heardAt", seen.heardAt())
                .put("older", seen.isOlder())
                .put("roundTripMicros", seen.roundTripMicros())
                .put("fresh", seen.isFresh())
                .put("behind", seen.behind());
        MemberReport report = seen.report();
        if (report != null) {
            to.put("role", report.role())
                    .put("term", report.term())
                    .put("leader", report.leader() == 0 ? "" : situation.name(report.leader()))
                    .put("commit", report.committed())
                    .put("last", report.lastIndex())
                    .put("size", report.sizeBytes())
                    .put("quota", report.quotaBytes())
                    .put("syncMicros", report.syncMicros())
                    .put("mailbox", report.mailbox())
                    .put("age", seen.reportAgeMillis())
                    .put("version", report.version())
                    .put("priority", report.priority())
                    .put("replica", report.replica())
                    .put("lag", report.lag())
                    .put("reads", report.readsPerSecond())
                    .put("watchers", report.watchers())
                    .put("page", report.pageUrl());
            report.lastTerms().forEach(to.putArray("terms")::add);
            report.heard().stream().map(situation::name).forEach(to.putArray("hears")::add);
        }
    }
}
