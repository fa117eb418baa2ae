package dev.akkad.tools.backup.run;

import dev.akkad.base.input.FileText;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.wire.pb.backuppb.Header;
import dev.akkad.machine.wire.pb.etcdserverpb.SnapshotResponse;
import dev.akkad.store.SnapshotFile;
import dev.akkad.store.level.DamagedException;
import dev.akkad.tools.backup.Catalog;
import dev.akkad.tools.backup.History;
import dev.akkad.tools.backup.Name;
import dev.akkad.tools.backup.Name.Kind;
import dev.akkad.tools.backup.Origin;
import dev.akkad.tools.backup.SnapshotIndex;
import dev.akkad.tools.backup.run.Recorder.Recording;
import dev.akkad.tools.client.Client;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.daemon.ScratchFile;
import dev.akkad.tools.daemon.Source;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.print.Sizes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/** Decides when a snapshot is due, and takes it. */
final class Snapshots {
    private static final long CHANGES_BYTES_MIN = 256 << 20;

    /** A byte of snapshot costs a member more than a byte of changes; a restore reads both. */
    private static final int CHANGES_PER_SNAPSHOT = 2;

    /** The backup is listed again after so many bytes of changes. */
    private static final long LISTING_BYTES = 64 << 20;

    private static final Duration GAP_CHECK_INTERVAL = Duration.ofSeconds(5);

    /** For the check after a download, which needs a leader. */
    private static final int ATTEMPTS = 3;

    private final Run run;

    /** Up to a tenth shorter, so that one of two programs comes first. A cron job always gets the whole tenth. */
    private final Duration interval;

    private long bytesAtListing;
    private boolean hasStored;
    private DownloadPause pause = DownloadPause.NONE;

    Snapshots(Run run) {
        Duration full = run.settings.fullInterval();
        this.run = run;
        int permille = run.settings.once() ? 100 : ThreadLocalRandom.current().nextInt(100);
        this.interval = full.minus(full.dividedBy(1000).multipliedBy(permille));
    }

    interface Recordings {
        /** Waits for one that is of the newest generation. */
        Recording current() throws IOException, RpcException, Failure, InterruptedException;
    }

    void takeIfDue(Recordings recordings) throws IOException, RpcException, Failure, InterruptedException {
        Recording before = recordings.current();
        long bytes = before.backlog().storedBytes();
        if (Math.abs(bytes - bytesAtListing) > LISTING_BYTES
                || reason(run.listing.recent(), before).isPresent()) {
            Recording recording = before;
            while (!pause.end(recording.generation()).isOver()) {
                pause.end(recording.generation()).within(GAP_CHECK_INTERVAL).await();
                recording = recordings.current();
            }
            Optional<String> reason = reason(run.listing.refresh(), recording); // another program may have taken it
            bytesAtListing = bytes;
            if (reason.isPresent()) {
                try {
                    take(recording, recordings, reason.get());
                } catch (RpcException e) {
                    pause = pause.shortened();
                    throw e;
                } catch (DamagedException e) {
                    run.needsSnapshot.set(true); // it may have a name, and would count as the newest
                    throw e;
                }
                run.needsSnapshot.set(false);
                hasStored = true;
                run.listing.refresh();
            }
        }
    }

    /** Only if the newest revision could not be restored otherwise. */
    void takeIfMissing(Recording recording) throws IOException, RpcException, Failure, InterruptedException {
        if (run.needsSnapshot.get()
                || run.listing
                        .recent()
                        .newest(Kind.SNAPSHOT, recording.generation())
                        .isEmpty()) {
            takeIfDue(() -> recording);
        }
    }

    private Optional<String> reason(Catalog catalog, Recording recording)
            throws IOException, RpcException, Failure, InterruptedException {
        Name newest = catalog.newest(Kind.SNAPSHOT, recording.generation()).orElse(null);
        if (newest == null) {
            return Optional.of("the generation has none");
        }
        Header header;
        try {
            header = run.repository.header(newest);
        } catch (DamagedException e) {
            return Optional.of(FileText.of(e));
        }
        run.requireNoDowngrade(header.getRecipients()); // another program may have changed to encryption
        if (run.needsSnapshot.get()) {
            return Optional.of("the backup is damaged");
        }
        // After a wrong clock, another snapshot of the same revision would still not be the newest.
        boolean isAhead = newest.time().isAfter(run.clocks.now())
                && newest.revision() >= recording.backlog().stored();
        boolean isOld = !isAhead && run.clocks.hasPassed(interval, newest.time());
        if (isOld && !isIdleSince(newest, recording)) {
            return Optional.of("--full-interval has passed");
        }
        long changes = catalog.bytes(catalog.changesAfter(newest, Long.MAX_VALUE));
        if (changes > Math.max(CHANGES_BYTES_MIN, CHANGES_PER_SNAPSHOT * catalog.bytes(List.of(newest)))) {
            return Optional.of("the changes have outgrown the last one");
        }
        // Two programs with other recipients would otherwise answer each other's snapshots.
        if (!hasStored && header.getRecipients() != run.repository.recipients().id()) {
            return Optional.of(
                    header.getRecipients() == 0
                            ? "the last one is not encrypted, and earlier objects stay readable until they expire"
                            : "the recipients have changed");
        }
        boolean isSame = header.getAuth().equals(recording.source().auth());
        if (isOld && isSame) {
            run.metrics.snapshotIsCurrent();
        }
        return isSame ? Optional.empty() : Optional.of("users or roles have changed");
    }

