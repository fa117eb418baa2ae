package dev.akkad.tools.backup.run;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.pb.backuppb.Change;
import dev.akkad.tools.backup.Origin;
import dev.akkad.tools.client.ChangeFeed;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.daemon.Source;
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

    private static final Duration POLL = Duration.ofMillis(100);

    /** A poll that takes so long shows that the process was stopped, and then so were the stamps of arrival. */
    private static final Duration STOP = Duration.ofMillis(400);

    private static final int STALLED_PROBES = 60;

    /** A lease's id can be granted again, with another TTL. */
    private static final Duration TTL_CACHE = Duration.ofMinutes(1);

    private final Source source;
    private final Continuity.Tail tail;
    private final Anchor anchor;
    private final Backlog backlog;
    private final Run run;
    private final Map<Long, Long> ttls = new HashMap<>();
    private Deadline ttlsExpire = Deadline.after(TTL_CACHE);
    private long received;
    private final Deadline founding = Deadline.after(Duration.ofMinutes(1));
    private long compactRevision;
    private int probesBehind;
    private long responsesAtProbe;

    /** When the last poll ended. */
    private Instant awake = Instant.now();

    /** Revisions that arrive until then may have been held up by a stop of the process. */
    private Instant lateUntil = Instant.EPOCH;

    Receiver(Source source, Continuity.Tail tail, Recorder.Recording recording, Run run) {
        this.source = source;
        this.tail = tail;
        this.anchor = recording.anchor();
        this.backlog = recording.backlog();
        this.run = run;
        this.received = tail.last().getRevision();
    }

    /** Until the backlog ends. */
    void run(Runnable afterProbe)
            throws Anchor.ReplacedException, RpcException, ChangeFeed.GapException, InterruptedException {
        while (backlog.end() == null) {
            try {
                probe();
                afterProbe.run();
            } catch (RpcException e) {
                // Failing over would lose the snapshot. A member without a leader still ends the watch.
                if (e.code() != GrpcCode.DEADLINE_EXCEEDED || !source.isBusy()) {
                    throw e;
                }
            }
            Deadline next = Deadline.after(PROBE_INTERVAL);
            while (!next.isOver() && backlog.end() == null) {
                Deadline.after(PAUSE).await();
                List<ChangeFeed.Revision> revisions = tail.feed().poll(POLL);
                Instant now = Instant.now();
                lateUntil = now.isAfter(awake.plus(STOP)) ? now.plus(STOP) : lateUntil;
                awake = now;
                receive(revisions);
            }
        }
    }

    /** A silent watch does not tell an idle cluster from a member that is cut off. */
    private void probe() throws Anchor.ReplacedException, RpcException, InterruptedException {
        Source.Position position = source.position();
        anchor.requireOrigin(new Origin(position.clusterId(), asksForHistory() ? source.lineage() : Lineage.UNKNOWN));
        if (position.revision() < received) {
            throw new Anchor.ReplacedException("it went back from revision " + received);
        }
        anchor.require(source);
        backlog.seen(position);
        compactRevision = source.compactRevision(compactRevision, position.revision());
        probesBehind =
                position.revision() > received && tail.feed().responses() == responsesAtProbe ? probesBehind + 1 : 0;
        responsesAtProbe = tail.feed().responses();
        if (probesBehind > STALLED_PROBES) {
            throw RpcException.timedOut("");
        }
    }

    /** A cluster that has none after its first minute is etcd, whose metrics would count each question as an error. */
    private boolean asksForHistory() {
        return anchor.origin().hasHistory() || !founding.isOver();
    }

    private void receive(List<ChangeFeed.Revision> revisions)
            throws Anchor.ReplacedException, RpcException, InterruptedException {
        if (revisions.isEmpty()) {
            return;
        }
        anchor.require(source); // after their arrival, so that they came from this history too
        if (ttlsExpire.isOver()) {
            ttls.clear();
            ttlsExpire = Deadline.after(TTL_CACHE);
        }
        ttls.putAll(source.ttls(revisions.stream()
                .flatMap(Receiver::leases)
                .filter(lease -> ttl(lease) == 0)
                .distinct()
                .toList()));
        List<Change> changes = revisions.stream().map(this::change).toList();
        backlog.add(changes);
        anchor.moveTo(changes.get(changes.size() - 1));
        received += revisions.size();
        if (backlog.isFull()) {
            run.workspace.log("the storage is behind: the watch pauses after revision " + received);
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
                .setTime(run.clocks.later(revision.arrival()).toEpochMilli())
                .setCompactRevision(compactRevision)
                .addAllEvents(revision.events());
        leases(revision).forEach(lease -> change.putLeaseTtls(lease, ttl(lease)));
        Optional<Instant> earliest = backlog.currentUntil(revision.number() - 1);
        if (earliest.isEmpty()) {
            change.setLateSince(tail.last().getTime());
        } else if (earliest.get().plus(LATE).isBefore(revision.arrival())
                || revision.arrival().isBefore(lateUntil)
                || run.clocks.areFarApart()) {
            change.setLateSince(run.clocks.earlier(earliest.get()).toEpochMilli());
        }
        return change.build();
    }
}
