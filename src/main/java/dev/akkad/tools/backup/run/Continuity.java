package dev.akkad.tools.backup.run;

import dev.akkad.base.input.FileText;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.pb.backuppb.Change;
import dev.akkad.machine.wire.pb.backuppb.Header;
import dev.akkad.machine.wire.pb.mvccpb.Event;
import dev.akkad.store.level.DamagedException;
import dev.akkad.tools.backup.Catalog;
import dev.akkad.tools.backup.Comparison;
import dev.akkad.tools.backup.Heartbeat;
import dev.akkad.tools.backup.Name;
import dev.akkad.tools.backup.Name.Kind;
import dev.akkad.tools.backup.Origin;
import dev.akkad.tools.backup.TargetRecord;
import dev.akkad.tools.client.ChangeFeed;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.daemon.Source;
import dev.akkad.tools.parser.Failure;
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
record Continuity(Run run, Source source, Succession succession, Runnable onSharedTarget) {
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration EVENTS_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration ID_TIMEOUT = Duration.ofSeconds(5);
    private static final int GENERATIONS_COMPARED = 32;

    /** Each takes a watch. */
    private static final int GENERATIONS_COMPARED_BY_CONTENT = 2;

    /**
     * The end of a generation's changes, and the open feed of what follows.
     *
     * @param began the time of the generation's oldest object
     */
    record Tail(long generation, Instant began, Origin origin, Change last, ChangeFeed feed) {}

    Tail find() throws IOException, RpcException, ChangeFeed.GapException, Failure, InterruptedException {
        Optional<Tail> tail = tryOnce();
        while (tail.isEmpty()) {
            Deadline.after(POLL).await();
            tail = tryOnce();
        }
        return tail.get();
    }

    /** Empty if another program is, or may be, about to store something. */
    private Optional<Tail> tryOnce()
            throws IOException, RpcException, ChangeFeed.GapException, Failure, InterruptedException {
        Origin origin = identify();
        succession.beginAttempt();
        Catalog catalog = run.repository.catalog();
        Ownership found = new Ownership(catalog, TargetRecord.read(run.repository.storage(), catalog), origin);
        long generation = catalog.newestGeneration();
        Optional<Name> snapshot = catalog.newest(Kind.SNAPSHOT);
        if (snapshot.isPresent()) {
            run.requireNoDowngrade(run.repository
                    .intactHeader(snapshot.get())
                    .map(Header::getRecipients)
                    .orElse(0L));
        }
        if (!succession.permitsRecipients(found)) {
            return Optional.empty();
        }
        if (generation == 0) {
            run.requireChoiceOfEncryption();
            return begin(found, "the target holds no backup", false);
        }
        Comparison stored;
        try {
            stored = end(catalog, generation);
        } catch (DamagedException e) {
            return begin(found, FileText.of(e), false);
        }
        Header last = stored.header();
        run.requireNoDowngrade(last.getRecipients());
        if (found.mayContinue(Origin.of(last))) {
            return compareEnd(found, stored);
        }
        Optional<Tail> tail = begin(found, "the cluster id was " + Origin.of(last), false);
        if (tail.isPresent()
                && run.settings.takesOverFrom().isEmpty()
                && formerOrigins(catalog).stream().skip(1).anyMatch(origin::hasIdsOf)) {
            onSharedTarget.run();
        }
        return tail;
    }

    /** A new history gets its id within moments, unless some member runs an older release. */
    private Origin identify() throws RpcException, InterruptedException {
        long clusterId = source.position().clusterId();
        Lineage lineage = source.lineage();
        Deadline deadline = Deadline.after(ID_TIMEOUT);
        while (!lineage.hasId() && lineage.kind() != Lineage.Kind.UNKNOWN && !deadline.isOver()) {
            Deadline.after(POLL).await();
            lineage = source.lineage();
        }
        return new Origin(clusterId, lineage);
    }