    /** Retention counts time by the snapshots, so an idle cluster still gets one now and then. */
    private boolean isIdleSince(Name snapshot, Recording recording) throws RpcException, InterruptedException {
        return !run.clocks.hasPassed(run.tenure.retention().snapshotIntervalMax(), snapshot.time())
                && recording.source().position().revision() == snapshot.revision();
    }

    /** Through a temporary file: the stream has no revision, and slow storage must not hold up a member. */
    private void take(Recording recording, Recordings recordings, String reason)
            throws IOException, RpcException, Failure, InterruptedException {
        run.workspace.log("taking a snapshot: " + reason);

        try (ScratchFile file = new ScratchFile(run.workspace.directory())) {
            Header.Builder header = recording.anchor().origin().snapshotHeader();
            Source.Position position = download(recording, file, header);
            requireSameCluster(recording, recordings);
            SnapshotFile.verifyHash(file.channel(), run.workspace.hashProgress());
            try (History history = History.of(SnapshotFile.open(file.channel()), run.workspace)) {
                if (history.revision() < position.revision()) { // a proxy may have asked another member
                    throw new IOException(
                            "it is stale: revision " + history.revision() + " instead of " + position.revision());
                }
                if (isEncrypted() && history.covers(header.getHash()) && !history.matches(header.getHash())) {
                    throw new IOException("it differs from the cluster's hash at revision "
                            + header.getHash().getHashRevision());
                }
                store(recording, header.setRevision(history.revision()), file, history);
            }
        }
    }

    /** Then a snapshot is verified as it is stored, because this program cannot read it later. */
    private boolean isEncrypted() {
        return !run.repository.recipients().isEmpty();
    }

    /**
     * On a connection of its own, because the watch leaves a member that has lost its leader. Returns the cluster's
     * position just before.
     */
    private Source.Position download(Recording recording, ScratchFile file, Header.Builder header)
            throws IOException, RpcException, InterruptedException {
        long began = System.nanoTime();
        run.isDownloading.set(true);
        try (Client client = recording.source().newClient()) {
            Source source = new Source(client, run.settings.callTimeout());
            header.setAuth(source.auth()).setHash(source.hash(0));
            Source.Position position = source.position();
            Anchor anchor = recording.anchor();
            anchor.requireOrigin(new Origin(
                    position.clusterId(), anchor.origin().hasHistory() ? source.lineage() : Lineage.UNKNOWN));
            anchor.require(source);
            source.snapshot(piece -> receive(piece, file, header));
            return position;
        } finally {
            run.isDownloading.set(false);
            pause = DownloadPause.after(recording.generation(), Duration.ofNanos(System.nanoTime() - began));
        }
    }

    /** Asks on the watch's current connection, which may have changed during the download. */
    private static void requireSameCluster(Recording began, Recordings recordings)
            throws IOException, RpcException, Failure, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            Recording recording = began.backlog().end() == Backlog.End.STOPPED ? recordings.current() : began;
            if (recording.generation() != began.generation()) {
                throw new IOException("generation " + began.generation() + " ended during the download");
            }
            try {
                recording.anchor().require(recording.source());
                return;
            } catch (RpcException e) {
                if (!e.isTransient() || attempt == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private void receive(SnapshotResponse piece, ScratchFile file, Header.Builder header) {
        if (header.getTime() == 0) {
            header.setTime(run.clocks.now().toEpochMilli());
        }
        try {
            piece.getBlob().writeTo(file.out());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        long received = header.getContentBytes() + piece.getBlob().size();
        header.setContentBytes(received);
        run.workspace.progress("receiving the snapshot", received, received + piece.getRemainingBytes());
    }

    /** The changes go first: a later program compares only them with the cluster, so no snapshot may be ahead. */
    private void store(Recording recording, Header.Builder header, ScratchFile file, History history)
            throws IOException, InterruptedException {
        header.setFollowsGap(!recording.backlog().awaitStored(header.getRevision()));
        if (header.getFollowsGap() && recording.backlog().end() != Backlog.End.GAP) {
            throw new IOException("the watch ended before revision " + header.getRevision());
        }
        // It must sort after one of the same revision that a clock has stamped ahead.
        run.listing
                .recent()
                .newest(Kind.SNAPSHOT, recording.generation())
                .filter(newest -> newest.revision() == header.getRevision())
                .ifPresent(newest ->
                        header.setTime(Math.max(header.getTime(), newest.time().toEpochMilli() + 1)));
        Name name = Name.snapshot(recording.generation(), header.getRevision(), Instant.ofEpochMilli(header.getTime()));
        long bytes = header.getContentBytes();
        boolean isOwn = run.repository.create(
                name,
                header.build(),
                out -> file.in().transferTo(run.workspace.metered("storing the snapshot", bytes, out)));
        run.workspace.log("stored a snapshot of revision " + name.revision() + ", " + Sizes.text(bytes) + ": " + name);
        if (isOwn) {
            new SnapshotIndex(run.repository, name, run.workspace)
                    .create(history, recording.anchor().origin());
        }
        if (isOwn && isEncrypted()) {
            run.repository.mark(name.marker(Kind.VERIFIED, run.clocks.now()));
            run.workspace.log("verified the snapshot of revision " + name.revision() + " as it was stored");
        }
    }
}
