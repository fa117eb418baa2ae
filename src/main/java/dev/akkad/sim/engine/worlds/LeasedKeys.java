package dev.akkad.sim.engine.worlds;

import com.google.protobuf.Message;
import dev.akkad.machine.wire.pb.etcdserverpb.DeleteRangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseRevokeRequest;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import dev.akkad.machine.wire.pb.v3electionpb.CampaignResponse;
import dev.akkad.machine.wire.pb.v3electionpb.ProclaimRequest;
import dev.akkad.machine.wire.pb.v3electionpb.ProclaimResponse;
import dev.akkad.machine.wire.pb.v3electionpb.ResignRequest;
import dev.akkad.machine.wire.pb.v3lockpb.LockResponse;
import dev.akkad.machine.wire.pb.v3lockpb.UnlockRequest;
import dev.akkad.sim.SimulatedCluster;
import dev.akkad.sim.check.CommittedHistory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The locks, leaderships and other leased keys that each process believes it holds, and when they really went. */
final class LeasedKeys {
    static final String EXPIRED = "EXPIRED";

    /** A write is compared with this many of the latest keys of its process. */
    private static final int HELD_MAX = 8;

    /** One key, from the answer that granted it. */
    final class Hold {
        private final String process;
        private final String site;
        private final KeyValue entry;
        /** The last revision when the process gave it up or ended. */
        private long releasedAt = Long.MAX_VALUE;

        private Hold(String process, String site, KeyValue entry) {
            this.process = process;
            this.site = site;
            this.entry = entry;
        }

        String key() {
            return Messages.text(entry.getKey());
        }

        /** 0 if it is still there, or was overwritten. */
        long deletedAt() {
            KeyValue next = history.after(AnswerCheck.latin1(entry.getKey()), entry.getModRevision());
            return next != null && next.getVersion() == 0 ? next.getModRevision() : 0;
        }

        boolean wentWithItsLease() {
            return deletedAt() > 0 && writesMeanwhile().noneMatch(this::isDeletedBy);
        }

        private Stream<Message> writesMeanwhile() {
            return arrivals.subMap(entry.getModRevision(), deletedAt()).values().stream()
                    .flatMap(List::stream);
        }

        private boolean isDeletedBy(Message request) {
            return request instanceof UnlockRequest unlock && unlock.getKey().equals(entry.getKey())
                    || request instanceof ResignRequest resign
                            && resign.getLeader().getKey().equals(entry.getKey())
                    || Messages.writes(request)
                            .anyMatch(write -> write instanceof DeleteRangeRequest delete
                                    && AnswerCheck.covers(delete.getKey(), delete.getRangeEnd(), entry.getKey()));
        }

        private boolean isRevokedBy(Message request) {
            return request instanceof LeaseRevokeRequest revoke && revoke.getID() == entry.getLease();
        }
    }

    private final SimulatedCluster cluster;
    private final CommittedHistory<KeyValue> history;
    private final Map<KeyValue, Hold> all = new LinkedHashMap<>();
    private final Map<String, List<Hold>> held = new HashMap<>();
    /** The writes of all processes, by the last revision when they reached a member. */
    private final NavigableMap<Long, List<Message>> arrivals = new TreeMap<>();

    /** When renewals were sent, by lease. */
    private final Map<Long, NavigableSet<Long>> renewals = new HashMap<>();

    LeasedKeys(SimulatedCluster cluster, CommittedHistory<KeyValue> history) {
        this.cluster = cluster;
        this.history = history;
    }

    private List<Hold> of(String process) {
        return held.computeIfAbsent(process, first -> new ArrayList<>());
    }

    List<Hold> heldBy(String process) {
        return List.copyOf(of(process));
    }

    /** The process that was granted this key; empty if none was told of it. */
    String holder(KeyValue entry) {
        Hold hold = all.get(entry);
        return hold == null ? "" : hold.process;
    }

    void arrived(Message write) {
        arrivals.computeIfAbsent(cluster.lastRevision(), first -> new ArrayList<>())
                .add(write);
    }

    void heard(String process, String site, Message request, Message response) {
        for (KeyValue entry : written(request, response)) {
            if (entry.getLease() != 0) {
                // With a new lease, a process starts again.
                release(
                        process,
                        hold -> hold.entry.getKey().equals(entry.getKey())
                                || hold.entry.getLease() != entry.getLease() && hold.deletedAt() > 0);
                List<Hold> holds = of(process);
                Hold hold = new Hold(process, site, entry);
                all.put(entry, hold);
                holds.add(hold);
                if (holds.size() > HELD_MAX) {
                    holds.remove(0);
                }
            }
        }
    }

    private List<KeyValue> written(Message request, Message response) {
        if (response instanceof LockResponse lock) {
            return history.lastPut(
                    AnswerCheck.latin1(lock.getKey()), lock.getHeader().getRevision());
        }
        if (response instanceof CampaignResponse won) {
            return history.lastPut(
                    AnswerCheck.latin1(won.getLeader().getKey()),
                    won.getHeader().getRevision());
        }
        if (request instanceof ProclaimRequest proclaim && response instanceof ProclaimResponse done) {
            return history.lastPut(
                    AnswerCheck.latin1(proclaim.getLeader().getKey()),
                    done.getHeader().getRevision());
        }
        return history.changesAt(Messages.made(response));
    }

    /** Answered or not, its process no longer relies on the keys that the request removes. */
    void callEnded(String process, Message request) {
        release(process, hold -> hold.isDeletedBy(request) || hold.isRevokedBy(request));
    }

    void processEnded(String process) {
        release(process, hold -> true);
    }

    private void release(String process, Predicate<Hold> which) {
        of(process).stream().filter(which).forEach(hold -> hold.releasedAt = cluster.lastRevision());
        of(process).removeIf(which);
    }

    /** A line for each key that went with its lease. */
    Stream<Line> losses() {
        return all.values().stream().filter(Hold::wentWithItsLease).map(this::loss);
    }

    void renewalSent(long lease) {
        renewals.computeIfAbsent(lease, first -> new TreeSet<>())
                .add(cluster.loop().nowNanos());
    }

    /** Tells a client that has stopped renewing from one whose renewals fail. */
    private String lastRenewal(long lease, long expiredNanos) {
        Long sent =
                renewals.getOrDefault(lease, Collections.emptyNavigableSet()).floor(expiredNanos);
        return sent == null
                ? ", and no renewal had been sent"
                : ", and its last renewal was sent at " + Line.time(sent);
    }

    private Line loss(Hold hold) {
        long revision = hold.deletedAt();
        boolean isRevoked = hold.writesMeanwhile().anyMatch(hold::isRevokedBy);
        String text = "loses %s at revision %d: %s %s"
                .formatted(
                        hold.key(),
                        revision,
                        Messages.lease(hold.entry.getLease()),
                        isRevoked
                                ? "was revoked"
                                : EXPIRED + lastRenewal(hold.entry.getLease(), cluster.madeAtNanos(revision)));
        Line.Kind kind = isRevoked || hold.releasedAt < revision ? Line.Kind.ORDINARY : Line.Kind.LOST_LEASE;
        return new Line(cluster.madeAtNanos(revision), hold.process, text, hold.site, kind)
                .about(revision, List.of(hold.entry));
    }
}
