package dev.akkad.member.membership.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.member.consensus.witness.WitnessId;
import dev.akkad.member.membership.recovery.Evidence.Witness;
import dev.akkad.member.membership.recovery.Objection.Reason;
import dev.akkad.member.membership.recovery.Sighting.Activity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Decides whether data may replace a cluster, and which ids of its witness are fenced for that.
 *
 * <p>A silent member is taken for gone, so that a recovery needs no operator. A silent or empty witness is not: behind
 * it, one member of a pair could return and go on alone.
 */
public final class RecoveryRules {
    /** In election time-outs. By then a member whose leader has just died knows that. */
    public static final int PAUSE = 3;

    private static final String SERVES = "The cluster has a majority, or a member that goes on alone, at %s.";
    private static final String STOP_FIRST = " To replace it on purpose, stop all its members first.";
    private static final String ONE_FILE = " This member was restored from another snapshot than the majority;"
            + " stop them all, and restore each from one file.";
    private static final String OLD_MEMBER_RETURNS =
            " Without it, a member of the old pair could return and take writes of its own.";

    public sealed interface Decision {}

    /**
     * @param fence the witness ids to fence first
     * @param overruled what an operator has confirmed
     */
    public record Proceed(List<Long> fence, List<Objection> overruled) implements Decision {
        public boolean owesFence() {
            return overruled.stream().anyMatch(Objection::leavesFenceOwed);
        }

        public Set<Long> overruledKeys() {
            return overruled.stream().map(Objection::key).collect(Collectors.toSet());
        }
    }

    /** Ask again after the {@link #PAUSE}. */
    public enum Wait implements Decision {
        /** The members may not have noticed yet that their majority is gone. */
        SECOND_LOOK,
        /** If only the lost member of a pair was restored, its fence would stop the one that has the only copy. */
        FELLOW
    }

    /** @param confirmation overrules exactly these objections, on this occasion */
    public record Refuse(List<Objection> objections, String confirmation) implements Decision {
        public String seen() {
            return objections.stream().map(Objection::seen).collect(Collectors.joining(" "));
        }
    }

    private RecoveryRules() {}

    /** @param isConfirmed whether the operator has given this confirmation */
    public static Decision decide(Candidate data, Evidence seen, boolean isFirstLook, Predicate<String> isConfirmed) {
        List<Sighting> fellows = seen.members().stream().filter(data::isFellow).toList();
        if (hasServingFellow(data, seen)) {
            return new Proceed(List.of(), List.of());
        }
        List<Objection> objections = ofMembers(data, seen.members());
        if (objections.isEmpty() && seen.backupAdvances()) { // beside members that serve, it would say nothing new
            objections.add(Objection.BACKUP);
        }
        Optional<Objection> ofWitness = ofWitness(data.kin(), seen.witness());
        ofWitness.ifPresent(objections::add);
        Optional<Refuse> refusal = refusal(data, objections, isConfirmed);
        if (refusal.isPresent()) {
            boolean mayPass = refusal.get().objections().get(0).reason() == Reason.STILL_SERVES;
            return isFirstLook && mayPass ? Wait.SECOND_LOOK : refusal.get();
        }
        List<Long> fence = seen.witness() instanceof Witness.Holds holds && ofWitness.isEmpty()
                ? holds.ids().stream()
                        .filter(id -> !id.isFenced())
                        .map(WitnessId::id)
                        .toList()
                : List.of();
        // Perhaps only the fellow can read the backup.
        boolean hasFellow = fellows.stream().anyMatch(fellow -> fellow.activity() != Activity.STARTING);
        boolean lacksFellow = data.hasFellows() && !hasFellow && objections.isEmpty();
        return lacksFellow && !fence.isEmpty() ? Wait.FELLOW : new Proceed(fence, objections);
    }

    /** Whether the decision depends on the backup's heartbeat, which takes long to see. */
    public static boolean needsHeartbeat(Candidate data, Evidence seen) {
        return !hasServingFellow(data, seen) && ofMembers(data, seen.members()).isEmpty();
    }

    /** Such a fellow has passed these rules, and may be using the witness by now. */
    private static boolean hasServingFellow(Candidate data, Evidence seen) {
        return seen.members().stream()
                .anyMatch(member -> data.isFellow(member) && member.history().hasId());
    }

