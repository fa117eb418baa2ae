package dev.akkad.tools.backup;

import dev.akkad.tools.backup.storage.Storage;
import dev.akkad.tools.backup.storage.Targets;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Values;
import dev.akkad.tools.session.BackupFlags;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Watches whether a backup's {@link Heartbeat} advances. It does only while the cluster answers linearizable reads. */
public final class Pulse {
    private static final int POLLS = 6;

    /** Half of it is enough for the first heartbeat of a generation. */
    private static final Duration FIRST_BEAT = Duration.ofSeconds(30);

    private record Beat(Instant time, Duration running) {}

    private Pulse() {}

    /** For a member's {@code --backup-file}. The server calls it by name. */
    public static boolean advances(Path file) throws Failure, IOException, InterruptedException {
        try (Storage storage = Targets.open(file.toString(), new Values(BackupFlags.STORAGE), line -> {})) {
            return advances(storage);
        }
    }

    /**
     * Blocks until the next beat is overdue, which is at once if the last one is old. One beat may still tell of the
     * cluster's last moments, so it takes two unless that one is newer than this call.
     */
    public static boolean advances(Storage storage) throws IOException, InterruptedException {
        Instant start = Instant.now();
        Optional<Beat> next = newest(storage);
        if (next.isPresent()) {
            next = after(next.get(), storage);
        }
        return next.isPresent()
                && (next.get().time().isAfter(start)
                        || after(next.get(), storage).isPresent());
    }

    private static Optional<Beat> after(Beat last, Storage storage) throws IOException, InterruptedException {
        Duration patience = last.running().dividedBy(2); // a process counts as running for three beats
        Duration untilExpiry = Duration.between(Instant.now(), last.time().plus(last.running()));
        Deadline overdue = Deadline.after(Collections.min(List.of(patience, untilExpiry)));
        Optional<Beat> next = Optional.empty();
        while (next.isEmpty() && !overdue.isOver()) {
            overdue.within(patience.dividedBy(POLLS)).await();
            next = newest(storage).filter(beat -> beat.time().isAfter(last.time()));
        }
        return next;
    }

    /** A process that has just started stores a snapshot before its first heartbeat. */
    private static Optional<Beat> newest(Storage storage) throws IOException {
        Set<String> names = storage.list().keySet();
        List<Heartbeat> heartbeats =
                names.stream().flatMap(name -> Heartbeat.parse(name).stream()).toList();
        Stream<Beat> snapshots = names.stream()
                .flatMap(name -> Name.parse(name).stream())
                .filter(name -> name.kind() == Name.Kind.SNAPSHOT)
                .filter(snapshot -> heartbeats.stream().allMatch(beat -> beat.generation() < snapshot.generation()))
                .map(snapshot -> new Beat(snapshot.time(), FIRST_BEAT));
        return Stream.concat(snapshots, heartbeats.stream().map(beat -> new Beat(beat.time(), beat.running())))
                .filter(beat -> !beat.running().isZero())
                .max(Comparator.comparing(Beat::time));
    }
}
