package dev.akkad.member.keyspace.corruption;

import akka.actor.typed.ActorRef;
import dev.akkad.machine.Machine;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.storage.StateHash;
import dev.akkad.member.keyspace.corruption.CheckCommand.Asked;
import dev.akkad.member.keyspace.read.ReadWork;
import dev.akkad.member.keyspace.read.Readers;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.peer.codec.PeerMessage.HashAnswer;
import dev.akkad.member.peer.codec.PeerMessage.HashQuestion;
import dev.akkad.member.peer.codec.PeerMessage.HashState;
import dev.akkad.member.peer.state.PeerHistories;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Answers the peers' requests for a hash, within {@link CorruptionChecks}. */
final class HashResponder {
    record HashedForPeer(long peer, HashQuestion question, Outcome outcome) implements CheckCommand.Internal {}

    /** Bounds the map of peers' last requests; no real cluster is that large. */
    private static final int PEERS_MAX = 64;

    /** A peer's last request and, once computed at {@code answeredMillis}, the response. */
    private record Question(HashQuestion asked, @Nullable HashAnswer answer, long answeredMillis) {
        boolean isAnswered(HashQuestion again) {
            return answer != null && asked.correlation() == again.correlation();
        }
    }

    private final MemberEnvironment env;
    private final MachineState machineState;
    private final PeerHistories histories;
    private final Readers readers;
    private final ActorRef<CheckCommand> owner;
    private final BiConsumer<Long, PeerMessage> send;
    private final SortedMap<Long, Question> questions = new TreeMap<>();

    HashResponder(
            CorruptionChecks.Shared shared,
            Readers readers,
            ActorRef<CheckCommand> owner,
            BiConsumer<Long, PeerMessage> send) {
        this.env = shared.env();
        this.machineState = shared.machineState();
        this.histories = shared.peerState().histories;
        this.readers = readers;
        this.owner = owner;
        this.send = send;
    }

    /** Only autopilot has copies confirmed. Without it every member's hash counts, as in etcd, and a person acts. */
    long origin(@Nullable Machine machine) {
        return machine != null && env.settings().autopilot().enabled()
                ? machine.meta().origin()
                : 0;
    }

    void decline(Asked asked) {
        send.accept(asked.from(), answer(asked.question().correlation(), HashState.UNAVAILABLE));
    }

    void asked(Asked asked) {
        HashQuestion question = asked.question();
        Question known = questions.get(asked.from());
        if (known != null && known.isAnswered(question)) {
            respond(asked.from(), known);
            return;
        }
        if (known == null || known.answer() != null) {
            if (questions.size() >= PEERS_MAX) {
                questions.clear();
            }
            questions.put(asked.from(), new Question(question, null, 0));

            readers.hash(new ReadWork.HashToCompare(
                    question.revision(),
                    question.compactRevision(),
                    outcome -> owner.tell(new HashedForPeer(asked.from(), question, outcome))));
        }
        // One hash at a time per peer. The peer repeats a newer request until the previous one is done.
        send.accept(asked.from(), answer(question.correlation(), HashState.UNDER_WAY));
    }

    void hashed(HashedForPeer hashed) {
        HashAnswer answer = answer(hashed.question().correlation(), hashed.outcome());
        Question question = new Question(hashed.question(), answer, env.clock().monotonicMillis());
        questions.put(hashed.peer(), question);
        respond(hashed.peer(), question);
    }

    /**
     * Sends the response. The peer may have applied more of the log than this member, which gets one election timeout
     * to catch up and then responds with the key hash only, because a peer that is starting cannot serve until then.
     */
    private void respond(long peer, Question question) {
        HashAnswer answer = question.answer();
        Machine machine = machineState.opened();
        long index = question.asked().stateIndex();
        if (answer == null || machine == null || index == 0 || answer.state() != HashState.HASHED) {
            send.accept(peer, answer == null ? answer(question.asked().correlation(), HashState.UNDER_WAY) : answer);
            return;
        }
        StateHash state = machine.stateHashAt(index);
        boolean isAhead = state == null && index > machine.appliedIndex();
        long waitedMillis = env.clock().monotonicMillis() - question.answeredMillis();
        if (isAhead && waitedMillis < env.settings().timing().electionTimeout().toMillis()) {
            send.accept(peer, answer(answer.correlation(), HashState.UNDER_WAY));
        } else {
            send.accept(peer, answer.with(state == null ? StateHash.NONE : state));
        }
    }

    private HashAnswer answer(long correlation, Outcome outcome) {
        if (outcome instanceof Outcome.Done done && done.response() instanceof Response.HashKv kv) {
            return HashAnswer.ofKeys(correlation, HashState.HASHED, kv.revision(), kv.hash(), kv.compactRevision())
                    .from(histories.own(), origin(machineState.opened()));
        }
        if (outcome instanceof Outcome.Refused refused) {
            return switch (refused.error()) {
                case COMPACTED -> answer(correlation, HashState.COMPACTED);
                case FUTURE_REVISION -> answer(correlation, HashState.FUTURE);
                default -> answer(correlation, HashState.UNAVAILABLE);
            };
        }
        throw new AssertionError("unexpected outcome of hashing: " + outcome);
    }

    private HashAnswer answer(long correlation, HashState state) {
        return HashAnswer.ofKeys(correlation, state, machineState.revision(), 0, 0);
    }
}