    private static Optional<Refuse> refusal(Candidate data, List<Objection> all, Predicate<String> isConfirmed) {
        List<Objection> open = all.stream()
                .filter(each -> !data.settled().contains(each.key()))
                .toList();
        // A witness that can only be read shows that at the fence, and the refusal then names that too.
        List<Objection> afterFailedFence =
                Stream.concat(open.stream(), Stream.of(unreachable(""))).toList();
        boolean isOverruled = Stream.of(open, afterFailedFence)
                .map(seen -> confirmation(data, seen))
                .anyMatch(isConfirmed);
        return open.isEmpty() || isOverruled
                ? Optional.empty()
                : Optional.of(new Refuse(open, confirmation(data, open)));
    }

    /** Whether a member that was confirmed without its witness fences this id, which it has found there since. */
    public static boolean fencesLater(Notes notes, Kin kin, WitnessId id) {
        return notes.owesFence() && kin.owns(id);
    }

    private static List<Objection> ofMembers(Candidate data, List<Sighting> members) {
        Map<Long, List<Sighting>> clusters = members.stream()
                .filter(member -> !data.isSelf(member) && !data.isFellow(member))
                .collect(Collectors.groupingBy(
                        member -> member.clusterId() ^ member.history().id(), TreeMap::new, Collectors.toList()));
        List<Objection> objections = new ArrayList<>();
        clusters.forEach((cluster, answering) -> {
            if (canServe(answering)) {
                String names = answering.stream().map(Sighting::name).distinct().collect(Collectors.joining(", "));
                String remedy = answering.stream().anyMatch(data::isRestoredOtherwise) ? ONE_FILE : STOP_FIRST;
                objections.add(new Objection(Reason.STILL_SERVES, cluster, SERVES.formatted(names) + remedy));
            }
        });
        return objections;
    }

    private static boolean canServe(List<Sighting> cluster) {
        long voters = cluster.stream()
                .filter(member -> member.voters() > 0)
                .map(Sighting::memberId)
                .distinct()
                .count();
        boolean isMajority = cluster.stream().anyMatch(member -> member.voters() > 0 && 2 * voters > member.voters());
        return isMajority
                || cluster.stream().anyMatch(member -> member.activity().mayServeAlone());
    }

    private static Optional<Objection> ofWitness(Kin kin, Witness witness) {
        if (witness instanceof Witness.Unnamed) {
            return Optional.of(new Objection(
                    Reason.WITNESS_UNNAMED,
                    0,
                    "These data are a pair's, and --witness-file is missing. Give that setting to the pair's own"
                            + " member, and never to a copy for tests." + OLD_MEMBER_RETURNS));
        } else if (witness instanceof Witness.Unreachable failed) {
            return Optional.of(unreachable(failed.error()));
        }
        return witness instanceof Witness.Holds holds ? ofIds(kin, holds.ids()) : Optional.empty();
    }

    private static Objection unreachable(String error) {
        return new Objection(
                Reason.WITNESS_UNREACHABLE,
                0,
                "The witness cannot be fenced: " + error + ". Repair that." + OLD_MEMBER_RETURNS);
    }

    private static Optional<Objection> ofIds(Kin kin, List<WitnessId> ids) {
        if (ids.isEmpty()) {
            return Optional.of(new Objection(
                    Reason.WITNESS_EMPTY,
                    0,
                    "The witness is empty. Mount it, or correct --witness-file." + OLD_MEMBER_RETURNS));
        } else if (kin.ownsWitness(ids)) {
            return Optional.empty();
        }
        List<Long> histories = ids.stream()
                .map(id -> id.marker().history())
                .distinct()
                .sorted()
                .toList();
        return Optional.of(new Objection(
                Reason.WITNESS_FOREIGN,
                histories.hashCode(),
                "The witness is another cluster's, of history "
                        + histories.stream().map(Long::toHexString).collect(Collectors.joining(" and "))
                        + ". Correct --witness-file."));
    }

    /** It guards against mistakes, and is no secret. */
    private static String confirmation(Candidate data, List<Objection> objections) {
        CRC32C digest = new CRC32C();
        digest.update(
                (data.occasion() + " " + objections.stream().map(Objection::key).toList()).getBytes(UTF_8));
        return "yes-%08x".formatted(digest.getValue());
    }
}
