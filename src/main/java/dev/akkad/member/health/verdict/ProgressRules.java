package dev.akkad.member.health.verdict;

import dev.akkad.member.health.verdict.Finding.Advice;
import dev.akkad.member.health.verdict.Finding.Kind;
import dev.akkad.member.peer.codec.MemberReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Whether every member keeps up. */
final class ProgressRules {
    private static final long FAR_BEHIND_ENTRIES = 1000;
    private static final long SLOW_SYNC_MICROS = 100_000;
    private static final long SLOW_WATCHER_MILLIS = 5000;
    private static final long SLOW_LOGIN_MILLIS = 5000;

    /** The step at which a member is stuck. */
    private enum Step {
        JOURNAL("The disk of %s does not finish a write.", "Look at the disk of %s."),
        STORE("%s cannot write its store.", "Look at the disk and the log of %s."),
        APPLY(
                "%s does not apply the writes that were agreed.",
                "Look at the log of %s for a large request or a slow disk. Restarting it is safe."),
        RECEIVE("%s takes no new entries.", "Restart %s, unless its log says that it receives a snapshot."),
        COMMIT(
                "Too few members confirm the entries of %s.",
                "Look at the disks of the other members, and at the network from %s to them.");

        private final String symptom;
        private final String remedy;

        Step(String symptom, String remedy) {
            this.symptom = symptom;
            this.remedy = remedy;
        }

        static Step of(MemberView member) {
            MemberReport report = member.reported();
            if (report.stuck() && report.durable() < report.lastIndex()) {
                return JOURNAL;
            }
            if (report.storeStuck()) {
                return STORE;
            }
            if (report.applied() < report.committed()) {
                return APPLY;
            }
            return report.committed() >= report.lastIndex() || report.lag() > 0 ? RECEIVE : COMMIT;
        }
    }

    private final ClusterView seen;
    private final List<MemberView> stuck;

    ProgressRules(ClusterView seen) {
        this.seen = seen;
        this.stuck = seen.reporting(report -> report.stuck() || report.storeStuck());
    }

    List<Optional<Finding>> findings() {
        Map<Boolean, List<MemberView>> byEffect =
                stuck.stream().collect(Collectors.partitioningBy(this::holdsUpWrites));
        List<Optional<Finding>> findings = new ArrayList<>();
        if (areAllApplying()) {
            findings.add(Optional.of(longRequest()));
        } else {
            findings.add(stuck(Kind.STUCK, byEffect.getOrDefault(true, List.of())));
            findings.add(stuck(Kind.MEMBER_STUCK, byEffect.getOrDefault(false, List.of())));
        }
        findings.addAll(List.of(behind(), slowDisk(), waitingLogins(), slowWatcher()));
        return findings;
    }

    /** Several members that stand at this step together have their work in common, and no fault. */
    private boolean areAllApplying() {
        List<MemberView> voters = seen.members(member -> member.isVoter() && member.isCurrent());
        return voters.size() > 1
                && stuck.containsAll(voters)
                && stuck.stream().allMatch(member -> Step.of(member) == Step.APPLY);
    }

    private Finding longRequest() {
        return new Finding(
                Kind.STUCK,
                "All voters are still applying a write, probably a large delete or revocation.",
                seen.since(stuck, MemberReport::stuckMillis),
                stuck,
                stuck.stream().map(ProgressRules::positions).toList(),
                List.of(Advice.of("Wait until it ends. A restart would only begin it again.")));
    }

    private boolean holdsUpWrites(MemberView member) {
        return member.reported().stuck()
                && (member.id() == seen.self().id() || member.id() == seen.own().leader());
    }

