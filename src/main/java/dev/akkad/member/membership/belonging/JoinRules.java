package dev.akkad.member.membership.belonging;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.membership.belonging.JoinRequest.State;
import dev.akkad.member.runtime.settings.AutopilotSettings;
import dev.akkad.member.runtime.settings.MemberIds;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The leader's next step for a {@link JoinRequest}. It follows from the replicated state and from what the leader has
 * seen itself, so any leader can take over after any crash. All that could stop the new member is checked before the
 * old one is removed.
 *
 * <p>Two facts take an effect to learn, so the rules ask for them only when they need them: {@link #next} may return
 * {@link Dial}, and {@link #afterDial} may return {@link Vet}.
 *
 * @param cluster as of a read barrier after the request came
 */
public record JoinRules(AutopilotSettings settings, Cluster cluster, Leader leader) {
    /** So long must a member have been unreachable before it is replaced, even with a shorter grace period. */
    public static final Duration ABSENCE = Duration.ofSeconds(10);

    private static final Duration SILENCE = Duration.ofSeconds(2);

    /**
     * @param loneFounder the member that founded it alone; empty if there were several
     * @param replaced as in {@code MetaRecords}
     * @param corrupt the ids with a CORRUPT alarm; 0 = no majority agrees
     * @param dataBytes the size of a copy
     */
    public record Cluster(
            Lineage lineage,
            OptionalLong loneFounder,
            List<MemberRecord> members,
            Set<Long> removed,
            Map<Long, List<String>> replaced,
            List<Long> corrupt,
            boolean hasAuth,
            boolean isPaused,
            int learnersMax,
            long dataBytes) {}

    /** What the leader has seen of its members. Asking changes nothing. */
    public interface Leader {
        boolean wasEverHeard(long member);

        boolean isAbsent(long member, Duration atLeast);
    }

    public sealed interface Step {}

    public record Wait(String reason) implements Step {}

    /**
     * Look for the asker at its peer URLs, and go on with {@link #afterDial}.
     *
     * @param place the member with the asker's name or URL, if any
     * @param isVacant whether the asker may run as that member
     */
    public record Dial(@Nullable MemberRecord place, boolean isVacant) implements Step {}

    /**
     * Check that a learner can be added to the {@code rest}, and should get the leader's data. Go on with {@link
     * #afterVetting}.
     */
    public record Vet(@Nullable MemberRecord old, List<MemberRecord> rest, Duration presence) implements Step {}

    public record Remove(long memberId) implements Step {}

    public record AddLearner(long memberId) implements Step {}

    public record Admit(long memberId) implements Step {}

    /** @param why {@link JoinAnswer.Kind#DISMISSED} or {@link JoinAnswer.Kind#BLOCKED} */
    public record TurnAway(JoinAnswer.Kind why) implements Step {}

    private static final String NEEDS_CREDENTIAL = " needs a verified peer certificate for its URL, the cluster's"
            + " --autopilot-secret-file, or akkadctl member ";
    private static final Wait NOT_FOUND = new Wait("the leader has not found this process at its peer URL yet");
    private static final Wait NO_ROOM = new Wait("its volume has no room for a copy of the data");

    /** @param hasCredential whether the asker has a peer certificate for its URLs, or the shared secret */
    public Step next(JoinRequest request, boolean hasCredential) {
        JoinRequest.Disk disk = request.disk();
        if (!ForcingRules.maySetAside(Lineage.ofId(disk.history()), cluster.lineage())) {
            return new Wait(("its files are of history %x, but the cluster's is %x; if the cluster's is the right one,"
                            + " start it on an empty data directory")
                    .formatted(disk.history(), cluster.lineage().id()));
        }
        List<MemberRecord> places = cluster.members().stream()
                .filter(member -> overlaps(member, request))
                .toList();
        MemberRecord old = places.isEmpty() ? null : places.get(0);
        if (disk.state() == State.REMOVED && places.stream().noneMatch(member -> hasSameUrls(member, request))) {
            List<String> successor = cluster.replaced().get(request.lostId());
            if (successor == null) {
                return new TurnAway(JoinAnswer.Kind.DISMISSED);
            } else if (!successor.equals(request.peerUrls())) {
                return new Wait("its member has moved to " + String.join(",", successor) + "; stop this process");
            }
        }
        boolean hasOtherName = old != null && old.isStarted() && !old.name().equals(request.name());
        if (places.size() > 1 || hasOtherName) {
            return new Wait("its peer URL is that of a member with another name");
        }
        // A voter may have voted before it could publish itself, so autopilot replaces even one that seems vacant.
        if (old != null && isVacant(old, request) && (old.learner() || !settings.enabled())) {
            return new Dial(old, true);
        }
        return refusal(request, old, hasCredential).<Step>map(Wait::new).orElse(new Dial(old, false));
    }

    /** @param presence for how long the asker has answered at its peer URLs; empty if it does not */
    public Step afterDial(JoinRequest request, Dial dial, Optional<Duration> presence) {
        if (presence.isEmpty()) {
            return NOT_FOUND;
        }
        MemberRecord place = dial.place();
        return place != null && dial.isVacant() ? admit(place, request) : change(request, place, presence.get());
    }

    /** @param obstacle what the check has found */
    public Step afterVetting(JoinRequest request, Vet vet, Optional<String> obstacle) {
        MemberRecord old = vet.old();
        if (old != null && (vet.presence().compareTo(settings.grace()) < 0 || !leader.isAbsent(old.id(), absence()))) {
            return absenceOf(old);
        }
        return obstacle.<Step>map(Wait::new)
                .orElse(old == null ? new AddLearner(idFor(request)) : new Remove(old.id()));
    }

    /** For the voter that an operator has added to a single member. Until it starts there is no leader to ask. */
    public Optional<Step> forSecondVoter(JoinRequest request) {
        List<MemberRecord> voters =
                cluster.members().stream().filter(member -> !member.learner()).toList();
        return voters.stream()
                .filter(voter -> voters.size() == 2 && isVacant(voter, request))
                .findFirst()
                .map(voter -> new Dial(voter, true));
    }

    /**
     * Added by an operator or for this very disk, and never run. A founder has its name from the beginning, so it is
     * never vacant.
     */
    private boolean isVacant(MemberRecord member, JoinRequest request) {
        boolean hasRun = member.isStarted() || leader.wasEverHeard(member.id()) || member.id() == request.lostId();
        return hasSameUrls(member, request)
                && !hasRun
                && (!MemberIds.isAddedByAutopilot(member.id()) || member.id() == idFor(request));
    }

    private Step admit(MemberRecord vacant, JoinRequest request) {
        boolean isRebuild =
                request.disk().state() == State.DAMAGED || request.disk().state() == State.REMOVED;
        return isRebuild && request.disk().spareBytes() < cluster.dataBytes() ? NO_ROOM : new Admit(vacant.id());
    }

    /** An operator may have removed the learner before its process heard of it. */
    private long idFor(JoinRequest request) {
        long nonce = request.nonce();
        while (cluster.removed().contains(MemberIds.addedByAutopilot(request.peerUrls(), nonce))) {
            nonce++;
        }
        return MemberIds.addedByAutopilot(request.peerUrls(), nonce);
    }

    /** Why the cluster is not changed for this asker. Nothing is dialled for one that is refused. */
    private Optional<String> refusal(JoinRequest request, @Nullable MemberRecord old, boolean hasCredential) {
        // Where nothing is guarded, anybody could also call member add. Elsewhere a name alone proves nothing.
        boolean isOpen = !cluster.hasAuth() && settings.secret().isEmpty() && !settings.verifiesCertificates();
        boolean isAtOldUrls = old != null && hasSameUrls(old, request);
        boolean isSuccessor = cluster.replaced().containsValue(request.peerUrls());
        boolean isFounder = request.peerUrls().equals(settings.founders().get(request.name()));
        boolean hasKnownUrls = isAtOldUrls || isSuccessor || isFounder;
        boolean isKnown = hasKnownUrls || (isOpen && old != null);
        boolean wasLoneFounder = isAtOldUrls && cluster.loneFounder().equals(OptionalLong.of(request.lostId()));
        boolean mayBeLoneFounder =
                wasLoneFounder || (isSuccessor && cluster.loneFounder().isPresent());
        boolean isSummoned = request.disk().state() == State.SUPERSEDED && mayBeLoneFounder;
        if (!settings.enabled() && !isSummoned) {
            return Optional.of("it runs without --autopilot; use akkadctl member replace, or member add");
        } else if (!isKnown && !hasCredential) {
            return Optional.of((old == null ? "a new name" : "a new address") + NEEDS_CREDENTIAL + "add --learner");
        } else if (cluster.hasAuth() && !hasCredential) {
            return Optional.of("authentication is on, so it" + NEEDS_CREDENTIAL + "replace");
        }
        return cluster.isPaused()
                ? Optional.of("autopilot is paused; resume it with akkadctl autopilot resume")
                : Optional.empty();
    }

    private Step change(JoinRequest request, @Nullable MemberRecord old, Duration presence) {
        JoinRequest.Disk disk = request.disk();
        if (old != null && !leader.isAbsent(old.id(), SILENCE)) {
            return absenceOf(old); // and nothing is hashed for the twin of a running member
        }
        // Damaged files never serve again, and their CORRUPT alarm stops all writes until their member is removed.
        boolean isLost = old != null && disk.state() == State.DAMAGED;
        List<MemberRecord> rest =
                cluster.members().stream().filter(member -> !member.equals(old)).toList();
        if (disk.blocked() && old == null) {
            return new TurnAway(JoinAnswer.Kind.BLOCKED);
        } else if (disk.blocked() && !isLost) {
            return new Wait("it cannot set its files aside while member.damaged exists");
        } else if (disk.spareBytes() < cluster.dataBytes() && !isLost) {
            return NO_ROOM;
        } else if (rest.stream().filter(MemberRecord::learner).count() >= cluster.learnersMax()
                && (old == null || !cluster.corrupt().contains(old.id()))) {
            return new Wait("--max-learners leaves no room until a learner is promoted or removed");
        }
        return new Vet(old, rest, presence);
    }

    private Duration absence() {
        return settings.grace().compareTo(ABSENCE) > 0 ? settings.grace() : ABSENCE;
    }

    private Wait absenceOf(MemberRecord old) {
        return new Wait(("member %x must have been unreachable for %d s, and this process must have asked"
                        + " for its place for %d s (--autopilot-grace-period)")
                .formatted(old.id(), absence().toSeconds(), settings.grace().toSeconds()));
    }

    private static boolean overlaps(MemberRecord member, JoinRequest request) {
        return member.name().equals(request.name()) || !Collections.disjoint(member.peerUrls(), request.peerUrls());
    }

    private static boolean hasSameUrls(MemberRecord member, JoinRequest request) {
        return member.peerUrls().stream().sorted().toList().equals(request.peerUrls());
    }
}
