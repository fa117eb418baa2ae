package dev.akkad.member.consensus.journal;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Props;
import akka.actor.typed.TypedActorContext;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.RecoveryCompleted;
import akka.persistence.typed.RecoveryFailed;
import akka.persistence.typed.SnapshotSelectionCriteria;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.Effect;
import akka.persistence.typed.javadsl.EffectBuilder;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.persistence.typed.javadsl.Recovery;
import akka.persistence.typed.javadsl.SignalHandler;
import dev.akkad.member.consensus.journal.JournalCommand.Persist;
import dev.akkad.member.consensus.journal.JournalReply.Damaged;
import dev.akkad.member.consensus.journal.JournalReply.Persisted;
import dev.akkad.member.consensus.journal.JournalReply.Recovered;
import dev.akkad.member.runtime.supervision.Failures;
import dev.akkad.raft.RaftLog;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * The actor that persists a member's Raft events. After replay it hands the log to its owner and keeps no state.
 *
 * <p>The owner sends one {@link Persist} at a time and meanwhile collects the events for the next (group commit). A
 * failed write stops this actor, because its outcome is unknown; the owner must not continue with its in-memory state.
 * If the journal cannot be read, this actor replies {@link Damaged} and stops.
 */
public final class RaftJournal extends EventSourcedBehavior<JournalCommand, JournalRecord, RaftJournal.Recovering> {
    static final String PLUGIN = "akkad.journal";

    /** Holds the log during replay; empty afterwards, when the owner has it. */
    static final class Recovering {
        private @Nullable RaftLog log = new RaftLog();

        Recovering fold(JournalRecord record) {
            if (log != null) {
                record.events().forEach(log::apply);
            }
            return this;
        }

        RaftLog handOver() {
            RaftLog complete = log;
            if (complete == null) {
                throw new AssertionError("a journal recovers once");
            }
            complete.checkComplete();
            log = null;
            return complete;
        }
    }

    private final ActorRef<JournalReply> owner;

    private RaftJournal(String journalId, ActorRef<JournalReply> owner) {
        super(PersistenceId.ofUniqueId(journalId));
        this.owner = owner;
    }

    /**
     * @param journalId under which the log is registered with {@link JournalLogs}
     * @param owner receives {@link Recovered} or {@link Damaged}; should also watch this actor
     */
    public static Behavior<JournalCommand> create(String journalId, ActorRef<JournalReply> owner) {
        return new RaftJournal(journalId, owner);
    }

    /** Runs the actor on the journal's own thread, which may block. */
    public static Props props() {
        return DispatcherSelector.fromConfig(PLUGIN + ".dispatcher");
    }

    /** Disables event publishing, which would pass each event to the event stream on another thread, unused. */
    @Override
    @SuppressWarnings("unchecked") // a Behavior by Scala's types, which Java does not see
    public Behavior<JournalCommand> apply(TypedActorContext<JournalCommand> context) {
        return (Behavior<JournalCommand>) createEventSourcedBehavior().withEventPublishing(false);
    }

    @Override
    public String journalPluginId() {
        return PLUGIN;
    }

    @Override
    public String snapshotPluginId() {
        return "akka.persistence.no-snapshot-store";
    }

    @Override
    public Recovery recovery() {
        return Recovery.withSnapshotSelectionCriteria(SnapshotSelectionCriteria.none());
    }

    @Override
    public Recovering emptyState() {
        return new Recovering();
    }

    @Override
    public CommandHandler<JournalCommand, JournalRecord, Recovering> commandHandler() {
        return newCommandHandlerBuilder()
                .forAnyState()
                .onCommand(Persist.class, this::onPersist)
                .build();
    }

    /** Whether this actor stopped because a write failed with an unknown outcome, rather than because of a bug. */
    public static boolean isWriteFailure(Throwable cause) {
        return cause.getClass().getSimpleName().equals("JournalFailureException") && !Failures.isError(cause);
    }

    private EffectBuilder<JournalRecord, Recovering> onPersist(Persist persist) {
        return Effect()
                .persist(new JournalRecord(persist.events()))
                .thenRun(() -> persist.replyTo().tell(new Persisted(persist.sequence())));
    }

    @Override
    public EventHandler<Recovering, JournalRecord> eventHandler() {
        return newEventHandlerBuilder().forAnyState().onAnyEvent(Recovering::fold);
    }

    @Override
    public SignalHandler<Recovering> signalHandler() {
        return newSignalHandlerBuilder()
                .onSignal(RecoveryCompleted.instance(), this::onRecovered)
                .onSignal(RecoveryFailed.class, (state, failed) -> onFailed(failed.getFailure()))
                .build();
    }

    // An incomplete log throws here. Akka turns that into RecoveryFailed, so onFailed reports every failure.
    private void onRecovered(Recovering state) {
        owner.tell(new Recovered(state.handOver()));
    }

    private void onFailed(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ExecutionException && cause.getCause() instanceof Error) {
                return; // an Error in the plugin, wrapped by its future, does not mean a damaged journal
            }
        }
        String reason = failure.getMessage();
        owner.tell(new Damaged(reason == null ? failure.toString() : reason));
    }
}
