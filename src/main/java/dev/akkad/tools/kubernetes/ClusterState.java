package dev.akkad.tools.kubernetes;

import dev.akkad.base.Bytes;
import dev.akkad.base.EnumNames;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.lineage.Position;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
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
 * epoch            the incarnation, which is that of the last bootstrap that was completed
 * begun, seed      when it was completed, and the uid of its founder's pod
 * has-run          present once a member was ready, or a volume had data
 * history*         the history's id and lineage, when the cluster last served
 * uid              of this ConfigMap at that time; a restored copy has another
 * unseen*          since when the controller cannot read ready members, and if that has lasted
 * revision*        two samples of its revision, which a backup must reach
 * member.POD       the id of its member, when the cluster last served
 * removed.POD      the id of its last member that was removed
 * admitted.POD     the uid of a pod that may join empty, until it is ready
 * dismissed        the histories and incarnations that an operator has decided against
 * order.*          a {@link Bootstrap}, the uids of the pods that must stop before it, and why it has failed
 * forcing          a pod whose data a forcing may have changed
 * withdrawn        present while the controller must request no bootstrap
 * </pre>
 */
final class ClusterState {
    /** A backup is at most ten seconds behind, so it has any revision that is this old. */
    static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(30);

    /** Longer than a pod stays ready after its member has lost the majority, or its node has died. */
    static final Duration UNSEEN_MAX = Duration.ofMinutes(2);

    private static final String STATUS = "status";
    private static final String INCARNATION = "epoch";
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
    private static final String BOOTSTRAPPED_AT = "begun";
    private static final String FOUNDER = "seed";
    private static final String UID = "uid";
    private static final String DISMISSED = "dismissed";
    private static final String FORCING = "forcing";
    private static final String WITHDRAWN = "withdrawn";
    private static final String LINEAGE = HISTORY + "-lineage";
    private static final String ADMITTED = "admitted.";
    private static final String BOOTSTRAP = "order.";
    private static final String STOPPING = BOOTSTRAP + "stopping";
    private static final String PROBLEM = BOOTSTRAP + "problem";
    private static final String PROBLEM_UID = BOOTSTRAP + "problem-uid";
    private static final String PROBLEM_SINCE = BOOTSTRAP + "problem-since";
    private static final String DISMISSES = BOOTSTRAP + "dismisses";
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

    /** When the last bootstrap was completed, in seconds. It was not before its request, which is the incarnation. */
    long bootstrappedAt() {
        return Math.max(number(BOOTSTRAPPED_AT), incarnation());
    }

    /** Whether this pod has just begun the cluster. */
    boolean isFounder(String podUid) {
        return podUid.equals(text(FOUNDER));
    }

    long incarnation() {
        return number(INCARNATION);
    }

    boolean wasBootstrapped() {
        return incarnation() > 0;
    }

    boolean hasHistory() {
        return history() != 0;
    }

    /** 0 = unknown. */
    long history() {
        return id(text(HISTORY));
    }

    boolean hasRun() {
        return wasBootstrapped() || data.containsKey(HAS_RUN) || !members().isEmpty();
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
        if (position.lineage().hasId() && history != history()) {
            forget(REVISION, REMOVED); // a restore gives its members the ids of the founders
            data.put(HISTORY, Long.toHexString(history));
        } else {
            members().forEach((pod, id) -> {
                if (!members.containsValue(id)) {
                    data.put(REMOVED + pod, Long.toHexString(id));
                }
            });
        }
        forget(MEMBER, UNSEEN, FOUNDER, WITHDRAWN);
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
        return Position.of(lineage.id() == history() ? lineage : Lineage.ofId(history()), latestRevision());
    }

    /** The ids by pod. */
    SortedMap<String, Long> members() {
        SortedMap<String, Long> members = new TreeMap<>();
        under(MEMBER).forEach((key, id) -> members.put(key.substring(MEMBER.length()), id(id)));
        return members;
    }

    List<String> voters(Scale scale) {
        return members().keySet().stream().filter(scale::isVoter).toList();
    }

    boolean isMember(String pod, DataDirectory data) {
        return namesMember(MEMBER + pod, data);
    }

    /** Founders of different clusters may have one member id, so the data must also be of this cluster. */
    boolean wasRemoved(String pod, DataDirectory data) {
        return namesMember(REMOVED + pod, data)
                && (data.hasHistory() ? data.history() == history() : data.incarnation() == incarnation());
    }

    boolean hasLostItsMember(String pod) {
        return !text(REMOVED + pod).isEmpty() && !data.containsKey(MEMBER + pod);
    }

    private boolean namesMember(String key, DataDirectory directory) {
        return directory.member() != 0 && id(text(key)) == directory.member();
    }

    // Pods without data.

    boolean isAdmitted(String pod, String uid) {
        return uid.equals(text(ADMITTED + pod));
    }

    void admit(Pod pod) {
        data.put(ADMITTED + pod.name(), pod.uid());
    }

    /** Forgets the admissions of all other pods. */
    void retainAdmissionsOf(List<Pod> pods) {
        under(ADMITTED).values().retainAll(pods.stream().map(Pod::uid).toList());
    }

    // Data that an operator has decided against.

    /** A sole voter keeps its history's id when it is forced, so the id alone does not tell. */
    boolean isDismissed(DataDirectory directory) {
        return directory.incarnation() != incarnation()
                && words(DISMISSED).contains(tag(directory))
                && (directory.history() != history() || directory.incarnation() < incarnation());
    }

