package dev.akkad.kubernetes;

import dev.akkad.base.Bytes;
import dev.akkad.lineage.Lineage;
import dev.akkad.lineage.Position;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What must outlive all volumes: the data of the ConfigMap {@code NAME-state}, which only the controller's account may
 * write. Every change is a compare-and-swap of the whole. Unknown keys are kept.
 *
 * <pre>
 * status, choices  for people
 * epoch            of the last order that was carried out
 * begun, seed      when that was, and the uid of the seed's pod
 * has-run          present once a member was ready, or a volume had data
 * history*         the history's id and lineage, when the cluster last served
 * uid              of this ConfigMap at that time; a restored copy has another
 * unseen*          since when the controller cannot read ready members, and if that has lasted
 * revision*        two samples of its revision, which a backup must reach
 * member.POD       the id of its member, when the cluster last served
 * removed.POD      the id of its last member that was removed
 * admitted.POD     the uid of a pod that may join empty, until it is ready
 * dismissed        the histories and epochs that an operator has decided against
 * order.*          an {@link Order}, the uids of the pods that must stop before it, and why it has failed
 * forcing          a pod whose data a forcing may have changed
 * withdrawn        present while the controller must give no order
 * </pre>
 */
final class ClusterState {
    /** A backup is at most ten seconds behind, so it has any revision that is this old. */
    static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(30);

    /** Longer than a pod stays ready after its member has lost the majority, or its node has died. */
    static final Duration UNSEEN_MAX = Duration.ofMinutes(2);

    private static final String STATUS = "status";
    private static final String EPOCH = "epoch";
    private static final String HISTORY = "history";
    private static final String HAS_RUN = "has-run";
    private static final String UNSEEN = "unseen";
    private static final String UNSEEN_SINCE = "unseen-since";
    private static final String REVISION = "revision";
    private static final String NEXT_REVISION = "revision-next";
    private static final String SAMPLED = "revision-next-time";
    private static final String MEMBER = "member.";
    private static final String REMOVED = "removed.";
    private static final String CHOICES = "choices";
    private static final String BEGUN = "begun";
    private static final String SEED = "seed";
    private static final String UID = "uid";
    private static final String DISMISSED = "dismissed";
    private static final String FORCING = "forcing";
    private static final String WITHDRAWN = "withdrawn";
    private static final String LINEAGE = HISTORY + "-lineage";
    private static final String ADMITTED = "admitted.";
    private static final String ORDER = "order.";
    private static final String STOPPING = ORDER + "stopping";
    private static final String PROBLEM = ORDER + "problem";
    private static final String PROBLEM_UID = ORDER + "problem-uid";
    private static final String PROBLEM_SINCE = ORDER + "problem-since";
    private static final String DISMISSES = ORDER + "dismisses";
    private static final int DISMISSED_MAX = 1_000;

    private final SortedMap<String, String> data;

    private final String uid;

    /** @param uid of the ConfigMap */
    ClusterState(Map<String, String> data, String uid) {
        this.uid = uid;
        this.data = new TreeMap<>(data);
    }

    Map<String, String> data() {
        return new TreeMap<>(data);
    }

    String status() {
        return text(STATUS);
    }

    void setStatus(String status) {
        data.put(STATUS, status);
    }

    void setChoices(String choices) {
        forget(CHOICES);
        if (!choices.isEmpty()) {
            data.put(CHOICES, choices);
        }
    }

    /** For a ConfigMap that replaces a deleted one at once, and so is no old copy. */
    ClusterState recreated() {
        ClusterState next = new ClusterState(data, "");
        next.forget(UID);
        return next;
    }

    boolean isCopy() {
        return !data.getOrDefault(UID, uid).equals(uid);
    }

    /** In seconds. An epoch is the time of its order. */
    long begun() {
        return Math.max(number(BEGUN), epoch());
    }

    /** Whether this pod has just begun the cluster. */
    boolean isSeed(String podUid) {
        return podUid.equals(text(SEED));
    }

    long epoch() {
        return number(EPOCH);
    }

    /** 0 = unknown. */
    long history() {
        return id(text(HISTORY));
    }

    boolean hasRun() {
        return epoch() > 0 || data.containsKey(HAS_RUN) || !members().isEmpty();
    }

    void markAsRun() {
        data.put(HAS_RUN, "true");
    }

