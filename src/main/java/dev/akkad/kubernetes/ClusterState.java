package dev.akkad.kubernetes;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What must outlive all volumes: the data of the ConfigMap {@code NAME-state}. Every change is a compare-and-swap of
 * the whole, so whoever changes it has seen all that the others have written. Unknown keys are kept.
 *
 * <pre>
 * status         for people
 * epoch          of the last order that was carried out; a volume of an earlier epoch must not start
 * has-run        present once a member was ready, or a volume had data
 * history        the history id, when the cluster last served
 * unseen*        since when members are ready although the controller cannot read the cluster, and if that has lasted
 * revision*      two samples of its revision, which a backup must reach
 * member.POD     the id of its member, when the cluster last served
 * removed.POD    the id of its last member that was removed
 * empty.POD      the uid of a pod that has no data, and whose init container waits
 * admitted.POD   the uid of such a pod, from when it may join until it is ready
 * order.*        an {@link Order}, the uids of the pods that must stop before it, and why it has failed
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
    private static final String EMPTY = "empty.";
    private static final String ADMITTED = "admitted.";
    private static final String ORDER = "order.";
    private static final String STOPPING = ORDER + "stopping";
    private static final String PROBLEM = ORDER + "problem";
    private static final String PROBLEM_UID = ORDER + "problem-uid";
    private static final String PROBLEM_SINCE = ORDER + "problem-since";

    private final SortedMap<String, String> data;

    ClusterState(Map<String, String> data) {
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

    /** @param history 0 = it has none yet */
    void recordServing(long history, long revision, Map<String, Long> members, Instant now) {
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
        forget(MEMBER, UNSEEN);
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

    boolean isEmpty(String pod, String uid) {
        return uid.equals(text(EMPTY + pod));
    }

    boolean isAdmitted(String pod, String uid) {
        return uid.equals(text(ADMITTED + pod));
    }

    void reportEmpty(String pod, String uid) {
        data.put(EMPTY + pod, uid);
    }

    void withdrawReport(String pod) {
        data.remove(EMPTY + pod);
    }

    void admit(Pod pod) {
        withdrawReport(pod.name());
        data.put(ADMITTED + pod.name(), pod.uid());
    }

    /** Forgets the reports and admissions of all other pods. */
    void retainReportsOf(Collection<String> uids) {
        under(EMPTY).values().retainAll(uids);
        under(ADMITTED).values().retainAll(uids);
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
                        number(ORDER + REVISION)));
    }

    /** By the clock, so that epochs still ascend if this ConfigMap was lost. */
    long nextEpoch(Instant now) {
        return Math.max(now.getEpochSecond(), Math.max(epoch(), number(ORDER + EPOCH)) + 1);
    }

    /** Replaces any other order. */
    void place(Order order) {
        dropOrder();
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

    /** The uids of the pods that may still run a member; absent until the controller has seen the order. */
    Optional<List<String>> stopping() {
        return Optional.ofNullable(data.get(STOPPING))
                .map(uids -> uids.isEmpty() ? List.of() : List.of(uids.split(",", -1)));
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
    void begin(Order order) {
        forget(ORDER, MEMBER, REMOVED, ADMITTED, HISTORY, UNSEEN);
        withdrawReport(order.seed());
        data.put(EPOCH, Long.toString(order.epoch()));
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
