package dev.akkad.sim.engine.worlds;

import com.google.protobuf.Message;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.GrpcError;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseKeepAliveRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseKeepAliveResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import dev.akkad.sim.SimulatedCluster;
import dev.akkad.sim.engine.worlds.Line.Kind;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** One call in a story. It gets a line for each answer that its process hears, and for an end without one. */
final class CallStory {
    private static final Pattern OTHER_WRITES = Pattern.compile("/(Lock|Unlock|Campaign|Proclaim|Resign|LeaseRevoke)$");

    /** A call that takes longer is shown with both its times. */
    private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Story story;
    private final SimulatedCluster cluster;
    private final AnswerCheck answers;
    private final String process;
    private final String method;
    private final long calledNanos;
    private final List<LeasedKeys.Hold> held;

    /** When each renewal was sent that has no answer yet. */
    private final Queue<Long> renewals = new ArrayDeque<>();

    private String site;
    private @Nullable Message request;
    private String member = "";
    private String trouble = "";
    /** The last revision when the request reached a member; 0 = it never did. */
    private long arrivedAt;
    /** The last revision when the call ended without an answer. */
    private long givenUpAt = Long.MAX_VALUE;

    private boolean isAnswered;
    private boolean isHeard;
    private long madeAt;

    /** On the calling thread. */
    CallStory(Story story, SimulatedCluster cluster, AnswerCheck answers, String process, String method) {
        this.story = story;
        this.cluster = cluster;
        this.answers = answers;
        this.process = process;
        this.method = method;
        this.calledNanos = cluster.loop().nowNanos();
        this.held = story.leasedKeys().heldBy(process);
        String caller = story.sites().current();
        // A reopened stream of renewals may be for another lease.
        this.site = isRenewal() ? story.sites().orLast(caller, List.of(process, method)) : caller;
    }

    /** The first of a watch, the latest of a stream of renewals. */
    @Nullable
    Message request() {
        return request;
    }

    void asks(byte[] message) {
        if (request == null || isRenewal()) {
            request = Messages.request(method, message);
            Object subject = request instanceof WatchRequest watch
                    ? watch.getCreateRequest().getKey()
                    : Arrays.hashCode(message);
            site = story.sites().orLast(site, List.of(process, method, subject));
        }
        if (request instanceof LeaseKeepAliveRequest renewal) {
            renewals.add(cluster.loop().nowNanos());
            story.leasedKeys().renewalSent(renewal.getID());
        }
    }

    void reaches(String name) {
        member = name;
    }

    void arrives() {
        arrivedAt = cluster.lastRevision();
        if (request != null && isWrite()) {
            story.leasedKeys().arrived(request);
        }
    }

    void breaks(String why) {
        trouble = why;
    }

    void memberAnswers(@Nullable Message response) {
        isAnswered = true;
        madeAt = Messages.made(response);
        if (madeAt > 0) {
            story.wrote(process, madeAt);
        }
    }

    void hears(@Nullable Message response) {
        Line line = answer(response);
        isHeard = true;
        if (line.kind() == Kind.LOST_LEASE) {
            story.count(Story.LOST_LEASES);
        }
        if (madeAt > 0) {
            cluster.writeAnswered();
        }
        if (request != null && response != null) {
            story.leasedKeys().callEnded(process, request);
            story.leasedKeys().heard(process, site, request, response);
            List<KeyValue> missed = story.watchGaps().heard(process, request, response);
            if (!missed.isEmpty()) {
                line = line.about(0, missed)
                        .with(
                                "IT MISSES " + Messages.entries(missed),
                                Kind.MISSED_CHANGE,
                                List.of(missed.get(0).getModRevision()));
            }
        }
        story.add(line, this::withEffect);
    }

    private Line answer(@Nullable Message response) {
        long now = cluster.loop().nowNanos();
        if (response instanceof LeaseKeepAliveResponse alive) {
            return renewal(alive, Objects.requireNonNullElse(renewals.poll(), now), now);
        }
        String text = Messages.asked(method, request) + ": " + Messages.answered(response)
                + (!isHeard && isSlow() ? " (called at " + Line.time(calledNanos) + ")" : "");
        boolean isCompacted = response instanceof WatchResponse watch && watch.getCompactRevision() > 0;
        return new Line(now, process, text, site, isCompacted ? Kind.MISSED_CHANGE : Kind.ORDINARY)
                .during(isHeard ? now : calledNanos, now);
    }

    private Line renewal(LeaseKeepAliveResponse alive, long sentNanos, long now) {
        boolean isLate = now - sentNanos > SLOW_NANOS;
        String text = "renews " + Messages.lease(alive.getID()) + ": " + Messages.answered(alive)
                + (isLate ? " (sent at " + Line.time(sentNanos) + ")" : "");
        Kind ofLiveLease = isLate ? Kind.FAILED_RENEWAL : Kind.RENEWAL;
        return new Line(now, process, text, site, alive.getTTL() > 0 ? ofLiveLease : Kind.LOST_LEASE)
                .during(sentNanos, now);
    }