    /** A member is ready, and yet the controller cannot read the cluster. */
    void recordUnseen(Instant now) {
        data.putIfAbsent(UNSEEN_SINCE, Long.toString(now.getEpochSecond()));
        if (now.getEpochSecond() - number(UNSEEN_SINCE) >= UNSEEN_MAX.toSeconds()) {
            data.put(UNSEEN, "true");
        }
    }

    /** Whether the cluster has served for long after its revision was last sampled. */
    boolean hasServedUnseen() {
        return data.containsKey(UNSEEN);
    }

    // What the cluster said when it last served.

    void recordServing(Position position, Map<String, Long> members, Instant now) {
        long history = position.lineage().id();
        long revision = Math.max(position.revision(), history == history() ? latestRevision() : 0);
        data.put(UID, uid);
        data.put(
                LINEAGE,
                Base64.getEncoder().encodeToString(position.lineage().encode().unsafeArray()));
        if (history != 0 && history != history()) {
            forget(REVISION, REMOVED); // a restore gives its members the ids of the founders
            data.put(HISTORY, Long.toHexString(history));
        } else {
            members().forEach((pod, id) -> {
                if (!members.containsValue(id)) {
                    data.put(REMOVED + pod, Long.toHexString(id));
                }
            });
        }
        forget(MEMBER, UNSEEN, SEED, WITHDRAWN);
        members.forEach((pod, id) -> data.put(MEMBER + pod, Long.toHexString(id)));

        // An idle cluster causes no write.
        if (now.getEpochSecond() - number(SAMPLED) >= SAMPLE_INTERVAL.toSeconds() && revision != settledRevision()) {
            data.put(REVISION, Long.toString(latestRevision()));
            data.put(NEXT_REVISION, Long.toString(revision));
            data.put(SAMPLED, Long.toString(now.getEpochSecond()));
        }
    }

    /** A revision that the cluster had well before it last served. */
    long settledRevision() {
        return number(REVISION);
    }

    long latestRevision() {
        return number(NEXT_REVISION);
    }

    /** When the revision was last sampled, in seconds. */
    long sampled() {
        return number(SAMPLED);
    }

    /** The controller of an older release records only the id. */
    Position served() {
        Lineage lineage = Lineage.decode(Bytes.wrap(Base64.getDecoder().decode(text(LINEAGE))));
        return new Position(0, lineage.id() == history() ? lineage : Lineage.of(history(), 0), latestRevision());
    }

    /** The ids by pod. */
    SortedMap<String, Long> members() {
        SortedMap<String, Long> members = new TreeMap<>();
        under(MEMBER).forEach((key, id) -> members.put(key.substring(MEMBER.length()), id(id)));
        return members;
    }

    /** 0 = none. */
    long removedMember(String pod) {
        return id(text(REMOVED + pod));
    }

    // Pods without data.

    boolean isAdmitted(String pod, String uid) {
        return uid.equals(text(ADMITTED + pod));
    }

    void admit(Pod pod) {

        data.put(ADMITTED + pod.name(), pod.uid());
    }

    /** Forgets the admissions of all other pods. */
    void retainAdmissionsOf(Collection<String> uids) {

        under(ADMITTED).values().retainAll(uids);
    }

    // Data that an operator has decided against.

    /** A sole voter keeps its history's id when it is forced, so the id alone does not tell. */
    boolean isDismissed(Holding holding) {
        return holding.epoch() != epoch()
                && words(DISMISSED).contains(tag(holding))
                && (holding.history() != history() || holding.epoch() < epoch());
    }

    void dismiss(Holding holding) {
        dismiss(List.of(tag(holding)));
    }

    private void dismiss(List<String> tags) {
        data.put(
                DISMISSED,
                Stream.concat(tags.stream(), words(DISMISSED).stream())
                        .distinct()
                        .limit(DISMISSED_MAX)
                        .collect(Collectors.joining(",")));
    }

    private static String tag(Holding holding) {
        return tag(holding.history(), holding.epoch());
    }

    private static String tag(long history, long epoch) {
        return history == 0 ? "epoch-" + epoch : Long.toHexString(history);
    }

    // The order.

