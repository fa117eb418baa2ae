package dev.akkad.member.join;

import dev.akkad.machine.MemberRecord;
import dev.akkad.member.AutopilotSettings;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The leader's next step for a {@link JoinRequest}. It follows from the membership alone, so any leader can take over
 * after any crash.
 *
 * @param members as of a read barrier after the request came
 */
public record JoinRules(
        AutopilotSettings settings, int learnersMax, List<MemberRecord> members, Set<Long> removed, Contact contact) {
    /** So long must a member have been unreachable before it is replaced. */
    public static final Duration ABSENCE = Duration.ofSeconds(10);

    /** What the leader knows of the other members. */
    public interface Contact {
        boolean wasEverHeard(long member);

        /** For {@link #ABSENCE}. */
        boolean isAbsent(long member);
    }

    public sealed interface Step {}

    /** @param lostId for the joiner to note; 0 = none */
    public record Wait(long lostId, String reason) implements Step {}

    public record Remove(long memberId) implements Step {}

    public record AddLearner() implements Step {}

    public record Admit(long memberId) implements Step {}

    public Step next(JoinRequest request, boolean isCertified) {
        MemberRecord old = members.stream()
                .filter(member -> overlaps(member, request))
                .findFirst()
                .orElse(null);
        // A voter may have voted before it could publish itself, so autopilot replaces even one that seems vacant.
        if (old != null && isVacant(old, request) && (old.learner() || !settings.enabled())) {
            return new Admit(old.id());
        }
        if (!settings.enabled()) {
            return new Wait(0, "it runs without --autopilot; use akkadctl member replace, or member add");
        }
        if (old == null) {
            return add(request, isCertified);
        }
        if (!hasSameUrls(old, request) || old.isStarted() && !old.name().equals(request.name())) {
            return new Wait(0, "member %x has this name or URL, but not both".formatted(old.id()));
        }
        if (request.lostId() != old.id() || !contact.isAbsent(old.id())) {
            return new Wait(
                    old.id(), "member %x must have been unreachable for %d s".formatted(old.id(), ABSENCE.toSeconds()));
        }
        return new Remove(old.id());
    }

    /** The voter that an operator has added to a single member. Until it starts there is no leader to ask. */
    public OptionalLong vacantSecondVoter(JoinRequest request) {
        List<MemberRecord> voters =
                members.stream().filter(member -> !member.learner()).toList();
        return voters.stream()
                .filter(voter -> voters.size() == 2 && isVacant(voter, request))
                .mapToLong(MemberRecord::id)
                .findFirst();
    }

    /** Added, and never run. A founder has its name from the beginning, so it is never vacant. */
    private boolean isVacant(MemberRecord member, JoinRequest request) {
        return hasSameUrls(member, request)
                && !member.isStarted()
                && !contact.wasEverHeard(member.id())
                && member.id() != request.lostId();
    }

    private Step add(JoinRequest request, boolean isCertified) {
        boolean isKnown = removed.contains(request.lostId())
                || request.peerUrls().equals(settings.founders().get(request.name()));
        if (!isKnown && !isCertified) {
            return new Wait(0, "a new name needs a verified peer certificate, or akkadctl member add --learner");
        }
        return members.stream().filter(MemberRecord::learner).count() < learnersMax
                ? new AddLearner()
                : new Wait(0, "--max-learners leaves no room until a learner is promoted or removed");
    }

    private static boolean overlaps(MemberRecord member, JoinRequest request) {
        return member.name().equals(request.name()) || !Collections.disjoint(member.peerUrls(), request.peerUrls());
    }

    private static boolean hasSameUrls(MemberRecord member, JoinRequest request) {
        return member.peerUrls().stream().sorted().toList().equals(request.peerUrls());
    }
}
