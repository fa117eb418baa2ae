package dev.akkad.member.join;

import dev.akkad.member.join.JoinAnswer.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Decides whether a process without data founds a cluster or joins one. Its host sends {@link #request} to all
 * {@link #peers}, passes the answers to {@link #decide}, and repeats that.
 *
 * <p>It founds only if every other founder was new at some time since this process began. Then no earlier disk of this
 * member can have taken part in an election that any disk remembers. A majority is not enough: two emptied members
 * would found an empty cluster while the third is away. Thread-safe.
 */
public final class Joiner implements JoinHandler {
    public static final Duration ROUND = Duration.ofMillis(300);

    private static final String LEADER = "the leader";
    /** How long the others may run without this founder before it asks to be added like any other member. */
    private static final int LATE_ROUNDS_MAX = 20;

    /** What the host does next. */
    public sealed interface Decision {}

    public record Wait(String reason) implements Decision {}

    /** Before the next round, note on disk that a cluster has run, and this id. */
    public record Remember(long lostId) implements Decision {}

    /** Start as a founder, and pass these to the member's {@link Witness}. */
    public record Found(List<Long> nonces) implements Decision {}

    /** Start empty, as this member. Any former one is removed. */
    public record Join(long clusterId, long memberId) implements Decision {}

    private final Witness witness = new Witness();
    private final SortedMap<String, List<String>> peers;
    private final Set<String> unconfirmed;
    private JoinRequest request;
    private boolean isNoted;
    /** If so, its learner is younger than this process, and no earlier disk can have run under that id. */
    private boolean hasSeenAdding;

    private int lateRounds;

    /**
     * @param first without a nonce if the flags or the disk say that a cluster has run
     * @param founders the peer URLs of the initial cluster, by name
     */
    public Joiner(JoinRequest first, Map<String, List<String>> founders) {
        this.request = first;
        this.peers = new TreeMap<>(founders);
        peers.remove(first.name());
        this.unconfirmed = new TreeSet<>(peers.keySet());
    }

    public synchronized JoinRequest request() {
        return request;
    }

    public synchronized SortedMap<String, List<String>> peers() {
        return new TreeMap<>(peers);
    }

    @Override
    public synchronized void handle(JoinRequest other, boolean isCertified, Consumer<JoinAnswer> reply) {
        reply.accept(
                mayFound()
                        ? witness.testify(other, request.clusterId(), request.nonce())
                        : JoinAnswer.undecided("it has no usable data either"));
    }

    private boolean mayFound() {
        return request.nonce() != 0;
    }

    /** @param answers to the current request, by the names of {@link #peers}; without those that are silent */
    public synchronized Decision decide(SortedMap<String, JoinAnswer> answers) {
        boolean hasRun = false;
        long lostId = request.lostId();
        for (Map.Entry<String, JoinAnswer> each : answers.entrySet()) {
            JoinAnswer answer = each.getValue();
            hasSeenAdding |= answer.kind() == Kind.ADDING;
            boolean isAdmitted = answer.kind() == Kind.ADMITTED || answer.kind() == Kind.ADDED && hasSeenAdding;
            if (isAdmitted && isNoted) {
                return new Join(answer.clusterId(), answer.id());
            } else if (answer.kind() == Kind.NEW || answer.kind() == Kind.WAS_NEW) {
                confirm(each.getKey(), answer);
            } else if (answer.kind() != Kind.UNDECIDED) {
                hasRun = true;
                lostId = !isAdmitted && answer.id() != 0 ? answer.id() : lostId;
                follow(answer.leaderUrls());
            }
        }
        if (mayFound() && unconfirmed.isEmpty()) {
            return new Found(witness.nonces());
        }
        if ((hasRun || lateRounds > LATE_ROUNDS_MAX) && (!isNoted || lostId != request.lostId())) {
            isNoted = true;
            request = new JoinRequest(
                    request.name(), request.peerUrls(), request.token(), request.clusterId(), 0, lostId);
            return new Remember(lostId);
        }
        return new Wait(reason(answers));
    }

    private void confirm(String founder, JoinAnswer answer) {
        // A wrong name server could lead a founder's URL to this process.
        if (answer.id() != request.nonce()) {
            unconfirmed.remove(founder);
            witness.saw(answer.id());
            lateRounds += answer.kind() == Kind.WAS_NEW ? 1 : 0;
        }
    }

    private void follow(List<String> leaderUrls) {
        if (!leaderUrls.isEmpty() && !peers.containsValue(leaderUrls) && !leaderUrls.equals(request.peerUrls())) {
            peers.put(LEADER, leaderUrls);
        }
    }

    private String reason(SortedMap<String, JoinAnswer> answers) {
        String goal = mayFound() ? "a new cluster needs every founder" : "joining needs the leader";
        StringJoiner reason = new StringJoiner("; ").add(goal);
        for (String peer : mayFound() ? unconfirmed : peers.keySet()) {
            JoinAnswer answer = answers.get(peer);
            reason.add(peer + ": "
                    + (answer == null ? "no answer" : answer.reason().isEmpty() ? "it is new" : answer.reason()));
        }
        return reason.toString();
    }
}
