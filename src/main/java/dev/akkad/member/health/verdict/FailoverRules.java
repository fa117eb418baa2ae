package dev.akkad.member.health.verdict;

import dev.akkad.member.health.verdict.Finding.Advice;
import dev.akkad.member.health.verdict.Finding.Kind;
import dev.akkad.member.health.verdict.PairStatus.Obstacle;
import dev.akkad.member.health.verdict.PairStatus.Takeover;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Whether a pair with a witness would survive the loss of a member, and what to do after one. */
public record FailoverRules(ClusterView seen) {
    static final Advice BEFORE_FORCING =
            Advice.of("Force a member only if the other's disk is lost for good, and read docs/deploy/pair.md first.");

    private static final String OTHER = "the other member";

    Optional<Finding> finding() {
        PairStatus status = seen.pair().orElse(null);
        if (status instanceof PairStatus.Waiting waiting) {
            return Optional.of(waiting(waiting));
        }
        // By the log, so that a replica knows of it too.
        return seen.survivor()
                .map(this::oneCopy)
                .or(() -> status instanceof PairStatus.NoFailover hindered ? noFailover(hindered) : Optional.empty());
    }

    private Optional<Finding> noFailover(PairStatus.NoFailover status) {
        if (status.obstacle() == Obstacle.SILENT && new ReachRules(seen).lacksMajority()) {
            return Optional.empty();
        }
        ObstacleText text = ObstacleText.of(status.obstacle(), seen.name(status.member()));
        return Optional.of(new Finding(
                Kind.NO_FAILOVER,
                text.symptom(),
                0,
                withId(status.member()),
                withError("The loss of a member may stop all writes. See docs/deploy/pair.md.", status.detail()),
                List.of(Advice.of(text.remedy()))));
    }

    private Finding oneCopy(MemberView survivor) {
        Optional<Takeover> takeover = Takeover.decode(seen.witness().note());
        String headline = takeover.map(at -> "%s has been alone since %s. Writes after revision %d depend on its disk."
                        .formatted(
                                survivor.name(),
                                Instant.ofEpochMilli(at.wallMillis()).truncatedTo(ChronoUnit.SECONDS),
                                at.revision()))
                .orElse(survivor.name() + " is the only voter. New writes depend on its disk.");
        List<MemberView> absent = withId(seen.witness().absent());
        return new Finding(
                Kind.ONE_COPY,
                headline,
                takeover.map(at -> Math.min(at.wallMillis(), seen.now())).orElse(0L),
                absent,
                List.of("If " + survivor.name() + " stops now, no member can take over. See docs/deploy/pair.md."),
                absent.isEmpty()
                        ? List.of(Advice.of("Add a second member as a learner, and promote it when it has caught up."))
                        : toRejoin(absent.get(0)));
    }

    private List<Advice> toRejoin(MemberView absent) {
        if (absent.isHeard()) {
            return List.of(Advice.of(absent.name() + " runs, and rejoins by itself once it has stayed in sync."
                    + " If this lasts, look at its disk and its log."));
        }
        return List.of(
                Advice.of("Start " + absent.name() + ", or fix the network in between. It rejoins by itself."),
                new Advice(
                        "Only if its disk is lost, replace it:",
                        seen.commandForEach(List.of(absent), "member replace")));
    }

    private Finding waiting(PairStatus.Waiting status) {
        String self = seen.self().name();
        List<MemberView> peer = withId(status.peer());
        String other = peer.isEmpty() ? OTHER : Words.names(peer);
        String headline = "%s may have gone on alone. Forcing %s loses any writes after revision %d."
                .formatted(other, self, status.revision());
        ObstacleText text = ObstacleText.of(status.obstacle(), self);
        List<Advice> advice = toEndWait(status, text, other, peer.stream().anyMatch(MemberView::isHeard));
        return new Finding(
                Kind.WAITING,
                headline,
                seen.now() - seen.own().leaderlessMillis(),
                peer,
                withError(text.symptom(), status.detail()),
                advice);
    }

    /** Like {@link Verdicts#starting}, so it has no name, revision or error of the storage. */
    public static Finding waitingAtStart(PairStatus.Waiting status) {
        ObstacleText text = ObstacleText.of(status.obstacle(), "this member");
        String symptom =
                Character.toUpperCase(text.symptom().charAt(0)) + text.symptom().substring(1);
        return new Finding(
                Kind.WAITING,
                "The other member may have gone on alone. Forcing this one loses any writes that only the other has.",
                0,
                List.of(),
                List.of(symptom),
                toEndWait(status, text, OTHER, /* isOtherHeard= */ false));
    }

    private static List<Advice> toEndWait(
            PairStatus.Waiting status, ObstacleText text, String other, boolean isOtherHeard) {
        if (status.peer() == 0 && status.obstacle() == Obstacle.NOT_CONFIGURED) {
            return List.of(Advice.of("Restart it with its --witness-file. To give the witness up, add"
                    + " --force-new-cluster for that one start, and then remove both flags."));
        }
        List<Advice> advice = new ArrayList<>();
        if (status.peer() != 0) {
            advice.add(Advice.of(
                    isOtherHeard
                            ? other + " answers. If this lasts, ask it for its status, and read its log."
                            : "Start " + other + ", or fix the network in between."));
        }
        // The other remedies need both members.
        switch (status.obstacle()) {
            case NOT_CONFIGURED, UNREACHABLE, UNFIT, OTHER_HISTORY -> advice.add(Advice.of(text.remedy()));
            case NOT_SET_UP, FOREIGN ->
                advice.add(Advice.of("Check that --witness-file names the right location, and that it is mounted."));
            case FENCED -> advice.add(0, Advice.of(ObstacleText.IF_SUPERSEDED));
            default -> {}
        }
        advice.add(BEFORE_FORCING);
        return advice;
    }

    private List<MemberView> withId(long id) {
        return seen.members(member -> member.id() == id);
    }

    private static List<String> withError(String reason, String error) {
        return error.isEmpty() ? List.of(reason) : List.of(reason, "The last error: " + error);
    }
}
