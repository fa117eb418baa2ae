package dev.akkad.member.keyspace.read;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import dev.akkad.base.heap.ReadPins;
import dev.akkad.machine.Machine;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.member.client.ResponseBudget;
import dev.akkad.member.client.auth.Identities;
import dev.akkad.member.client.pending.InFlight;
import dev.akkad.member.client.pending.PendingRead;
import dev.akkad.member.consensus.state.RaftState;
import dev.akkad.member.keyspace.read.ReadWork.Hash;
import dev.akkad.member.keyspace.read.ReadWork.HashCompaction;
import dev.akkad.member.keyspace.read.ReadWork.HashKv;
import dev.akkad.member.keyspace.read.ReadWork.HashToCompare;
import dev.akkad.member.keyspace.read.ReadWork.History;
import dev.akkad.member.keyspace.read.ReadWork.Reads;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.protocol.KeyspaceCommand;
import java.time.Duration;
import java.util.Queue;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs reads against the machine at a fixed revision, off the writer's thread. */
public final class Reader {
    private static final Logger LOG = LoggerFactory.getLogger(Reader.class);

    public sealed interface Command {}

    /** Signals queued work. Extra signals are harmless. */
    public enum Next implements Command {
        INSTANCE
    }

    private static final Duration RETRY_DELAY = Duration.ofMillis(50);

    /** State shared with other actors; survives restarts. */
    public record Shared(
            MemberEnvironment env,
            RaftState raftState,
            MachineState machineState,
            InFlight inFlight,
            Identities identities) {}

    private final ActorContext<Command> context;
    private final MemberEnvironment env;
    private final MachineState machineState;
    private final InFlight inFlight;
    private final Identities identities;
    private final Queue<ReadWork> work;
    private final ReadMeter meter;
    private final LongConsumer nanosPerRead;

    private Reader(ActorContext<Command> context, Shared shared, Queue<ReadWork> work, LongConsumer nanosPerRead) {
        this.context = context;
        this.env = shared.env();
        this.machineState = shared.machineState();
        this.inFlight = shared.inFlight();
        this.identities = shared.identities();
        this.work = work;
        this.nanosPerRead = nanosPerRead;
        this.meter = new ReadMeter(env, shared.raftState());
    }

    /**
     * @param work the queue, which survives restarts; one {@link Next} is sent per item
     * @param nanosPerRead gets the mean of each batch
     */
    static Behavior<Command> create(Shared shared, Queue<ReadWork> work, LongConsumer nanosPerRead) {
        return Behaviors.setup(context -> {
            // The signals for queued work may have been lost with the previous incarnation.
            work.forEach(left -> context.getSelf().tell(Next.INSTANCE));
            Reader reader = new Reader(context, shared, work, nanosPerRead);
            return Behaviors.receive(Command.class)
                    .onMessageEquals(Next.INSTANCE, reader::onNext)
                    .build();
        });
    }

    private Behavior<Command> onNext() {
        ReadWork next = work.poll();
        return next == null ? Behaviors.same() : execute(next);
    }

    private Behavior<Command> execute(ReadWork piece) {
        if (piece instanceof Reads reads) {
            return onReads(reads);
        }
        if (piece instanceof History history) {
            return onHistory(history);
        }
        if (piece instanceof HashKv query) {
            return hash(query, query.id(), machine -> machine.hashKv(query.revision()));
        }
        if (piece instanceof Hash query) {
            return hash(query, query.id(), Machine::hash);
        }
        return piece instanceof HashCompaction compaction
                ? onHashCompaction(compaction)
                : onHashToCompare((HashToCompare) piece);
    }

    private Behavior<Command> onReads(Reads batch) {
        long began = env.clock().monotonicNanos();
        meter.begin();
        for (PendingRead read : batch.reads()) {
            if (!inFlight.pending.begin(read.id())) {
                continue; // timed out in the queue
            }
            Machine machine = machineState.machine();
            if (machine == null || machine.isReleased()) {
                requeue(read);
                continue;
            }
            try {
                Outcome outcome = answer(machine, read);
                inFlight.pending.completeRead(read.id(), outcome, meter.read(read.request(), outcome));
            } catch (RuntimeException e) {
                // The store was replaced during this read; the next machine can serve it.
                LOG.warn("read failed, will retry: {}", e.toString());
                requeue(read);
            }
        }
        meter.end();
        nanosPerRead.accept(
                (env.clock().monotonicNanos() - began) / batch.reads().size());
        return Behaviors.same();
    }

    private Outcome answer(Machine machine, PendingRead read) {
        Request request = read.request();
        if (request == null) {
            return new Outcome.Done(new Response.Done(machine.revision()));
        }
        Identities.Identity identity = identities.of(read.caller(), machine.accounts());
        if (identity.error() != null) {
            return new Outcome.Refused(identity.error());
        }
        ResponseBudget loan = inFlight.pending.budget(read.id(), request);
        ReadPins.Pin pin = Readers.isSmall(read) ? null : inFlight.pin(request, machineState);
        try {
            return machine.read(identity.principal(), request, loan);
        } finally {
            if (pin != null) {
                pin.close();
            }
            loan.giveBack(); // the recipient reserves what it retains, which may fail
        }
    }

    /** Requeues the read for the next tick. The read's timeout bounds the retries. */
    private void requeue(PendingRead read) {
        inFlight.pending.putBack(read.id());
        inFlight.reads.putBack(read);
    }

    private Behavior<Command> hash(ReadWork query, long id, Function<Machine, Outcome> hashing) {
        if (!inFlight.pending.begin(id)) {
            return Behaviors.same();
        }
        Machine machine = machineState.machine();
        try {
            if (machine != null && !machine.isReleased()) {
                long started = env.clock().monotonicNanos();
                Outcome outcome = hashing.apply(machine);
                inFlight.pending.completeRead(id, outcome, meter.hashed(query instanceof HashKv, started));
                return Behaviors.same();
            }
        } catch (RuntimeException e) {
            // The store was replaced while hashing; the next machine can serve the request.
            LOG.warn("hashing failed, will retry: {}", e.toString());
        }
        inFlight.pending.putBack(id);
        ActorRef<Command> self = context.getSelf();
        Runnable requeue = () -> {
            work.add(query); // not sent as a message, which a restart would lose
            self.tell(Next.INSTANCE);
        };
        var unused = context.getSystem().scheduler().scheduleOnce(RETRY_DELAY, requeue, context.getExecutionContext());
        return Behaviors.same();
    }

    private Behavior<Command> onHashCompaction(HashCompaction compaction) {
        try {
            compaction.machine().hashCompaction(compaction.previous(), compaction.revision());
        } catch (RuntimeException e) {
            // Harmless, as after a restart: members are compared at the next compaction.
            LOG.warn("cannot hash the compaction at revision {}: {}", compaction.revision(), e.toString());
        }
        compaction.replyTo().tell(new KeyspaceCommand.CompactionHashed(compaction.machine()));
        return Behaviors.same();
    }

    private Behavior<Command> onHashToCompare(HashToCompare query) {
        Machine machine = machineState.opened();
        Outcome outcome = new Outcome.Refused(EtcdError.STOPPED);
        try {
            if (machine != null) {
                outcome = machine.hashToCompare(query.revision(), query.compactRevision());
            }
        } catch (RuntimeException e) {
            LOG.warn("cannot compute the hash for a corruption check: {}", e.toString());
        }
        query.reply().complete(outcome);
        return Behaviors.same();
    }

    private Behavior<Command> onHistory(History history) {
        history.read().run();
        return Behaviors.same();
    }
}
