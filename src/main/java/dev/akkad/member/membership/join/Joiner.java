package dev.akkad.member.membership.join;

import dev.akkad.member.membership.belonging.FounderRules;
import dev.akkad.member.membership.belonging.JoinAnswer;
import dev.akkad.member.membership.belonging.JoinAnswer.Kind;
import dev.akkad.member.membership.belonging.JoinRequest;
import dev.akkad.member.membership.belonging.JoinRequest.State;
import dev.akkad.member.runtime.settings.AutopilotSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Collects what the peers answer a process without usable data, for {@link FounderRules#next}. {@link Pilot} sends its
 * {@link #requests}, passes the answers to {@link #decide}, and repeats that. Thread-safe.
 */
final class Joiner implements JoinHandler {
    private static final String LEADER = "the leader";
    /** How long the others may run without this founder before it asks to be added like any other member. */
    private static final int LATE_ROUNDS_MAX = 20;

    /** What the pilot does next. */
    sealed interface Decision {}

    record Wait(String reason) implements Decision {}

    record Remember() implements Decision {}

    record ConsultBackup(String reason) implements Decision {}

    /** Start as a founder, and pass these to the member's {@link FounderNonces}. */
    record Found(Map<String, Long> nonces) implements Decision {}

    /** Start empty, as this member. Any former one is removed. */
    record Join(long clusterId, long memberId) implements Decision {}

    /** Exit, as {@link Kind#DISMISSED} or {@link Kind#BLOCKED}. */
    record GiveUp(Kind why) implements Decision {}

    private final Pilot.Flags flags;
    private final long nonce;
    private final long lostId;
    private final String signature;
    private final FounderNonces founders = new FounderNonces();
    private final SortedMap<String, List<String>> peers;
    private final Set<String> unconfirmed;
    private State state;
    private boolean isNoted;
    /** Why this founder keeps all from founding. */
    private Optional<String> veto = Optional.empty();

    private boolean hasFoundCluster;
    private int lateRounds;

    /** @param lostId the member that the files belong to; 0 = none, or not known */
    Joiner(Pilot.Flags flags, long nonce, State state, long lostId) {
        AutopilotSettings autopilot = flags.autopilot();
        String claim = JoinRequest.claim(flags.name(), autopilot.peerUrls(), nonce);
        this.flags = flags;
        this.nonce = nonce;
        this.signature = autopilot.secret().map(secret -> secret.sign(claim)).orElse("");
        this.state = state;
        this.lostId = lostId;
        this.isNoted = state != State.MAY_FOUND && state != State.EMPTY; // the files show that a cluster has run
        this.peers = flags.others();
        this.unconfirmed = new TreeSet<>(peers.keySet());
    }

    synchronized void veto(Optional<String> reason) {
        veto = reason;
    }

    /** Whether any answer so far has come from a member of a cluster. */
    synchronized boolean hasFoundCluster() {
        return hasFoundCluster;
    }

    /** For peers that its flags do not name. */
    synchronized void alsoAsk(Map<String, List<String>> others) {
        peers.putAll(others);
    }

    /** One round's, by the addressee's name. The parameters are those of {@link JoinRequest.Disk}. */
    synchronized SortedMap<String, JoinRequest> requests(long history, long spareBytes, boolean isBlocked) {
        AutopilotSettings autopilot = flags.autopilot();
        JoinRequest.Disk disk = new JoinRequest.Disk(state, history, spareBytes, isBlocked);
        SortedMap<String, JoinRequest> requests = new TreeMap<>();
        peers.forEach((peer, urls) -> requests.put(
                peer,
                new JoinRequest(
                        flags.name(),
                        autopilot.peerUrls(),
                        JoinRequest.tokenFor(state, autopilot.token()),
                        state == State.REMOVED ? 0 : flags.clusterId(),
                        nonce,
                        lostId,
                        urls,
                        disk,
                        signature,
                        null,
                        flags.backupMember().orElse(""))));
        return requests;
    }

    @Override
    public synchronized void handle(JoinRequest other, boolean isCertified, Consumer<JoinAnswer> reply) {
        if (!other.isFor(flags.autopilot().urlsOf(flags.name()))) {
            reply.accept(JoinAnswer.misaddressed(flags.name()));
            return;
        }
        JoinAnswer answer = mayFound()
                ? veto.or(() -> disagreement(other))
                        .map(JoinAnswer::undecided)
                        .orElseGet(() -> founders.answer(other, flags.clusterId()))
                : JoinAnswer.undecided("it has no usable data either");
        reply.accept(answer.by(flags.name(), nonce));
    }

    /** If each founder left the backup to another, nobody would consult it. */
    private Optional<String> disagreement(JoinRequest other) {
        return flags.backupMember()
                .filter(own -> !own.isEmpty() && !other.backupMember().isEmpty() && !own.equals(other.backupMember()))
                .map(own -> "it has another --backup-member");
    }

    private boolean mayFound() {
        return state == State.MAY_FOUND;
    }

    /** @param answers to the last {@link #requests}, without those that are silent */
    synchronized Decision decide(SortedMap<String, JoinAnswer> answers) {
        boolean hasRun = false;
        for (Map.Entry<String, JoinAnswer> each : answers.entrySet()) {
            JoinAnswer answer = each.getValue();
            Kind kind = answer.kind();
            if (kind == Kind.ADMITTED && isNoted) {
                return new Join(answer.clusterId(), answer.id());
            } else if (kind == Kind.DISMISSED || kind == Kind.BLOCKED) {
                return new GiveUp(kind);
            } else if (kind == Kind.NEW || kind == Kind.WAS_NEW || kind == Kind.UNDECIDED) {
                hear(each.getKey(), answer);
            } else {
                hasRun = true;
                follow(answer.leaderUrls());
            }
        }
        hasFoundCluster |= hasRun;
        boolean isNews = (hasRun || lateRounds > LATE_ROUNDS_MAX) && !isNoted;
        return switch (FounderRules.next(new FounderRules.Round(mayFound(), veto.isPresent(), others(), isNews))) {
            case FOUND -> new Found(founders.nonces());
            case REMEMBER -> remember();
            case CONSULT_BACKUP -> new ConsultBackup(veto.orElseThrow());
            case WAIT -> new Wait(reason(answers));
        };
    }

    private FounderRules.Others others() {
        if (unconfirmed.isEmpty()) {
            return FounderRules.Others.ALL_NEW;
        }
        // Founders without data answer with their nonce, also those that have a veto of their own.
        boolean areAllEmpty = founders.nonces().keySet().containsAll(unconfirmed);
        return areAllEmpty ? FounderRules.Others.ALL_EMPTY : FounderRules.Others.SOME_UNKNOWN;
    }

    private Remember remember() {
        isNoted = true;
        state = State.EMPTY;
        return new Remember();
    }

    private void hear(String founder, JoinAnswer answer) {
        if (!answer.from().equals(founder)) {
            return;
        }
        if (answer.nonce() != 0) {
            founders.found(founder, answer.nonce());
        }
        if (answer.kind() != Kind.UNDECIDED) {
            unconfirmed.remove(founder);
        }
        if (answer.kind() == Kind.WAS_NEW) {
            lateRounds++;
        }
    }

    private void follow(List<String> leaderUrls) {
        if (!leaderUrls.isEmpty()
                && !peers.containsValue(leaderUrls)
                && !leaderUrls.equals(flags.autopilot().peerUrls())) {
            peers.put(LEADER, leaderUrls);
        }
    }

    private String reason(SortedMap<String, JoinAnswer> answers) {
        String goal = mayFound() ? "a new cluster needs every founder" : "joining needs the leader";
        StringJoiner reason = new StringJoiner("; ").add(goal);
        for (String peer : mayFound() ? unconfirmed : peers.keySet()) {
            JoinAnswer answer = answers.get(peer);
            reason.add(peer + ": " + (answer == null ? "no answer" : reason(answer)));
        }
        return reason.toString();
    }

    private static String reason(JoinAnswer answer) {
        return answer.reason().isEmpty() ? "it is new" : answer.reason();
    }
}
