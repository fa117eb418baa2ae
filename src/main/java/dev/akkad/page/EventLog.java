package dev.akkad.page;

import dev.akkad.member.MemberInfo;
import dev.akkad.member.MemberStatus;
import dev.akkad.member.meter.AutopilotLog;
import dev.akkad.member.meter.MemberMeters;
import dev.akkad.member.meter.Pauses;
import dev.akkad.member.node.Inspection;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The last things that happened to a member, noted where they happen and so never missed by sampling. Thread-safe. */
final class EventLog {
    private static final int EVENTS_MAX = 500;

    /** Shorter pauses would crowd out what matters. */
    private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(100);

    /** @param number counts from 1 */
    record Event(long number, long at, String text) {}

    private final Inspection member;
    private final Deque<Event> events = new ArrayDeque<>();

    private List<AutopilotLog.Line> autopilotLines = List.of();

    private long count;

    EventLog(Inspection member) {
        this.member = member;
    }

    void listen() {
        MemberMeters meters = member.member().meters();
        meters.raft().onLeaderChange(this::onLeader);
        meters.pauses().listen((what, nanos) -> {
            if (nanos >= PAUSE_NANOS_MIN && !what.equals(Pauses.LEADERLESS)) {
                note("one " + what + " took " + TimeUnit.NANOSECONDS.toMillis(nanos) + " ms");
            }
        });
        MemberStatus status = member.member().status();
        if (status.leaderId() != 0) {
            onLeader(status.leaderId(), status.raft().term());
        }
    }

    private synchronized void onLeader(long leader, long term) {

        String cause = stalls();
        if (leader == 0) {

            note("no leader any more. Before: " + (cause.isEmpty() ? "nothing held this process up" : cause));
            return;
        }

        note(member.member().members().stream()
                        .filter(info -> info.id() == leader && !info.name().isEmpty())
                        .map(MemberInfo::name)
                        .findFirst()
                        .orElse(Long.toHexString(leader))
                + " leads in term " + term);
    }

    /** What held this process up while an election could ripen. */
    private String stalls() {
        long window =
                member.settings().timing().electionTimeout().multipliedBy(3).toNanos();
        return member.member().meters().pauses().stallsDuring(member.clock().monotonicNanos(), window);
    }

    /** Notes the autopilot's steps and reasons for waiting since the last call. */
    synchronized void noteAutopilot() {
        List<AutopilotLog.Line> recent = member.member().meters().autopilot().recent();
        for (AutopilotLog.Line line : recent) {
            if (!autopilotLines.contains(line)) {
                note(line.wallMillis(), (line.isWaiting() ? "autopilot waits: " : "autopilot: ") + line.text());
            }
        }
        autopilotLines = recent;
    }

    void note(String text) {
        note(member.clock().wallMillis(), text);
    }

    private synchronized void note(long at, String text) {
        if (events.size() == EVENTS_MAX) {
            events.remove();
        }
        events.add(new Event(++count, at, text));
    }

    synchronized List<Event> after(long number) {
        return number == count
                ? List.of()
                : events.stream().filter(event -> event.number() > number).toList();
    }
}
