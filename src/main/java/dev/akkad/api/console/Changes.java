package dev.akkad.api.console;

import dev.akkad.api.console.EventLog.Kind;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.request.Response;
import dev.akkad.member.health.verdict.ClusterView;
import dev.akkad.member.health.verdict.Finding;
import dev.akkad.member.health.verdict.MemberView;
import dev.akkad.member.peer.codec.MemberReport;
import dev.akkad.raft.WitnessState;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Turns the differences between two samples into events. */
final class Changes {
    /** @param findings empty while the member starts */
    record State(ClusterView view, List<MemberRecord> members, List<Finding> findings) {}

    private final State before;
    private final State after;
    private final BiConsumer<Kind, String> events;

    private Changes(State before, State after, BiConsumer<Kind, String> events) {
        this.before = before;
        this.after = after;
        this.events = events;
    }

    static void between(State before, State after, BiConsumer<Kind, String> events) {
        Changes changes = new Changes(before, after, events);
        changes.membership();
        pairs(before.view().peers(), after.view().peers(), MemberView::id, changes::peer);
        changes.witness();
        changes.alarms();
        changes.compaction();
        changes.findings();
    }

    private void membership() {
        missing(before.members(), after.members(), MemberRecord::id).forEach(old -> member(old, "was removed"));
        missing(after.members(), before.members(), MemberRecord::id)
                .forEach(added -> member(added, "was added as a " + (added.learner() ? "learner" : "voter")));
        pairs(before.members(), after.members(), MemberRecord::id, (old, now) -> {
            if (old.learner() != now.learner()) {
                member(now, "became a " + (now.learner() ? "learner" : "voter"));
            }
            if (!old.peerUrls().equals(now.peerUrls())) {
                member(now, "moved to " + String.join(", ", now.peerUrls()));
            }
        });
    }

    private void member(MemberRecord member, String change) {
        String id = Long.toHexString(member.id());
        events.accept(
                Kind.MEMBER,
                (member.name().isEmpty() ? "Member " + id : member.name() + " (" + id + ")") + " " + change);
    }

    private void peer(MemberView old, MemberView now) {
        if (old.isHeard() != now.isHeard()) {
            events.accept(Kind.MEMBER, now.name() + (now.isHeard() ? " is reachable" : " is unreachable"));
        }
        MemberReport last = old.report();
        MemberReport next = now.report();
        if (last != null
                && next != null
                && !next.version().isEmpty()
                && !next.version().equals(last.version())) {
            events.accept(Kind.MEMBER, now.name() + " now runs version " + next.version());
        }
    }

    private void witness() {
        ClusterView view = after.view();
        WitnessState old = before.view().witness();
        WitnessState now = view.witness();
        if (old.id() != now.id()) {
            events.accept(Kind.MEMBER, now.exists() ? "The witness was set up" : "The witness was dropped");
        }
        if (old.absent() != 0 && now.pairingIndex() > old.pairingIndex()) {
            events.accept(Kind.MEMBER, view.name(old.absent()) + " rejoined the pair");
        }
        if (now.absent() != 0 && now.changeIndex() > old.changeIndex()) {
            view.survivor()
                    .ifPresent(survivor -> events.accept(
                            Kind.MEMBER,
                            survivor.name() + " took over, and goes on without " + view.name(now.absent())));
        }
    }

    private void alarms() {
        List<Response.AlarmMember> old = before.view().alarms();
        List<Response.AlarmMember> now = after.view().alarms();
        missing(old, now, alarm -> alarm).forEach(alarm -> alarm(alarm, "disarmed"));
        missing(now, old, alarm -> alarm).forEach(alarm -> alarm(alarm, "raised"));
    }

    private void alarm(Response.AlarmMember alarm, String change) {
        String subject = alarm.memberId() == 0 ? "the cluster" : after.view().name(alarm.memberId());
        events.accept(Kind.ALARM, alarm.type() + " alarm " + change + " for " + subject);
    }

    private void compaction() {
        long revision = after.view().compactRevision();
        if (revision > before.view().compactRevision()) {
            events.accept(Kind.COMPACTION, String.format(Locale.ROOT, "History compacted to revision %,d", revision));
        }
    }

    private void findings() {
        // By title, since one outage can pass through several kinds of "Cannot write".
        // A worse finding hides a lesser one that still holds, as a lost majority does a member that is gone.
        List<Finding.Kind> begins = missing(after.findings(), before.findings(), finding -> finding.kind().title)
                .map(Finding::kind)
                .toList();
        missing(before.findings(), after.findings(), finding -> finding.kind().title)
                .filter(ended -> ended.kind().severity != Finding.Severity.GOOD)
                .filter(ended -> begins.stream().noneMatch(kind -> kind.compareTo(ended.kind()) < 0))
                .forEach(ended -> events.accept(Kind.HEALTH, "Ended: " + ended.kind().title));
        missing(after.findings(), before.findings(), Finding::kind)
                .forEach(begun -> events.accept(Kind.HEALTH, begun.kind().title + ": " + begun.headline()));
    }

    /** Those of {@code items} that {@code others} lacks. */
    private static <T, K> Stream<T> missing(List<T> items, List<T> others, Function<T, K> key) {
        List<K> keys = others.stream().map(key).toList();
        return items.stream().filter(item -> !keys.contains(key.apply(item)));
    }

    private static <T, K> void pairs(List<T> old, List<T> now, Function<T, K> key, BiConsumer<T, T> action) {
        for (T item : old) {
            now.stream()
                    .filter(other -> key.apply(other).equals(key.apply(item)))
                    .forEach(other -> action.accept(item, other));
        }
    }
}