    /** For a cluster that may be the newest generation's. Only its content can show that. */
    private Optional<Tail> compareEnd(Ownership found, Comparison stored)
            throws IOException, RpcException, ChangeFeed.GapException, Failure, InterruptedException {
        Catalog catalog = found.catalog();
        long generation = catalog.newestGeneration();
        Header last = stored.header();
        Source.Position position = source.position();
        long newest = Math.max(
                last.getRevision(),
                catalog.newest(Kind.SNAPSHOT, generation).map(Name::revision).orElse(0L));
        if (position.revision() < newest) {
            return beginOtherHistory(found, "the cluster went back from revision " + newest);
        }
        long compacted = source.compactRevision(0, position.revision());
        if (compacted > last.getRevision()) {
            // Another program may have received the compacted revisions, and not yet stored them.
            boolean isRecent =
                    !run.clocks.hasPassed(run.settings.changesInterval().multipliedBy(2), timeOf(last));
            return isRecent
                    ? Optional.empty()
                    : begin(
                            found,
                            "the cluster has compacted revision " + last.getRevision() + ", which leaves a gap",
                            false);
        }
        Optional<List<Event>> events = compare(stored, compacted);
        if (events.isEmpty()) {
            boolean isRekeyed = last.getRecipients() != 0
                    && last.getRecipients() != run.repository.recipients().id();
            return beginOtherHistory(
                    found,
                    "the cluster's revision " + last.getRevision() + " no longer matches the backup's"
                            + (isRekeyed ? ", or no recipient is the same" : ""));
        }
        if (!run.tenure.claim(found.record(), catalog, found.cluster(), generation)) {
            return Optional.empty();
        }
        run.workspace.log("generation " + generation + " continues after revision " + last.getRevision());
        Change change = Change.newBuilder()
                .setRevision(last.getRevision())
                .setTime(currentUntil(last, catalog.heartbeats(generation)))
                .addAllEvents(events.get())
                .build();
        Instant began = start(generation).map(Continuity::timeOf).orElse(Instant.EPOCH);
        return Optional.of(
                new Tail(generation, began, found.cluster(), change, source.batchedFeed(last.getRevision() + 1)));
    }

    /** The next change is known to be later than this. */
    private static long currentUntil(Header last, List<Heartbeat> beats) {
        return beats.stream()
                .filter(beat -> beat.isIdle() && beat.revision() == last.getRevision())
                .mapToLong(beat -> beat.time().toEpochMilli())
                .reduce(last.getTime(), Math::max);
    }

    private Comparison end(Catalog catalog, long generation) throws IOException {
        return run.repository.comparison(catalog.newestOrStart(Kind.CHANGES, generation));
    }

    private Optional<Header> start(long generation) throws IOException {
        return run.repository.intactHeader(Name.start(generation));
    }

    private static Instant timeOf(Header header) {
        return Instant.ofEpochMilli(header.getTime());
    }

    /** Of the recent generations, newest first. */
    private List<Origin> formerOrigins(Catalog catalog) throws IOException {
        List<Origin> origins = new ArrayList<>();
        long newest = catalog.newestGeneration();
        for (long generation = newest; generation > Math.max(0, newest - GENERATIONS_COMPARED); generation--) {
            Optional<Header> header = run.repository.intactHeader(catalog.newestOrStart(Kind.SNAPSHOT, generation));
            (header.isPresent() ? header : lastHeader(catalog, generation))
                    .map(Origin::of)
                    .ifPresent(origins::add);
        }
        return origins;
    }

    private Optional<Header> lastHeader(Catalog catalog, long generation) throws IOException {
        return run.repository.intactHeader(catalog.newestOrStart(Kind.CHANGES, generation));
    }

    private boolean mayBegin(Ownership found) throws IOException, RpcException, Failure, InterruptedException {
        Catalog catalog = found.catalog();
        List<Origin> former = formerOrigins(catalog);
        Instant written = lastHeader(catalog, catalog.newestGeneration())
                .map(Continuity::timeOf)
                .orElse(Instant.EPOCH);
        return succession.permits(found, former, written);
    }