    void dismiss(DataDirectory directory) {
        dismiss(List.of(tag(directory)));
    }

    private void dismiss(List<String> tags) {
        data.put(
                DISMISSED,
                Stream.concat(tags.stream(), words(DISMISSED).stream())
                        .distinct()
                        .limit(DISMISSED_MAX)
                        .collect(Collectors.joining(",")));
    }

    private static String tag(DataDirectory directory) {
        return tag(directory.history(), directory.incarnation());
    }

    private static String tag(long history, long incarnation) {
        return history == 0 ? "epoch-" + incarnation : Long.toHexString(history);
    }

    // The bootstrap.

    Optional<Bootstrap> bootstrap() {
        return text(BOOTSTRAP + FOUNDER).isEmpty()
                ? Optional.empty()
                : Optional.of(new Bootstrap(
                        number(BOOTSTRAP + INCARNATION),
                        text(BOOTSTRAP + FOUNDER),
                        Bootstrap.Source.valueOf(text(BOOTSTRAP + "source").toUpperCase(Locale.ROOT)),
                        Boolean.parseBoolean(text(BOOTSTRAP + "automatic")),
                        number(BOOTSTRAP + "generation"),
                        number(BOOTSTRAP + REVISION),
                        data.getOrDefault(BOOTSTRAP + "directory", DataDirectory.IN_PLACE),
                        Boolean.parseBoolean(text(BOOTSTRAP + "replaces")),
                        Boolean.parseBoolean(text(BOOTSTRAP + "discards-newer"))));
    }

    /** By the clock, so that incarnations still ascend if this ConfigMap was lost. */
    long nextIncarnation(Instant now) {
        return Math.max(now.getEpochSecond(), Math.max(incarnation(), number(BOOTSTRAP + INCARNATION)) + 1);
    }

    /**
     * Replaces any other bootstrap.
     *
     * @param known the data that it decides against, once it is carried out
     */
    void request(Bootstrap bootstrap, List<DataDirectory> known) {
        forget(BOOTSTRAP, WITHDRAWN);
        data.put(DISMISSES, known.stream().map(ClusterState::tag).distinct().collect(Collectors.joining(",")));
        data.put(BOOTSTRAP + "directory", bootstrap.directory());
        data.put(BOOTSTRAP + "replaces", Boolean.toString(bootstrap.replaces()));
        data.put(BOOTSTRAP + "discards-newer", Boolean.toString(bootstrap.discardsNewer()));
        data.put(BOOTSTRAP + INCARNATION, Long.toString(bootstrap.incarnation()));
        data.put(BOOTSTRAP + FOUNDER, bootstrap.founder());
        data.put(BOOTSTRAP + "source", EnumNames.of(bootstrap.source()));
        data.put(BOOTSTRAP + "automatic", Boolean.toString(bootstrap.isAutomatic()));
        data.put(BOOTSTRAP + "generation", Long.toString(bootstrap.generation()));
        data.put(BOOTSTRAP + REVISION, Long.toString(bootstrap.revision()));
    }

    void cancelBootstrap() {
        forget(BOOTSTRAP);
    }

    void withdrawBootstrap() {
        cancelBootstrap();
        data.put(WITHDRAWN, "true");
    }

    boolean isWithdrawn() {
        return data.containsKey(WITHDRAWN);
    }

    /** A pod that may have been forced could serve alone, so a bootstrap must complete before any member starts. */
    Optional<String> forcing() {
        return Optional.of(text(FORCING)).filter(pod -> !pod.isEmpty());
    }

    boolean awaitsForcingPermit(Bootstrap bootstrap) {
        return bootstrap.source() == Bootstrap.Source.SURVIVOR && !text(FORCING).equals(bootstrap.founder());
    }

    void permitForcing(String pod) {
        data.put(FORCING, pod);
    }

    /** The uids of the pods that may still run a member; absent until the controller has seen the bootstrap. */
    Optional<List<String>> stopping() {
        return Optional.ofNullable(data.get(STOPPING)).map(present -> words(STOPPING));
    }

    void setStopping(List<Pod> pods) {
        data.put(STOPPING, pods.stream().map(Pod::uid).collect(Collectors.joining(",")));
    }

    /** Empty if there is none. */
    String problem() {
        return text(PROBLEM);
    }

    /** @param uid of the founder's pod */
    void setProblem(String problem, String uid, Instant now) {
        data.put(PROBLEM, problem);
        if (!uid.equals(data.put(PROBLEM_UID, uid))) {
            data.put(PROBLEM_SINCE, Long.toString(now.getEpochSecond()));
        }
    }

    /** The founder tries again. */
    void clearProblem() {
        data.remove(PROBLEM);
    }

    boolean hasFailedBefore(Pod founder, Instant time) {
        return founder.uid().equals(text(PROBLEM_UID)) && number(PROBLEM_SINCE) <= time.getEpochSecond();
    }

    /** The founder has carried out the bootstrap. */
    void completeBootstrap(Bootstrap bootstrap, String founderUid, Instant now) {
        if (!bootstrap.isAutomatic()) {
            dismiss(words(DISMISSES));
            dismiss(List.of(tag(history(), incarnation()), tag(0, incarnation())));
        }
        forget(BOOTSTRAP, MEMBER, REMOVED, ADMITTED, HISTORY, UNSEEN, FORCING, UID);
        data.put(INCARNATION, Long.toString(bootstrap.incarnation()));
        data.put(BOOTSTRAPPED_AT, Long.toString(now.getEpochSecond()));
        data.put(FOUNDER, founderUid);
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
