package dev.akkad.ctl.backup.run;

import dev.akkad.ctl.client.ChangeFeed;
import dev.akkad.ctl.client.Deadline;
import dev.akkad.ctl.client.GrpcStatus;
import dev.akkad.ctl.client.RpcException;
import dev.akkad.ctl.daemon.Source;
import dev.akkad.ctl.daemon.Workspace;
import dev.akkad.wire.pb.backuppb.Change;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Moves revisions from a feed to a backlog, and adds what events lack: times, TTLs and the compact revision. */
final class Receiver {
    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(1);

    /** A revision that may have been committed so long before its arrival is marked as late. */
    private static final Duration LATE = Duration.ofSeconds(2);

    /** Between polls: waking for each revision would cost more than handling it. */
    private static final Duration PAUSE = Duration.ofMillis(20);

    private static final int STALLED_PROBES = 60;

    /** A lease's id can be granted again, with another TTL. */
    private static final Duration TTL_CACHE = Duration.ofMinutes(1);

    private final Source source;
    private final Continuity.Tail tail;
    private final Backlog backlog;
    private final Workspace workspace;
    private final Map<Long, Long> ttls = new HashMap<>();
    private Deadline ttlsExpire = Deadline.after(TTL_CACHE);
    private long received;
    private long compactRevision;
    private int probesBehind;

    Receiver(Source source, Continuity.Tail tail, Backlog backlog, Workspace workspace) {
        this.source = source;
        this.tail = tail;
        this.backlog = backlog;
        this.workspace = workspace;
        this.received = tail.last().getRevision();
    }

    /** Until the backlog ends. */
    void run(Runnable afterProbe) throws RpcException, ChangeFeed.GapException, InterruptedException {
        while (backlog.end() == null) {
            try {
                probe();
                afterProbe.run();
            } catch (RpcException e) {
                // Failing over would lose the snapshot. A member without a leader still ends the watch.
                if (e.code() != GrpcStatus.DEADLINE_EXCEEDED || !source.isBusy()) {
                    throw e;
                }
            }
            Deadline next = Deadline.after(PROBE_INTERVAL);
            while (!next.isOver() && backlog.end() == null) {
                Deadline.after(PAUSE).await();
                receive(tail.feed().poll(Duration.ofMillis(next.atMost(Long.MAX_VALUE))));
            }
        }
    }

    /** A silent watch does not tell an idle cluster from a member that is cut off. */
    private void probe() throws RpcException, InterruptedException {
        Source.Position position = source.position();
        backlog.seen(position);
        compactRevision = source.compactRevision(compactRevision, position.revision());
        if (position.revision() > received && ++probesBehind > STALLED_PROBES) {
            throw RpcException.timedOut("");
        }
    }

    private void receive(List<ChangeFeed.Revision> revisions) throws RpcException, InterruptedException {
        if (revisions.isEmpty()) {
            return;
        }
        if (ttlsExpire.isOver()) {
            ttls.clear();
            ttlsExpire = Deadline.after(TTL_CACHE);
        }
        ttls.putAll(source.ttls(revisions.stream()
                .flatMap(Receiver::leases)
                .filter(lease -> ttl(lease) == 0)
                .distinct()
                .toList()));
        backlog.add(revisions.stream().map(this::change).toList());
        received += revisions.size();
        probesBehind = 0;
        if (backlog.isFull()) {
            workspace.log("the storage is behind: the watch pauses after revision " + received);
            backlog.awaitRoom();
        }
    }

    private static Stream<Long> leases(ChangeFeed.Revision revision) {
        return revision.events().stream().map(event -> event.getKv().getLease()).filter(lease -> lease != 0);
    }

    private long ttl(long lease) {
        return ttls.getOrDefault(lease, 0L);
    }

    private Change change(ChangeFeed.Revision revision) {
        Change.Builder change = Change.newBuilder()
                .setRevision(revision.number())
                .setTime(revision.arrival().toEpochMilli())
                .setCompactRevision(compactRevision)
                .addAllEvents(revision.events());
        leases(revision).forEach(lease -> change.putLeaseTtls(lease, ttl(lease)));
        Optional<Instant> earliest = backlog.currentUntil(revision.number() - 1);
        if (earliest.isEmpty() || earliest.get().plus(LATE).isBefore(revision.arrival())) {
            change.setLateSince(
                    earliest.map(Instant::toEpochMilli).orElse(tail.last().getTime()));
        }
        return change.build();
    }
}
