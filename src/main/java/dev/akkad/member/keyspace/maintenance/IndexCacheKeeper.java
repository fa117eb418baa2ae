package dev.akkad.member.keyspace.maintenance;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.PreRestart;
import akka.actor.typed.javadsl.Behaviors;
import dev.akkad.machine.Machine;
import dev.akkad.machine.mvcc.IndexCache;
import dev.akkad.machine.mvcc.IndexCacheException;
import dev.akkad.machine.mvcc.IndexCacheWriter;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.environment.MemberPorts;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rewrites the {@link IndexCache} after compactions, and deletes it when the disk fills. While clients write, it works
 * a quarter of the time. A failure deletes the cache. If there was none, the next attempt waits for a compaction.
 */
public final class IndexCacheKeeper {
    private static final Logger LOG = LoggerFactory.getLogger(IndexCacheKeeper.class);

    static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

    /** How long the cache may name keys that a compaction has removed, unless a defragmentation comes first. */
    static final Duration OUTDATED_MAX = Duration.ofHours(1);

    /** On a tight disk, every attempt writes most of the file before it fails. */
    static final Duration RETRY_DELAY = Duration.ofMinutes(10);

    private static final long STEP_BYTES = 8 << 20;
    private static final int PAUSE_PER_STEP = 3;
    private static final long NEVER = Long.MAX_VALUE;

    /** The timer. */
    public enum Step {
        INSTANCE
    }

    /** The cache is examined again when any of these changes. */
    private record Situation(IndexCache cache, long compacted, boolean hasSpace, long defragmentations) {}

    private final Supplier<@Nullable Machine> machines;
    private final BooleanSupplier hasAmpleSpace;
    private final LongSupplier defragmentations;
    private final LongSupplier millis;

    private @Nullable Situation examined;
    private @Nullable IndexCacheWriter writer;
    private long dueMillis = NEVER;
    private long retryMillis = Long.MIN_VALUE;
    private long beganMillis;

    IndexCacheKeeper(
            Supplier<@Nullable Machine> machines,
            BooleanSupplier hasAmpleSpace,
            LongSupplier defragmentations,
            LongSupplier millis) {
        this.machines = machines;
        this.hasAmpleSpace = hasAmpleSpace;
        this.defragmentations = defragmentations;
        this.millis = millis;
    }

    public static Behavior<Step> create(MemberEnvironment env, MachineState machineState, MemberPorts.Upkeep disk) {
        return Behaviors.withTimers(timers -> {
            timers.startSingleTimer(Step.INSTANCE, CHECK_INTERVAL);
            var keeper = new IndexCacheKeeper(
                    machineState::machine,
                    disk::hasAmpleSpace,
                    env.meters().store().defragmentations::count,
                    env.clock()::monotonicMillis);
            return Behaviors.receive(Step.class)
                    .onAnyMessage(step -> {
                        timers.startSingleTimer(Step.INSTANCE, keeper.step());
                        return Behaviors.same();
                    })
                    .onSignal(PreRestart.class, signal -> keeper.onStop())
                    .onSignal(PostStop.class, signal -> keeper.onStop())
                    .build();
        });
    }

    /** Returns the pause before the next step. */
    Duration step() {
        Machine machine = machines.get();
        if (machine == null) {
            return CHECK_INTERVAL;
        }
        long began = millis.getAsLong();
        long applied = machine.appliedIndex();
        try {
            advance(new Situation(
                    machine.indexCache(),
                    machine.finishedCompactRevision(),
                    hasAmpleSpace.getAsBoolean(),
                    defragmentations.getAsLong()));
        } catch (IndexCacheException | UncheckedIOException e) {
            LOG.info("cannot update the index cache, so the next start may be slower: {}", e.getMessage());
            closeWriter();
            // Deleting the old cache may free the space that the new one lacked.
            dueMillis = machine.indexCache().revision() > 0 ? began : NEVER;
            cleanUp(machine.indexCache()::delete);
            retryMillis = began + RETRY_DELAY.toMillis();
        }
        if (writer == null) {
            return CHECK_INTERVAL;
        }
        long pause = machine.appliedIndex() == applied ? 0 : PAUSE_PER_STEP * (millis.getAsLong() - began);
        return Duration.ofMillis(Math.min(pause, CHECK_INTERVAL.toMillis()));
    }

    private void advance(Situation now) {
        if (examined == null || examined.cache() != now.cache()) {
            closeWriter();
            retryMillis = Long.MIN_VALUE;
            reportStart(now.cache());
        } else if (!now.hasSpace()) {
            closeWriter();
        }
        if (writer == null && !now.equals(examined)) {
            examine(now);
        }
        if (writer == null && millis.getAsLong() >= Math.max(dueMillis, retryMillis)) {
            dueMillis = NEVER;
            beganMillis = millis.getAsLong();
            writer = now.cache().rewrite(now.compacted());
        }
        if (writer != null && !writer.step(STEP_BYTES)) {
            closeWriter();
            LOG.atInfo()
                    .addKeyValue("revision", now.cache().revision())
                    .addKeyValue("took", Duration.ofMillis(millis.getAsLong() - beganMillis))
                    .log("wrote the index cache");
        }
    }

    private static void reportStart(IndexCache cache) {
        if (cache.revision() > 0) {
            LOG.atInfo().addKeyValue("revision", cache.revision()).log("using the index cache");
        } else {
            cache.refusal().ifPresent(reason -> LOG.info("rebuilt the index without its cache: {}", reason));
        }
    }

    private void examine(Situation now) {
        boolean isDefragmented = examined != null && examined.defragmentations() != now.defragmentations();
        long delay = isDefragmented ? 0 : OUTDATED_MAX.toMillis();
        examined = now;
        IndexCache.Need need = now.hasSpace() ? now.cache().needAt(now.compacted()) : IndexCache.Need.DELETE;
        dueMillis = switch (need) {
            case NOTHING, DELETE -> NEVER;
            case REWRITE_LATER -> Math.min(dueMillis, millis.getAsLong() + delay);
            case REWRITE -> millis.getAsLong();
        };
        if (need == IndexCache.Need.DELETE) {
            now.cache().delete();
        }
    }

    private Behavior<Step> onStop() {
        closeWriter();
        return Behaviors.same();
    }

    private void closeWriter() {
        if (writer != null) {
            cleanUp(writer::close);
            writer = null;
        }
    }

    /** It fails when a snapshot has replaced the store, whose files are deleted anyway. */
    private static void cleanUp(Runnable deletion) {
        try {
            deletion.run();
        } catch (IndexCacheException e) {
            LOG.info("cannot delete the index cache: {}", e.getMessage());
        }
    }
}