    /**
     * For a cluster with the same id and other content. If it continues an earlier generation, it may have been
     * restored from that one; if that happens twice in a row, two clusters take turns.
     */
    private Optional<Tail> beginOtherHistory(Ownership found, String reason)
            throws IOException, RpcException, ChangeFeed.GapException, Failure, InterruptedException {
        Catalog catalog = found.catalog();
        long newest = catalog.newestGeneration();
        boolean returns = false;
        for (long earlier = newest - 1; earlier >= Math.max(1, newest - GENERATIONS_COMPARED_BY_CONTENT); earlier--) {
            returns |= continues(catalog, earlier);
        }
        Optional<Tail> tail = begin(found, reason, returns);
        if (tail.isPresent()
                && returns
                && start(newest).filter(Header::getReturns).isPresent()) {
            onSharedTarget.run();
        }
        return tail;
    }

    private boolean continues(Catalog catalog, long generation)
            throws IOException, RpcException, ChangeFeed.GapException, InterruptedException {
        try {
            Comparison stored = end(catalog, generation);
            long last = stored.header().getRevision();
            long current = source.position().revision();
            long compacted = source.compactRevision(0, current);
            return stored.hasEvents()
                    && compacted < last
                    && last <= current
                    && compare(stored, compacted).isPresent();
        } catch (DamagedException e) {
            return false;
        }
    }

    /**
     * Compares the whole object, because two histories may well share one revision, such as a heartbeat.
     *
     * @return the events of its last revision; empty if the cluster has another history
     */
    private Optional<List<Event>> compare(Comparison stored, long compacted)
            throws RpcException, ChangeFeed.GapException, InterruptedException {
        long last = stored.header().getRevision();
        if (!stored.hasEvents()) {
            return Math.max(compacted, 1) == last ? Optional.of(List.of()) : Optional.empty();
        }
        try {
            long first = stored.skipTo(compacted + 1);
            List<List<Event>> events = events(first, (int) (last - first + 1));
            return events.stream().allMatch(stored::accepts)
                    ? Optional.of(events.get(events.size() - 1))
                    : Optional.empty();
        } catch (ChangeFeed.GapException | RpcException e) {
            // Before 3.5.16, etcd drops the deletes of the compact revision itself: the watch skips it, or stays
            // silent.
            if (compacted < last || e instanceof RpcException call && call.code() != GrpcCode.DEADLINE_EXCEEDED) {
                throw e;
            }
            return Optional.empty();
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
                long responses = feed.responses();
                feed.poll(POLL).forEach(revision -> events.add(revision.events()));
                deadline = feed.responses() > responses ? Deadline.after(EVENTS_TIMEOUT) : deadline;
            }
        }
        return events.subList(0, revisions);
    }

    private Optional<Tail> begin(Ownership found, String reason, boolean returns)
            throws IOException, RpcException, ChangeFeed.GapException, Failure, InterruptedException {
        long generation = found.catalog().newestGeneration() + 1;
        Origin origin = found.cluster();
        if (!mayBegin(found) || !run.tenure.claim(found.record(), found.catalog(), origin, generation)) {
            return Optional.empty();
        }
        Source.Position position = source.position();
        long revision = position.revision();
        Instant time = run.clocks.later(position.time());
        // Opened first, so that a slow snapshot cannot lose to a compaction.
        ChangeFeed feed = source.batchedFeed(revision + 1);
        try {
            Change current = Change.newBuilder()
                    .setRevision(revision)
                    .setTime(time.toEpochMilli())
                    .addAllEvents(
                            revision == 1 || source.isCompacted(revision - 1)
                                    ? List.of()
                                    : events(revision, 1).get(0))
                    .build();
            if (run.repository.create(Name.start(generation), origin.header().setReturns(returns), List.of(current))) {
                run.workspace.log("generation %d begins at revision %d of cluster %x: %s"
                        .formatted(generation, revision, origin.clusterId(), reason));
                return Optional.of(new Tail(generation, time, origin, current, feed));
            }
        } catch (IOException | RpcException | ChangeFeed.GapException e) {
            feed.close();
            throw e;
        }
        feed.close();
        return Optional.empty();
    }
}
