package dev.akkad.member.health.verdict;

import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.StandbyState;
import dev.akkad.machine.tenant.TenantUsage;
import dev.akkad.member.health.verdict.Finding.Advice;
import dev.akkad.member.health.verdict.Finding.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Judges a view. */
public final class Verdicts {
    private static final int TENANTS_NAMED_MAX = 10;

    private Verdicts() {}

    /** All that holds, the worst first, and at most one finding of a kind. A good finding is the only one. */
    public static List<Finding> of(ClusterView seen) {
        List<Finding> found = Stream.of(
                        new ReachRules(seen).findings(),
                        new LeaderRules(seen).findings(),
                        List.of(new FailoverRules(seen).finding()),
                        new ProgressRules(seen).findings(),
                        new SpaceRules(seen).findings(),
                        new HeapRules(seen).findings(),
                        new ExpiryRules(seen).findings(),
                        new GuardRules(seen).findings(),
                        new AutopilotRules(seen).findings(),
                        List.of(corrupt(seen), cuttingOver(seen), tenants(seen), notJudged(seen)))
                .flatMap(List::stream)
                .flatMap(Optional::stream)
                .sorted(Comparator.comparing(Finding::kind))
                .toList();
        return found.isEmpty() ? List.of(good(seen)) : found;
    }

    /** For a member that cannot tell yet who may see more. */
    public static Finding starting(String phase) {
        return Finding.of(
                Kind.STARTING,
                "This member answers no client yet: it is " + phase + ".",
                List.of(),
                Advice.of("If this lasts, ask the other members, and start those that are stopped."));
    }

    private static Optional<Finding> corrupt(ClusterView seen) {
        List<Long> alarmed = seen.alarmed(Request.AlarmType.CORRUPT);
        if (alarmed.isEmpty()) {
            return Optional.empty();
        }
        List<MemberView> members = seen.members(member -> alarmed.contains(member.id()));
        String cause =
                "The data of " + Words.list(alarmed.stream().map(seen::name).toList()) + " differ from the others'";
        List<Advice> advice = new ArrayList<>();
        if (alarmed.contains(0L)) {
            cause = "No majority of the members has the same data";
            advice.add(Advice.of(
                    "The leader's log has all hashes. Decide which member is right, and replace the others."));
            if (seen.isPair()) {
                advice.add(Advice.of(
                        "Neither member takes over during this alarm, so remove the wrong one before you stop it."));
            }
        } else if (seen.survivor().filter(members::contains).isPresent()) {
            advice.add(
                    Advice.of("The only voter cannot be replaced. Recover the cluster as docs/deploy/pair.md says."));
        } else if (!members.isEmpty()) {
            advice.add(new Advice(
                    "Stop " + Words.names(members) + ", keep the directory for analysis, and replace the member:",
                    seen.commandForEach(members, "member replace")));
        }
        advice.add(Advice.of("After the replacement, end the alarm:", seen.commandWithout(members, "alarm disarm")));
        return Optional.of(new Finding(
                Kind.CORRUPT,
                cause + ", so all writes are refused.",
                0,
                members,
                List.of("The members compared hashes of their data and raised the CORRUPT alarm."),
                advice));
    }

    private static Optional<Finding> cuttingOver(ClusterView seen) {
        if (seen.mode() == StandbyState.Mode.SERVING || seen.mode() == StandbyState.Mode.STANDBY) {
            return Optional.empty();
        }
        return Optional.of(Finding.of(
                Kind.CUTTING_OVER,
                "A cut-over has begun, and clients wait for its end.",
                List.of(),
                Advice.of("If its command has exited, run that again, or with --abort in place of --cut-over.")));
    }

    private static Optional<Finding> tenants(ClusterView seen) {
        List<TenantUsage> near = seen.takers().tenants();
        if (near.isEmpty()) {
            return Optional.empty();
        }
        String subject = near.size() == 1
                ? "The tenant " + near.getFirst().tenant().name() + " is"
                : near.size() + " tenants are";
        return Optional.of(Finding.of(
                Kind.TENANT_NEAR_LIMIT,
                subject + " at or near a limit. Writes beyond it are refused, and nobody else is affected.",
                near.stream()
                        .limit(TENANTS_NAMED_MAX)
                        .flatMap(usage -> usage.warnings().stream())
                        .toList(),
                Advice.of(
                        "Root can also raise a limit, with tenant update. See all limits:",
                        seen.command("tenant list"))));
    }

    private static Optional<Finding> notJudged(ClusterView seen) {
        List<MemberView> unknown = seen.members(member -> member.isHeard() && !member.isCurrent());
        return Finding.about(
                unknown,
                Kind.NOT_JUDGED,
                "A fault of " + Words.names(unknown) + " could go unnoticed.",
                member -> member.name() + " answers pings, but has sent no current report.",
                Advice.of("If this lasts, read the log there."));
    }

    private static String tolerance(ClusterView seen) {
        if (seen.isPair()) {
            return seen.pair().orElse(null) instanceof PairStatus.Healthy
                    ? "Either member may fail."
                    : "Both members of the pair answer. Ask one of them whether either may fail.";
        }
        long spare = seen.voters() - seen.quorum();
        return "%d of %d voting members; tolerates %s."
                .formatted(
                        seen.votersHeard(),
                        seen.voters(),
                        spare <= 0 ? "no failure" : Words.count(spare, "failure", "failures"));
    }

    private static Finding good(ClusterView seen) {
        String members = tolerance(seen);
        if (seen.mode() == StandbyState.Mode.STANDBY) {
            return Finding.of(
                    Kind.STANDBY,
                    "This cluster is a copy of another. It serves serializable reads and watches.",
                    List.of(members, "Only akkadctl follow knows how current the copy is."));
        }
        long leader = seen.own().leader();
        List<String> because = new ArrayList<>();
        because.add(leader == 0 ? "A leader is being elected." : seen.name(leader) + " is the leader.");
        if (seen.pair().orElse(null) instanceof PairStatus.Suspended) {
            because.add("The witness is not used while there are more than two voters.");
        }
        aboutBackup(seen).ifPresent(because::add);
        return Finding.of(Kind.HEALTHY, members, because);
    }

    /** What there is to say of a backup that is no finding. */
    public static Optional<String> aboutBackup(ClusterView seen) {
        if (seen.backup() instanceof BackupState.Current current) {
            long age = Math.max(0, seen.now() - current.report().completeUntilMillis());
            return Optional.of("The last reported backup is " + Words.span(age) + " old.");
        }
        return seen.backup() instanceof BackupState.Awaited
                ? Optional.of("The settings name a backup, and none has reported yet.")
                : Optional.empty();
    }
}
