package dev.akkad.ctl.backup.run;

import dev.akkad.ctl.backup.Catalog;
import dev.akkad.ctl.backup.Name;
import dev.akkad.ctl.backup.Name.Kind;
import dev.akkad.ctl.backup.Repository;
import dev.akkad.ctl.client.ChangeFeed;
import dev.akkad.ctl.client.Deadline;
import dev.akkad.ctl.client.GrpcStatus;
import dev.akkad.ctl.client.RpcException;
import dev.akkad.ctl.daemon.Source;
import dev.akkad.ctl.daemon.Workspace;
import dev.akkad.input.FileText;
import dev.akkad.store.level.DamagedException;
import dev.akkad.wire.pb.backuppb.Change;
import dev.akkad.wire.pb.backuppb.Header;
import dev.akkad.wire.pb.mvccpb.Event;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides, for each new connection, whether the cluster continues the newest generation or begins another.
 *
 * @param onSharedTarget called if the cluster returns to the target after another one
 */
record Continuity(
        Repository repository, Source source, Settings settings, Workspace workspace, Runnable onSharedTarget) {
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration EVENTS_TIMEOUT = Duration.ofSeconds(30);
    private static final int GENERATIONS_COMPARED = 32;

    /**
     * The end of a generation's changes, and the open feed of what follows.
     *
     * @param start the header of the generation's first object
     */
    record Tail(long generation, Header start, Change last, ChangeFeed feed) {}

    Tail find() throws IOException, RpcException, ChangeFeed.GapException, InterruptedException {
        Optional<Tail> tail = tryOnce();
        while (tail.isEmpty()) {
            Deadline.after(POLL).await();
            tail = tryOnce();
        }
        return tail.get();
    }

    /** Empty if another program is, or may be, about to store something. */
    private Optional<Tail> tryOnce() throws IOException, RpcException, ChangeFeed.GapException, InterruptedException {
        Catalog catalog = repository.catalog();
        long generation = catalog.newestGeneration();
        if (generation == 0) {
            return begin(1, "the target holds no backup");
        }
        Header start;
        List<Change> stored;
        try {
            start = repository.header(Name.start(generation));
            stored = repository.changes(catalog.newest(Kind.CHANGES, generation).orElse(Name.start(generation)));
        } catch (DamagedException e) {
            return begin(generation + 1, FileText.of(e));
        }
        Change last = stored.get(stored.size() - 1);
        Source.Position position = source.position();
        if (position.clusterId() != start.getClusterId()) {
            if (hasSnapshotOf(position.clusterId(), catalog)) {
                onSharedTarget.run();
            }
            return begin(generation + 1, "the cluster id was " + Long.toHexString(start.getClusterId()));
        }
        long newest = Math.max(
                last.getRevision(),
                catalog.newest(Kind.SNAPSHOT, generation).map(Name::revision).orElse(0L));
        if (position.revision() < newest) {
            return begin(generation + 1, "the cluster went back from revision " + newest);
        }
        long compacted = source.compactRevision(0, position.revision());
        if (compacted > last.getRevision()) {
            return isRecent(last)
                    ? Optional.empty()
                    : begin(
                            generation + 1,
                            "the cluster has compacted revision " + last.getRevision() + ", which leaves a gap");
        }
        if (!matches(stored, compacted)) {
            return begin(
                    generation + 1, "the cluster's revision " + last.getRevision() + " no longer matches the backup's");
        }
        workspace.log("generation " + generation + " continues after revision " + last.getRevision());
        return Optional.of(new Tail(generation, start, last, source.batchedFeed(last.getRevision() + 1)));
    }

    /** A new id may be that of a restored cluster. One that returns shows that two clusters take turns. */
    private boolean hasSnapshotOf(long clusterId, Catalog catalog) throws IOException {
        for (int back = 1; back <= GENERATIONS_COMPARED; back++) {
            Optional<Name> snapshot = catalog.newest(Kind.SNAPSHOT, catalog.newestGeneration() - back);
            try {
                if (snapshot.isPresent() && repository.header(snapshot.get()).getClusterId() == clusterId) {
                    return true;
                }
            } catch (DamagedException e) {
                workspace.log("warning: " + FileText.of(e));
            }
        }
        return false;
    }

    /** Another program may have received the compacted revisions, and not yet stored them. */
    private boolean isRecent(Change last) {
        return !Listing.hasPassed(settings.changesInterval().multipliedBy(2), Instant.ofEpochMilli(last.getTime()));
    }

    /** Compares the whole last object, because two histories may well share one revision, such as a heartbeat. */
    private boolean matches(List<Change> stored, long compacted)
            throws RpcException, ChangeFeed.GapException, InterruptedException {
        Change last = stored.get(stored.size() - 1);
        if (last.getEventsCount() == 0) { // a start without events: an empty store, or one compacted at that revision
            return Math.max(compacted, 1) == last.getRevision();
        }
        if (compacted < last.getRevision()) {
            List<Change> kept = stored.stream()
                    .filter(change -> change.getRevision() > compacted)
                    .toList();
            return events(kept.get(0).getRevision(), kept.size())
                    .equals(kept.stream().map(Change::getEventsList).toList());
        }
        // Before 3.5.16, etcd drops the deletes of the compact revision itself: the watch skips it, or stays silent.
        try {
            return events(compacted, 1).contains(last.getEventsList());
        } catch (ChangeFeed.GapException e) {
            return false;
        } catch (RpcException e) {
            if (e.code() != GrpcStatus.DEADLINE_EXCEEDED) {
                throw e;
            }
            return false;
        }
    }

    private List<List<Event>> events(long first, int revisions)
            throws RpcException, ChangeFeed.GapException, InterruptedException {
        List<List<Event>> events = new ArrayList<>();
        try (ChangeFeed feed = source.feed(first)) {
            for (Deadline deadline = Deadline.after(EVENTS_TIMEOUT); events.size() < revisions; ) {
                if (deadline.isOver()) {
                    throw RpcException.timedOut("");
                }
                for (ChangeFeed.Revision revision : feed.poll(POLL)) {
                    events.add(revision.events());
                    deadline = Deadline.after(EVENTS_TIMEOUT);
                }
            }
        }
        return events.subList(0, revisions);
    }

    private Optional<Tail> begin(long generation, String reason)
            throws IOException, RpcException, ChangeFeed.GapException, InterruptedException {
        Source.Position position = source.position();
        long revision = position.revision();
        // Opened first, so that a slow snapshot cannot lose to a compaction.
        ChangeFeed feed = source.batchedFeed(revision + 1);
        try {
            Change current = Change.newBuilder()
                    .setRevision(revision)
                    .setTime(position.time().toEpochMilli())
                    .addAllEvents(
                            revision == 1 || source.isCompacted(revision - 1)
                                    ? List.of()
                                    : events(revision, 1).get(0))
                    .build();
            Name start = Name.start(generation);
            if (repository.create(start, position.clusterId(), List.of(current))) {
                workspace.log("generation " + generation + " begins at revision " + revision + " of cluster "
                        + Long.toHexString(position.clusterId()) + ": " + reason);
                return Optional.of(new Tail(generation, repository.header(start), current, feed));
            }
        } catch (IOException | RpcException | ChangeFeed.GapException e) {
            feed.close();
            throw e;
        }
        feed.close();
        return Optional.empty();
    }
}
