package dev.akkad.page;

import dev.akkad.member.MemberInfo;
import dev.akkad.member.MemberStatus;
import dev.akkad.member.codec.MemberReport;
import dev.akkad.member.node.Inspection;
import dev.akkad.member.node.MemberReports;
import dev.akkad.member.state.PeerReports;
import dev.akkad.page.Situation.Sighting;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Puts a {@link Situation} together once a second, and remembers since when things have been so. One thread. */
final class Observer {
    private static final long FRESH_MILLIS = 2500;
    /** Longer than a round, which is a second. */
    private static final long ROUND_MILLIS_MAX = 1250;

    /** The positions at which a member was first seen with unfinished work. */
    private record Stuck(long durable, long applied, long since) {}

    private final Inspection member;
    private final EventLog events;
    private final Map<Long, Stuck> stuck = new HashMap<>();
    private long lastMillis;
    private long committedBefore;
    private long slowWatchersSince;

    Observer(Inspection member, EventLog events) {
        this.member = member;
        this.events = events;
        this.lastMillis = member.clock().monotonicMillis();
    }

    Situation look() {
        long now = member.clock().wallMillis();
        long monotonic = member.clock().monotonicMillis();
        // If this process stood still, the others' silence meanwhile says nothing about them.
        long judged = monotonic - lastMillis > ROUND_MILLIS_MAX ? lastMillis : monotonic;
        lastMillis = monotonic;
        MemberReport own = member.reports().own();
        MemberStatus status = member.member().status();
        List<MemberInfo> others = member.member().members().stream()
                .filter(info -> info.id() != status.memberId())
                .sorted(Comparator.comparing(MemberInfo::name))
                .toList();
        // The others' reports are of the last round, so they are compared with what was committed then.
        long committed = others.stream()
                .map(info -> member.exchange().of(info.id()))
                .mapToLong(received -> received == null ? 0 : received.report().committed())
                .reduce(committedBefore, Math::max);
        committedBefore = own.committed();
        stuck.keySet().removeIf(id -> id != status.memberId() && others.stream().noneMatch(info -> info.id() == id));
        slowWatchersSince = own.slowWatchers() == 0 ? 0 : slowWatchersSince == 0 ? now : slowWatchersSince;
        return new Situation(
                now,
                member.settings().timing().electionTimeout().toMillis(),
                new Sighting(
                        status.memberId(),
                        member.settings().name(),
                        !status.learner(),
                        true,
                        now,
                        false,
                        0,
                        own,
                        0,
                        true,
                        Math.max(0, committed - own.applied()),
                        stuckSince(status.memberId(), own, committed, now)),
                others.stream()
                        .map(info -> sighting(info, now, judged, committed))
                        .toList(),
                status.alarms(),
                own.leader() == 0 ? events.leaderlessSince() : 0,
                events.elections(),
                slowWatchersSince,
                status.mode());
    }

    private Sighting sighting(MemberInfo peer, long now, long judged, long committed) {
        OptionalLong heard = member.lastHeardMillis(peer.id());
        boolean isHeard = heard.isPresent() && judged - heard.getAsLong() <= MemberReports.HEARD_MILLIS;
        PeerReports.Received received = member.exchange().of(peer.id());
        MemberReport fresh = received != null && isHeard && lastMillis - received.atMillis() <= FRESH_MILLIS
                ? received.report()
                : null;
        Long roundTrip = member.member().meters().peers().lastRoundTrips.get(Long.toHexString(peer.id()));
        return new Sighting(
                peer.id(),
                peer.name().isEmpty() ? Long.toHexString(peer.id()) : peer.name(),
                !peer.learner(),
                isHeard,
                heard.isPresent() ? now - (lastMillis - heard.getAsLong()) : 0,
                roundTrip != null && !member.exchange().canReport(peer.id()),
                roundTrip == null ? 0 : TimeUnit.NANOSECONDS.toMicros(roundTrip),
                received == null ? null : received.report(),
                received == null ? 0 : Math.max(0, lastMillis - received.atMillis()),
                fresh != null,
                fresh == null ? 0 : Math.max(0, committed - fresh.applied()),
                stuckSince(peer.id(), fresh, 0, now));
    }

    /** @param due an index that it should reach, even if its own log ends earlier */
    private long stuckSince(long id, @Nullable MemberReport report, long due, long now) {
        if (report == null || report.applied() >= Math.max(due, report.lastIndex())) {
            stuck.remove(id);
            return 0;
        }
        Stuck before = stuck.get(id);
        boolean goesOn = before != null
                && before.applied() == report.applied()
                && (before.durable() == report.durable() || report.durable() == report.lastIndex());
        long since = before != null && goesOn ? before.since() : now;
        stuck.put(id, new Stuck(report.durable(), report.applied(), since));
        return since;
    }
}
