package dev.akkad.api.console;

import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.client.MemberStatus;
import dev.akkad.member.client.calls.Inspection;
import dev.akkad.member.health.meter.ActorMeters;
import dev.akkad.member.health.meter.AutopilotLog;
import dev.akkad.member.health.meter.MemberMeters;
import dev.akkad.member.health.meter.Pauses;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Recent events. Elections and stalls are noted as they happen, so sampling cannot miss them. Thread-safe. */
final class EventLog {
    /** For each kind, so that a frequent one cannot displace the others. */
    private static final int EVENTS_MAX = 100;

    /** Shorter pauses would crowd out what matters. */
    private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(100);

    enum Kind {
        HEALTH,
        LEADER,
        MEMBER,
        ALARM,
        COMPACTION,
        AUTOPILOT,
        ACTOR,
        FAULT,
        STALL
    }

    /** @param number counts from 1 */
    record Event(long number, long at, Kind kind, String text) {}

    private final Inspection member;
    private final Map<Kind, Deque<Event>> events = new EnumMap<>(Kind.class);

    private List<AutopilotLog.Line> autopilotLines = List.of();

    private long lastOfActors;
    private long count;

    EventLog(Inspection member) {
        this.member = member;
    }

    void listen() {
        MemberMeters meters = member.member().meters();
        meters.raft().onLeaderChange(this::onLeader);
        meters.pauses().listen((what, nanos) -> {
            if (nanos >= PAUSE_NANOS_MIN && !what.equals(Pauses.LEADERLESS)) {
                note(Kind.STALL, "One " + what + " took " + TimeUnit.NANOSECONDS.toMillis(nanos) + " ms");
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

            note(Kind.LEADER, "No leader" + (cause.isEmpty() ? "" : ". Stalls of this member just before: " + cause));
            return;
        }

        note(
                Kind.LEADER,
                member.member().members().stream()
                                .filter(info ->
                                        info.id() == leader && !info.name().isEmpty())
                                .map(MemberRecord::name)
                                .findFirst()
                                .orElse(Long.toHexString(leader))
                        + " is the leader in term " + term);
    }

    /** What held this process up while an election could ripen. */
    private String stalls() {
        long window = 3 * member.settings().timing().electionTimeout().toNanos();
        return member.member().meters().pauses().stallsDuring(member.clock().monotonicNanos(), window);
    }

    /** Notes the autopilot's steps and reasons for waiting since the last call. */
    synchronized void noteAutopilot() {
        List<AutopilotLog.Line> recent = member.member().meters().autopilot().recent();
        for (AutopilotLog.Line line : recent) {
            if (!autopilotLines.contains(line)) {
                note(
                        line.wallMillis(),
                        Kind.AUTOPILOT,
                        (line.isWaiting() ? "autopilot waits: " : "autopilot: ") + line.text());
            }
        }
        autopilotLines = recent;
    }

    /** Notes the actors' failures and the lab's faults since the last call. */
    synchronized void noteActors() {
        long toWall = member.clock().wallMillis() - member.clock().monotonicMillis();
        for (ActorMeters.Event event : member.member().meters().actors().eventsAfter(lastOfActors)) {
            note(event.at() + toWall, event.kind() == ActorMeters.Kind.FAULT ? Kind.FAULT : Kind.ACTOR, event.text());
            lastOfActors = event.number();
        }
    }

    void note(Kind kind, String text) {
        note(member.clock().wallMillis(), kind, text);
    }

    synchronized void note(long at, Kind kind, String text) {
        Deque<Event> ofKind = events.computeIfAbsent(kind, unused -> new ArrayDeque<>());
        if (ofKind.size() == EVENTS_MAX) {
            ofKind.remove();
        }
        ofKind.add(new Event(++count, at, kind, text));
    }

    synchronized List<Event> after(long number) {
        return number == count
                ? List.of()
                : events.values().stream()
                        .flatMap(Deque::stream)
                        .filter(event -> event.number() > number)
                        .sorted(Comparator.comparingLong(Event::number))
                        .toList();
    }
}