    private Optional<Finding> stuck(Kind kind, List<MemberView> members) {
        if (members.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Finding(
                kind,
                members.stream()
                        .map(member -> Step.of(member).symptom.formatted(member.name()))
                        .collect(Collectors.joining(" ")),
                seen.since(members, report -> Math.max(report.stuckMillis(), report.storeStuckMillis())),
                members,
                members.stream().map(ProgressRules::positions).toList(),
                members.stream()
                        .map(member -> Advice.of(Step.of(member).remedy.formatted(member.name())))
                        .toList()));
    }

    private static String positions(MemberView member) {
        MemberReport report = member.reported();
        String lag =
                member.behind() == 0 ? "" : " It is " + Words.count(member.behind(), "entry", "entries") + " behind.";
        return "The log of %s ends at entry %d: %d on disk, %d committed, %d applied.%s"
                .formatted(
                        member.name(), report.lastIndex(), report.durable(), report.committed(), report.applied(), lag);
    }

    private Optional<Finding> behind() {
        List<MemberView> members = seen.members(
                member -> (member.isLate() || member.behind() >= FAR_BEHIND_ENTRIES) && !stuck.contains(member));
        return Finding.about(
                members,
                Kind.BEHIND,
                Words.subject(members, "lags", "lag") + " behind the others; clients there wait.",
                ProgressRules::positions,
                Advice.of("After a start this passes. If the number grows, look at the disk and processors there."));
    }

    private Optional<Finding> slowDisk() {
        List<MemberView> slow = seen.reporting(report -> report.syncMicros() > SLOW_SYNC_MICROS);
        List<Advice> advice =
                new ArrayList<>(List.of(Advice.of("Give it a disk of its own, or find what else writes there.")));
        List<MemberView> leader = slow.stream()
                .filter(member -> member.id() == seen.own().leader())
                .toList();
        List<MemberView> fast =
                seen.members(member -> member.isWorkingVoter() && member.isCurrent() && !slow.contains(member));
        if (!leader.isEmpty() && !fast.isEmpty() && !seen.isPair()) {
            advice.add(Advice.of(
                    "Meanwhile, make " + fast.get(0).name() + " the leader:",
                    ClusterView.commandAt(leader, "move-leader " + fast.get(0).hexId())));
        }
        return Finding.about(
                slow,
                Kind.SLOW_DISK,
                "The disk of " + Words.names(slow) + " is slow, and every write waits for "
                        + (seen.isPair() ? "the disk of each voter." : "a majority's disks."),
                member -> "%s took up to %d ms for a write in the last minute; 10 ms is normal."
                        .formatted(member.name(), member.reported().syncMicros() / 1000),
                advice.toArray(Advice[]::new));
    }

    private Optional<Finding> waitingLogins() {
        List<MemberView> members = seen.reporting(report -> report.loginWaitMillis() >= SLOW_LOGIN_MILLIS);
        return Finding.about(
                        members,
                        Kind.LOGINS_WAIT,
                        "Logins at " + Words.names(members) + " wait for their passwords to be checked.",
                        member -> "The oldest at %s has waited %d s."
                                .formatted(member.name(), member.reported().loginWaitMillis() / 1000),
                        Advice.of(
                                "After a restart this passes. Otherwise, find out who logs in so often:",
                                ClusterView.commandAt(members, "top")))
                .map(finding -> finding.withSince(seen.since(members, MemberReport::loginWaitMillis)));
    }

    private Optional<Finding> slowWatcher() {
        List<MemberView> members = seen.reporting(report -> report.slowWatchersMillis() >= SLOW_WATCHER_MILLIS);
        return Finding.about(
                        members,
                        Kind.SLOW_WATCHER,
                        "Watchers of " + Words.names(members)
                                + " stay behind: they read slowly, or resume from long ago.",
                        member -> Words.count(member.reported().slowWatchers(), "watcher is", "watchers are")
                                + " behind on " + member.name() + ". Other clients do not wait for that.",
                        Advice.of("The Watches screen of that member's page names the client."))
                .map(finding -> finding.withSince(seen.since(members, MemberReport::slowWatchersMillis)));
    }
}