    Optional<Order> order() {
        return text(ORDER + "seed").isEmpty()
                ? Optional.empty()
                : Optional.of(new Order(
                        number(ORDER + EPOCH),
                        text(ORDER + "seed"),
                        Order.Source.valueOf(text(ORDER + "source").toUpperCase(Locale.ROOT)),
                        Boolean.parseBoolean(text(ORDER + "automatic")),
                        number(ORDER + "generation"),
                        number(ORDER + REVISION),
                        data.getOrDefault(ORDER + "directory", Holding.IN_PLACE),
                        Boolean.parseBoolean(text(ORDER + "replaces")),
                        Boolean.parseBoolean(text(ORDER + "discards-newer"))));
    }

    /** By the clock, so that epochs still ascend if this ConfigMap was lost. */
    long nextEpoch(Instant now) {
        return Math.max(now.getEpochSecond(), Math.max(epoch(), number(ORDER + EPOCH)) + 1);
    }

    /**
     * Replaces any other order.
     *
     * @param known the data that it decides against, once it is carried out
     */
    void place(Order order, List<Holding> known) {
        forget(ORDER, WITHDRAWN);
        data.put(DISMISSES, known.stream().map(ClusterState::tag).distinct().collect(Collectors.joining(",")));
        data.put(ORDER + "directory", order.directory());
        data.put(ORDER + "replaces", Boolean.toString(order.replaces()));
        data.put(ORDER + "discards-newer", Boolean.toString(order.discardsNewer()));
        data.put(ORDER + EPOCH, Long.toString(order.epoch()));
        data.put(ORDER + "seed", order.seed());
        data.put(ORDER + "source", order.source().word());
        data.put(ORDER + "automatic", Boolean.toString(order.isAutomatic()));
        data.put(ORDER + "generation", Long.toString(order.generation()));
        data.put(ORDER + REVISION, Long.toString(order.revision()));
    }

    void dropOrder() {
        forget(ORDER);
    }

    void withdrawOrder() {
        dropOrder();
        data.put(WITHDRAWN, "true");
    }

    boolean isWithdrawn() {
        return data.containsKey(WITHDRAWN);
    }

    /** Empty if there is none. Such a pod could serve alone, so an order must be carried out before any starts. */
    String forcing() {
        return text(FORCING);
    }

    void permitForcing(String pod) {
        data.put(FORCING, pod);
    }

    /** The uids of the pods that may still run a member; absent until the controller has seen the order. */
    Optional<List<String>> stopping() {
        return Optional.ofNullable(data.get(STOPPING)).map(present -> words(STOPPING));
    }

    void setStopping(List<String> uids) {
        data.put(STOPPING, String.join(",", uids));
    }

    /** Empty if there is none. */
    String problem() {
        return text(PROBLEM);
    }

    /** @param uid of the seed's pod */
    void setProblem(String problem, String uid, Instant now) {
        data.put(PROBLEM, problem);
        if (!uid.equals(data.put(PROBLEM_UID, uid))) {
            data.put(PROBLEM_SINCE, Long.toString(now.getEpochSecond()));
        }
    }

    /** The seed tries again. */
    void clearProblem() {
        data.remove(PROBLEM);
    }

    boolean hasFailedBefore(Pod seed, Instant time) {
        return seed.uid().equals(text(PROBLEM_UID)) && number(PROBLEM_SINCE) <= time.getEpochSecond();
    }

    /** The seed has carried out the order. */
    void begin(Order order, String seedUid, Instant now) {
        if (!order.isAutomatic()) {
            dismiss(words(DISMISSES));
            dismiss(List.of(tag(history(), epoch()), tag(0, epoch())));
        }
        forget(ORDER, MEMBER, REMOVED, ADMITTED, HISTORY, UNSEEN, FORCING, UID);
        data.put(EPOCH, Long.toString(order.epoch()));
        data.put(BEGUN, Long.toString(now.getEpochSecond()));
        data.put(SEED, seedUid);
    }

    private List<String> words(String key) {
        return text(key).isEmpty() ? List.of() : List.of(text(key).split(",", -1));
    }

    private void forget(String... prefixes) {
        for (String prefix : prefixes) {
            under(prefix).clear();
        }
    }

    private SortedMap<String, String> under(String prefix) {
        return data.subMap(prefix, prefix + Character.MAX_VALUE);
    }

    private String text(String key) {
        return data.getOrDefault(key, "");
    }

    private long number(String key) {
        return text(key).isEmpty() ? 0 : Long.parseLong(text(key));
    }

    private static long id(String hex) {
        return hex.isEmpty() ? 0 : Long.parseUnsignedLong(hex, 16);
    }
}
