package dev.akkad.member.keyspace;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import dev.akkad.member.runtime.protocol.KeyspaceCommand;
import dev.akkad.member.runtime.supervision.ExitReason;
import dev.akkad.store.level.NoSpaceException;
import java.io.IOException;
import java.time.Duration;

/**
 * Writes the machine's batches to the store asynchronously and in order, each with one synced write. Runs on a blocking
 * dispatcher. Log compaction waits for it; applying does only when too much is unwritten.
 */
final class StoreWriter {
    private static final Duration SPACE_RETRY = Duration.ofSeconds(1);
    private static final Duration JOURNAL_RETRY = Duration.ofMillis(20);

    /** Signals that batches are queued. */
    enum Write {
        NOW
    }

    private final ActorContext<Write> context;
    private final TimerScheduler<Write> timers;
    private final WriteBehind batches;
    private final ActorRef<KeyspaceCommand> keyspace;
    private final ActorRef<GuardianCommand> guardian;

    private StoreWriter(
            ActorContext<Write> context,
            TimerScheduler<Write> timers,
            WriteBehind batches,
            ActorRef<KeyspaceCommand> keyspace,
            ActorRef<GuardianCommand> guardian) {
        this.context = context;
        this.timers = timers;
        this.batches = batches;
        this.keyspace = keyspace;
        this.guardian = guardian;
    }

    static Behavior<Write> create(
            WriteBehind batches, ActorRef<KeyspaceCommand> keyspace, ActorRef<GuardianCommand> guardian) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            context.getSelf().tell(Write.NOW); // batches left by a previous incarnation
            StoreWriter writer = new StoreWriter(context, timers, batches, keyspace, guardian);
            return Behaviors.receiveMessage(writer::onWrite);
        }));
    }

    private Behavior<Write> onWrite(Write write) {
        try {
            batches.writeAll(index -> keyspace.tell(new KeyspaceCommand.StoreAdvanced(index)))
                    .ifPresentOrElse(
                            index -> keyspace.tell(new KeyspaceCommand.StoreWritten(index)),
                            () -> timers.startSingleTimer(Write.NOW, JOURNAL_RETRY));
        } catch (NoSpaceException e) {
            // The batch stays queued. KeyspaceActor gets no StoreWritten, so it stops applying once too much is
            // pending.
            context.getLog().warn("store waits for space: {}", e.getMessage());
            timers.startSingleTimer(Write.NOW, SPACE_RETRY);
        } catch (IOException e) {
            guardian.tell(new GuardianCommand.Fatal(ExitReason.DISK, "cannot write the store: " + e.getMessage(), e));
        }
        return Behaviors.same();
    }
}
