package dev.akkad.api.http;

import dev.akkad.api.call.Loop;
import dev.akkad.api.metrics.HealthCheckNames;
import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.member.client.Member;
import dev.akkad.member.client.MemberStatus;
import dev.akkad.member.client.Startup;
import dev.akkad.member.client.auth.Credentials;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The checks behind /health, /livez and /readyz. Results come on the loop that asked. */
final class HealthChecks {

    private static final Request.RangeOptions ONE_KEY = new Request.RangeOptions(
            1, Request.SortOrder.NONE, Request.SortTarget.KEY, true, false, Request.RevisionFilter.NONE);
    private static final KeyRange ANY_KEY = new KeyRange(Bytes.of(0), KeyRange.OPEN_END);

    private static final long REPLICA_LAG_SECONDS_MAX = 5;

    private final Loop loop;

    HealthChecks(Loop loop) {
        this.loop = loop;
    }

    /** The names of the checks behind /readyz. */
    List<String> readyz() {
        return isReplica() ? HealthCheckNames.REPLICA_READYZ : HealthCheckNames.READYZ;
    }

    private boolean isReplica() {
        return loop.member().status().replica() != MemberStatus.Replica.NO;
    }

    /** Runs one named check; the consumer gets an empty text, or why it failed. */
    void run(String name, Consumer<String> onResult) {
        Member member = loop.member();
        switch (name) {
            case HealthCheckNames.DATA_CORRUPTION ->
                onResult.accept(isRaised(member.status(), Request.AlarmType.CORRUPT) ? "alarm activated: CORRUPT" : "");
            case HealthCheckNames.SERIALIZABLE_READ -> read(true, onResult);
            case HealthCheckNames.LINEARIZABLE_READ -> {
                if (member.status().raft().stalled()) {
                    onResult.accept("the leader commits no entries");
                } else if (isReplica()) {
                    readWithinLag(onResult);
                } else {
                    readAsVoter(onResult);
                }
            }
            case HealthCheckNames.NON_LEARNER ->
                onResult.accept(member.status().learner() ? EtcdError.LEARNER_RPC_NOT_SUPPORTED.text() : "");
            case HealthCheckNames.REPLICA_SPACE ->
                onResult.accept(
                        switch (member.status().replica()) {
                            case NO, HAS_SPACE -> "";
                            case AT_QUOTA -> "the data exceed this replica's --quota-backend-bytes";
                            case DISK_FULL -> "this replica's disk is full";
                        });
            default -> throw new AssertionError("no check " + name);
        }
    }

    /** The check of /health: alarms, then the leader, then a read; the consumer gets an empty text or the reason. */
    void health(Set<String> excludedAlarms, boolean serializable, Consumer<String> onResult) {
        MemberStatus status = loop.member().status();
        for (Response.AlarmMember alarm : status.alarms()) {
            if (!excludedAlarms.contains(alarm.type().name())) {
                onResult.accept("ALARM " + (alarm.type() == Request.AlarmType.NONE ? "UNKNOWN" : alarm.type()));
                return;
            }
        }
        if (!serializable && status.leaderId() == 0) {
            onResult.accept("RAFT NO LEADER");
            return;
        }
        if (!serializable && status.raft().stalled()) {
            onResult.accept("RAFT NO COMMIT");
            return;
        }
        read(serializable, failure -> onResult.accept(failure.isEmpty() ? "" : "RANGE ERROR:" + failure));
    }

    /** Only after the read is a member that has just restarted sure to know that the other has taken over. */
    private void readAsVoter(Consumer<String> onResult) {
        read(
                false,
                failure -> onResult.accept(
                        failure.isEmpty() && loop.member().isRejoining() ? "member is rejoining its pair" : failure));
    }

    /** A linearizable read takes as long as this member needs to reach the leader's commit index. */
    private void readWithinLag(Consumer<String> onResult) {
        long timer = loop.after(
                TimeUnit.SECONDS.toMillis(REPLICA_LAG_SECONDS_MAX),
                () -> onResult.accept("more than " + REPLICA_LAG_SECONDS_MAX + " s behind the leader"));
        read(false, failure -> {
            if (loop.cancel(timer)) {
                onResult.accept(failure);
            }
        });
    }

    private void read(boolean serializable, Consumer<String> onResult) {
        Startup startup = loop.member().startup();
        if (!startup.isWhole()) {
            onResult.accept("member is starting: " + startup.phase().text());
            return;
        }
        Request.Range range = new Request.Range(ANY_KEY, 0, serializable, ONE_KEY);
        long beganNanos = System.nanoTime();
        // Probes carry no token; they learn only whether the read succeeds.
        loop.member()
                .as(Credentials.SELF)
                .submit(
                        range,
                        outcome -> loop.inbox().execute(() -> {
                            boolean isBehind =
                                    !serializable && outcome instanceof Outcome.Done && isCatchingUp(beganNanos);
                            onResult.accept(
                                    isBehind ? "member is starting: catching up with the leader" : failure(outcome));
                        }));
    }

    /** After a quick read the hold is about to end. After a slow one, a load balancer must not send clients yet. */
    private boolean isCatchingUp(long readBeganNanos) {
        return loop.member().holdsClients()
                && System.nanoTime() - readBeganNanos
                        > loop.settings().electionTimeout().toNanos();
    }

    private static String failure(Outcome outcome) {
        return outcome instanceof Outcome.Refused refused ? refused.error().text() : "";
    }

    private static boolean isRaised(MemberStatus status, Request.AlarmType type) {
        return status.alarms().stream().anyMatch(alarm -> alarm.type() == type);
    }
}
