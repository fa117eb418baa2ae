package dev.akkad.tools.backup.run;

import dev.akkad.base.input.FileText;
import dev.akkad.tools.backup.Heartbeat;
import dev.akkad.tools.backup.storage.Storage;
import dev.akkad.tools.client.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/** Writes this process's {@link Heartbeat}, without which an idle owner would look like a stopped one. Thread-safe. */
final class Heartbeats {
    private static final int UPLOADS_PER_BEAT = 4;
    private static final int MISSED_BEATS = 3;
    private static final long INTERVAL_SECONDS_MIN = 4;
    private static final long INTERVAL_SECONDS_MAX = 60;

    /** Runs that are closer together are an operator's, not a schedule's. */
    private static final Duration CADENCE_MIN = Duration.ofMinutes(2);

    private final Run run;
    private final long process = ThreadLocalRandom.current().nextLong(1L << 40);
    private Optional<Heartbeat> last = Optional.empty();
    private Deadline next = Deadline.after(Duration.ZERO);
    private boolean hasEnded;
    private Duration cadence = Duration.ZERO;

    Heartbeats(Run run) {
        this.run = run;
    }

    long process() {
        return process;
    }

    /** Learns from its previous run how often a job runs. */
    synchronized void follow(List<Heartbeat> earlier) {
        if (run.settings.once() && last.isEmpty() && !earlier.isEmpty()) {
            Duration since = Duration.between(earlier.get(earlier.size() - 1).time(), run.clocks.now());
            cadence = since.compareTo(CADENCE_MIN) < 0
                    ? Duration.ZERO
                    : Collections.min(List.of(since.plus(since.dividedBy(2)), run.settings.staleAfter()));
        }
    }

    private Duration interval() {
        long seconds =
                run.settings.changesInterval().multipliedBy(UPLOADS_PER_BEAT).toSeconds();
        return Duration.ofSeconds(Math.max(INTERVAL_SECONDS_MIN, Math.min(seconds, INTERVAL_SECONDS_MAX)));
    }

    synchronized void beatIfDue(Recorder.Recording recording) throws IOException {
        if (next.isOver() && !hasEnded) {
            write(recording, interval().multipliedBy(MISSED_BEATS), run.settings.staleAfter());
        }
    }

    /** A job will run again, whereas a service that was stopped is at most being restarted. */
    synchronized void end(Recorder.Recording recording) {
        hasEnded = true;
        try {
            write(
                    recording,
                    Duration.ZERO,
                    run.settings.once() ? run.settings.staleAfter() : interval().multipliedBy(MISSED_BEATS));
        } catch (IOException | UncheckedIOException e) {
            run.workspace.log("warning: cannot record where the backup ends: " + FileText.of(e));
        }
    }

    private void write(Recorder.Recording recording, Duration running, Duration expected) throws IOException {
        Map.Entry<Long, Instant> seen = recording.backlog().lastSeen().orElse(null);
        if (seen == null) {
            return;
        }
        long stored = recording.backlog().stored();
        Heartbeat beat = new Heartbeat(
                run.clocks.later(seen.getValue()),
                process,
                recording.generation(),
                stored,
                seen.getKey() <= stored,
                running,
                Collections.max(List.of(running, cadence)),
                Collections.max(List.of(running, expected)));
        Storage storage = run.repository.storage();
        storage.create(beat.toString(), out -> {});
        Optional<Heartbeat> replaced = last.filter(
                old -> old.generation() == beat.generation() && !old.toString().equals(beat.toString()));
        last = Optional.of(beat);
        next = Deadline.after(interval());
        if (replaced.isPresent() && run.settings.deletes()) {
            storage.delete(replaced.get().toString());
        }
    }
}
