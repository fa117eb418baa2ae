package dev.akkad.ctl.backup.run;

import dev.akkad.ctl.backup.Catalog;
import dev.akkad.ctl.backup.History;
import dev.akkad.ctl.backup.Name;
import dev.akkad.ctl.backup.Name.Kind;
import dev.akkad.ctl.backup.Repository;
import dev.akkad.ctl.backup.SnapshotIndex;
import dev.akkad.ctl.backup.run.Recorder.Recording;
import dev.akkad.ctl.client.Deadline;
import dev.akkad.ctl.client.RpcException;
import dev.akkad.ctl.daemon.ScratchFile;
import dev.akkad.ctl.daemon.Source;
import dev.akkad.ctl.daemon.Workspace;
import dev.akkad.ctl.print.Sizes;
import dev.akkad.input.FileText;
import dev.akkad.store.SnapshotFile;
import dev.akkad.store.level.DamagedException;
import dev.akkad.wire.pb.backuppb.Header;
import dev.akkad.wire.pb.etcdserverpb.SnapshotResponse;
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

    /** However often users change or uploads fail, snapshots must not keep a member busy. */
    private static final int PAUSE_PER_DOWNLOAD = 4;

    private static final Duration PAUSE_MAX = Duration.ofMinutes(10);

    private final Repository repository;
    private final Listing listing;
    private final Workspace workspace;

    /** Up to a tenth shorter, so that one of two programs comes first. A cron job always gets the whole tenth. */
    private final Duration interval;

    private volatile boolean isRequested;
    private long bytesAtListing;
    private Deadline pause = Deadline.after(Duration.ZERO);

    Snapshots(Run run) {
        Duration full = run.settings().fullInterval();
        this.repository = run.repository();
        this.listing = run.listing();
        this.workspace = run.workspace();
        int permille = run.settings().once() ? 100 : ThreadLocalRandom.current().nextInt(100);
        this.interval = full.minus(full.dividedBy(1000).multipliedBy(permille));
    }

    /** After damage; from any thread. */
    void request() {
        isRequested = true;
    }

    void takeIfDue(Recording recording) throws IOException, RpcException, InterruptedException {
        long bytes = recording.backlog().storedBytes();
        if (Math.abs(bytes - bytesAtListing) > LISTING_BYTES
                || reason(listing.recent(), recording).isPresent()) {
            pause.await();
            Optional<String> reason = reason(listing.refresh(), recording); // another program may have taken it
            bytesAtListing = bytes;
            if (reason.isPresent()) {
                take(recording, reason.get());
                isRequested = false;
                listing.refresh();
            }
        }
    }

    /** Only if the newest revision could not be restored otherwise. */
    void takeIfMissing(Recording recording) throws IOException, RpcException, InterruptedException {
        if (isRequested
                || listing.recent()
                        .newest(Kind.SNAPSHOT, recording.generation())
                        .isEmpty()) {
            takeIfDue(recording);
        }
    }

    private Optional<String> reason(Catalog catalog, Recording recording)
            throws IOException, RpcException, InterruptedException {
        Name newest = catalog.newest(Kind.SNAPSHOT, recording.generation()).orElse(null);
        if (newest == null) {
            return Optional.of("the generation has none");
        }
        if (isRequested) {
            return Optional.of("the backup is damaged");
        }
        // After a wrong clock, another snapshot of the same revision would still not be the newest.
        boolean isAhead = newest.time().isAfter(Instant.now())
                && newest.revision() >= recording.backlog().stored();
        if (!isAhead && Listing.hasPassed(interval, newest.time())) {
            return Optional.of("--full-interval has passed");
        }
        long changes = catalog.bytes(catalog.changesAfter(newest, Long.MAX_VALUE));
        if (changes > Math.max(CHANGES_BYTES_MIN, CHANGES_PER_SNAPSHOT * catalog.bytes(List.of(newest)))) {
            return Optional.of("the changes have outgrown the last one");
        }
        try {
            boolean isSame = repository
                    .header(newest)
                    .getAuth()
                    .equals(recording.source().auth());
            return isSame ? Optional.empty() : Optional.of("users or roles have changed");
        } catch (DamagedException e) {
            return Optional.of(FileText.of(e));
        }
    }

    /** Through a temporary file: the stream has no revision, and slow storage must not hold up a member. */
    private void take(Recording recording, String reason) throws IOException, RpcException, InterruptedException {
        workspace.log("taking a snapshot: " + reason);

        try (ScratchFile file = new ScratchFile(workspace.directory())) {
            Header.Builder header = Header.newBuilder().setClusterId(recording.clusterId());
            Source.Position position = download(recording.source(), file, header);
            SnapshotFile.verifyHash(file.channel(), workspace.hashProgress());
            try (History history = History.of(SnapshotFile.open(file.channel()), workspace)) {
                if (history.revision() < position.revision()) { // a proxy may have asked another member
                    throw new IOException(
                            "it is stale: revision " + history.revision() + " instead of " + position.revision());
                }
                store(recording, header.setRevision(history.revision()), file, history);
            }
        }
    }

    /** Returns the cluster's position just before. */
    private Source.Position download(Source source, ScratchFile file, Header.Builder header)
            throws RpcException, InterruptedException {
        long began = System.nanoTime();
        source.setBusy(true);
        try {
            header.setAuth(source.auth()).setHash(source.hash(0));
            Source.Position position = source.position();
            source.snapshot(piece -> receive(piece, file, header));
            return position;
        } finally {
            source.setBusy(false);
            pause = Deadline.after(Duration.ofNanos(PAUSE_PER_DOWNLOAD * (System.nanoTime() - began)))
                    .within(PAUSE_MAX);
        }
    }

    private void receive(SnapshotResponse piece, ScratchFile file, Header.Builder header) {
        if (header.getTime() == 0) {
            header.setTime(System.currentTimeMillis());
        }
        try {
            piece.getBlob().writeTo(file.out());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        long received = header.getContentBytes() + piece.getBlob().size();
        header.setContentBytes(received);
        workspace.progress("receiving the snapshot", received, received + piece.getRemainingBytes());
    }

    /** The changes go first: a later program compares only them with the cluster, so no snapshot may be ahead. */
    private void store(Recording recording, Header.Builder header, ScratchFile file, History history)
            throws IOException, InterruptedException {
        header.setFollowsGap(!recording.backlog().awaitStored(header.getRevision()));
        if (header.getFollowsGap() && recording.backlog().end() != Backlog.End.GAP) {
            throw new IOException("the watch ended before revision " + header.getRevision());
        }
        Name name = Name.snapshot(recording.generation(), header.getRevision(), Instant.ofEpochMilli(header.getTime()));
        long bytes = header.getContentBytes();
        boolean isOwn = repository.create(
                name,
                header.build(),
                out -> file.in().transferTo(workspace.metered("storing the snapshot", bytes, out)));
        workspace.log("stored a snapshot of revision " + name.revision() + ", " + Sizes.text(bytes) + ": " + name);
        if (isOwn) {
            new SnapshotIndex(repository, name, workspace).create(history, recording.clusterId());
        }
    }
}