    /** A stream of renewals can hang without an error until its client gives the lease up. */
    private void reportUnansweredRenewal() {
        Long sent = renewals.peek();
        long now = cluster.loop().nowNanos();
        if (sent != null && now - sent > SLOW_NANOS) {
            String text = Messages.asked(method, request) + ": NO ANSWER" + (member.isEmpty() ? "" : " from " + member)
                    + " until " + Line.time(now);
            story.add(new Line(sent, process, text, site, Kind.FAILED_RENEWAL).during(sent, now), Function.identity());
        }
    }

    void ends(GrpcError status) {
        if (request == null && isRenewal()
                || status.code() == GrpcCode.OK
                || status.code() == GrpcCode.CANCELLED && (isHeard || isRenewal())) {
            reportUnansweredRenewal();
            return;
        }
        boolean isLeaseLost = status.code() == GrpcCode.NOT_FOUND && !method.endsWith("LeaseRevoke");
        boolean isUnknown = SmallClient.isUnknown(status.code().number());
        boolean isUnwanted = status.code() == GrpcCode.CANCELLED && !isWrite();
        if (isLeaseLost || isUnknown && !isUnwanted && status.code() != GrpcCode.UNKNOWN && arrivedAt > 0) {
            story.count(isLeaseLost ? Story.LOST_LEASES : Story.LOST_ANSWERS);
        }
        if (request != null) {
            story.leasedKeys().callEnded(process, request);
        }
        Kind kind = isRenewal() ? Kind.FAILED_RENEWAL : Kind.ORDINARY;
        story.add(
                ending(status.code().name() + ", " + status.text(), isLeaseLost ? Kind.LOST_LEASE : kind),
                isUnknown ? this::withTruth : Function.identity());
    }

    /** Its process has ended or died. */
    void isLeft() {
        reportUnansweredRenewal();
        if (!isHeard && isWrite()) {
            story.add(ending("the process is gone", Kind.ORDINARY), this::withTruth);
        }
    }

    /** The world has failed. */
    void isPending() {
        if (isRenewal()) {
            reportUnansweredRenewal();
        } else if (!isHeard && request != null) {
            story.add(ending("no answer yet", Kind.ORDINARY), this::withTruth);
        }
    }

    /** A call that was never answered stands at the time when it was made. */
    private Line ending(String how, Kind kind) {
        givenUpAt = cluster.lastRevision();
        long now = cluster.loop().nowNanos();
        String text = Messages.asked(method, request) + ": " + how
                + (!isHeard && isSlow() ? " at " + Line.time(now) : "")
                + (trouble.isEmpty() ? "" : " (" + trouble + ")");
        long at = isHeard ? now : calledNanos;
        return new Line(at, process, text, site, kind).during(Objects.requireNonNullElse(renewals.peek(), at), now);
    }

    private boolean isSlow() {
        return cluster.loop().nowNanos() - calledNanos > SLOW_NANOS;
    }

    private boolean isRenewal() {
        return method.endsWith("/LeaseKeepAlive");
    }

    private boolean isWrite() {
        return Messages.writes(request).findAny().isPresent()
                || OTHER_WRITES.matcher(method).find();
    }

    /** Where no member has answered: a revision with these changes that nobody was told of. */
    private long doneAt() {
        return isAnswered || arrivedAt == 0 || request == null ? madeAt : answers.unclaimedAfter(arrivedAt, request);
    }

    /** Says whether an unanswered write was done. */
    private Line withTruth(Line line) {
        if (!isWrite()) {
            return line;
        }
        if (OTHER_WRITES.matcher(method).find()) {
            return isAnswered ? line.with("BUT " + member + " DID IT", Kind.LOST_ANSWER, List.of()) : line;
        }
        long revision = doneAt();
        if (revision == 0) {
            return line.with("it was not done", Kind.ORDINARY, List.of());
        }
        String truth = isAnswered
                ? "BUT " + member + " DID IT, at revision " + revision
                : "BUT IT WAS DONE at revision " + revision + ", by this call or by something unanswered like it";
        return withEffect(line.with(truth, Kind.LOST_ANSWER, List.of()));
    }

    /** Adds what a write changed, and whether it came too late. */
    private Line withEffect(Line line) {
        long revision = doneAt();
        if (revision == 0) {
            return line;
        }
        List<KeyValue> changes = answers.history().changesAt(revision);
        Line write = line.about(revision, changes);
        // etcd itself refuses a put whose lease has ended.
        if (changes.stream().allMatch(change -> change.getLease() == 0)) {
            // A prompt write beside an unlock is most likely another thread's, under another lock.
            boolean isLate = cluster.madeAtNanos(revision) - calledNanos > SLOW_NANOS;
            for (LeasedKeys.Hold hold : held) {
                long lostAt = hold.deletedAt();
                if (lostAt > 0 && lostAt < revision && (isLate || hold.wentWithItsLease())) {
                    return orOvertaken(
                            write.with("AFTER IT LOST " + hold.key(), Kind.LOST_LEASE, List.of(lostAt)), lostAt);
                }
            }
        }
        return givenUpAt < revision ? orOvertaken(write, givenUpAt) : write;
    }

    private Line orOvertaken(Line write, long since) {
        return story.otherWriter(process, since, write.revision())
                .map(other -> write.with(
                        "OVERTAKEN by " + other.getValue() + " at revision " + other.getKey(),
                        Kind.OVERTAKEN_WRITE,
                        List.of(other.getKey())))
                .orElse(write);
    }
}
