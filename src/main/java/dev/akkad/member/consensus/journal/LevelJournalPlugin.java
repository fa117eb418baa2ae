package dev.akkad.member.consensus.journal;

import akka.actor.ActorSystem;
import akka.actor.ExtendedActorSystem;
import akka.dispatch.Futures;
import akka.pattern.Patterns;
import akka.persistence.AtomicWrite;
import akka.persistence.PersistentRepr;
import akka.persistence.journal.japi.AsyncWriteJournal;
import dev.akkad.base.Bytes;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.store.journal.JournalDamagedException;
import dev.akkad.store.journal.JournalLog;
import dev.akkad.store.level.NoSpaceException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.concurrent.duration.FiniteDuration;
import scala.jdk.javaapi.CollectionConverters;

/**
 * An Akka Persistence journal plugin on top of a {@link JournalLog}. It blocks deliberately: it has its own thread, and
 * completing a synced write on that thread saves one thread hand-off.
 *
 * <p>Nothing is deleted through Akka: the log drops a prefix when a record carries the base that replaces it.
 */
public final class LevelJournalPlugin extends AsyncWriteJournal {
    private static final Logger LOG = LoggerFactory.getLogger(LevelJournalPlugin.class);
    private static final FiniteDuration SPACE_RETRY = FiniteDuration.apply(1, TimeUnit.SECONDS);

    // Cached because a retry runs outside message processing (on the same thread) and must not use the context.
    private final ActorSystem system = context().system();
    private final ExecutionContext dispatcher = context().dispatcher();

    // Shared by the plugin and the replay, which Akka runs in a future on the same single thread.
    private final JournalRecordSerializer serializer =
            new JournalRecordSerializer((ExtendedActorSystem) context().system());
    private final JournalLogs logs = JournalLogs.of(context().system());
    private long incarnations;

    @Override
    public Future<Iterable<Optional<Exception>>> doAsyncWriteMessages(Iterable<AtomicWrite> writes) {
        try {
            Batch batch = new Batch();
            for (AtomicWrite write : writes) {
                for (PersistentRepr event : CollectionConverters.asJava(write.payload())) {
                    batch.add(event);
                }
            }
            return write(batch);
        } catch (RuntimeException | Error e) { // some Errors would make Akka exit before the reason is logged
            return Futures.failed(e);
        }
    }

    /**
     * When the disk is full nothing of the batch is written, and it is retried until there is space; the member behaves
     * as if its disk were very slow. The retry is abandoned if the journal actor has restarted meanwhile, because the
     * new incarnation replayed the journal without this batch and reuses its sequence numbers.
     */
    private Future<Iterable<Optional<Exception>>> write(Batch batch) {
        if (batch.incarnation != incarnations) {
            return Futures.failed(
                    new IOException("write abandoned: the journal restarted while waiting for disk space"));
        }
        try {
            batch.write();
            // An empty result means that nothing was rejected, and needs no allocation.
            return Futures.successful(List.of());
        } catch (NoSpaceException e) {
            LOG.warn("journal waits for space: {}", e.getMessage());
            return Patterns.after(SPACE_RETRY, system.scheduler(), dispatcher, () -> write(batch));
        } catch (IOException | RuntimeException | Error e) {
            return Futures.failed(e);
        }
    }

    @Override
    public Future<Void> doAsyncDeleteMessagesTo(String journalId, long toSequence) {
        return Futures.failed(new UnsupportedOperationException("the journal drops its own prefix on compaction"));
    }

    @Override
    public Future<Long> doAsyncReadHighestSequenceNr(String journalId, long fromSequence) {
        incarnations++;
        try {
            return Futures.successful(logs.registered(journalId).log().lastSequence());
        } catch (RuntimeException e) {
            return Futures.failed(e);
        }
    }

    @Override
    public Future<Void> doAsyncReplayMessages(
            String journalId, long fromSequence, long toSequence, long max, Consumer<PersistentRepr> replay) {
        try {
            JournalLog log = logs.registered(journalId).log();
            long from = Math.max(fromSequence, log.firstSequence());
            long to = max < toSequence - from + 1 ? from + max - 1 : toSequence;
            long[] untilWarning = {HeapPlan.ofThisProcess().replayWarningBytes()};
            log.replay(from, to, record -> {
                if (untilWarning[0] >= 0 && (untilWarning[0] -= record.payload().length()) < 0) {
                    LOG.warn("the journal fills half of the heap; if this start fails, use the -Xmx that wrote it");
                }
                replay.accept(decode(journalId, record));
            });
            return Futures.successful(null);
        } catch (UncheckedIOException e) {
            return Futures.failed(e.getCause());
        } catch (IOException | RuntimeException | Error e) {
            return Futures.failed(e);
        }
    }

    private PersistentRepr decode(String journalId, JournalLog.Record record) {
        Object payload;
        try {
            payload = serializer.fromBinary(record.payload().unsafeArray(), JournalRecordSerializer.MANIFEST);
        } catch (IOException e) {
            throw new UncheckedIOException(new JournalDamagedException(
                    "journal record " + record.sequence() + " is not readable: " + e.getMessage(), e));
        }
        return PersistentRepr.apply(payload, record.sequence(), journalId, "", false, null, "");
    }

    /** The records of one call, written atomically with one sync. */
    private final class Batch {
        private final long incarnation = incarnations;
        private final List<JournalLog.Record> records = new ArrayList<>();
        private String journalId = "";
        private long compactedTo;
        private long payloadBytes;
        private long startedNanos;
        private long encodingNanos;

        void add(PersistentRepr event) {
            if (records.isEmpty()) {
                startedNanos =
                        logs.registered(event.persistenceId()).nanoClock().getAsLong();
            }
            if (!records.isEmpty() && !journalId.equals(event.persistenceId())) {
                throw new UnsupportedOperationException(
                        "one write for two journals: " + journalId + " and " + event.persistenceId());
            }
            journalId = event.persistenceId();
            JournalRecord record = (JournalRecord) event.payload();
            Bytes payload = Bytes.wrap(serializer.toBinary(record));
            records.add(new JournalLog.Record(event.sequenceNr(), record.raftIndex(), payload));
            compactedTo = Math.max(compactedTo, record.compactedTo());
            payloadBytes += payload.length();
        }

        void write() throws IOException {
            JournalLogs.Registered registered = logs.registered(journalId);
            long started = registered.nanoClock().getAsLong();
            if (encodingNanos == 0) {
                encodingNanos = started - startedNanos; // excludes the time that a retry waited for space
            }
            registered.log().append(records, compactedTo);
            registered.listener().encoded(encodingNanos);
            registered.listener().written(payloadBytes, registered.nanoClock().getAsLong() - started);
        }
    }
}
