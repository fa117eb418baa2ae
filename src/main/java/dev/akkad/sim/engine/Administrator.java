package dev.akkad.sim.engine;

import dev.akkad.base.Bytes;
import dev.akkad.embed.AkkadException;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.member.client.MemberAccess;
import dev.akkad.member.client.Reply;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/**
 * Changes a cluster's state with ordinary requests that no permission can stop. Only the engine can make these: it
 * holds the members themselves, and no port leads here.
 */
final class Administrator {
    private static final int REVOCATIONS_AT_ONCE = 1000;
    private static final int TRIES_MAX = 5;
    private static final KeyRange ALL_KEYS = new KeyRange(Bytes.of(0), KeyRange.OPEN_END);

    /** After these it is unknown whether the request was carried out. All of ours can be repeated. */
    private static final Set<EtcdError> PASSING = Set.of(
            EtcdError.TIMEOUT,
            EtcdError.TIMEOUT_LEADER_FAIL,
            EtcdError.DEADLINE_EXCEEDED,
            EtcdError.LEADER_CHANGED,
            EtcdError.NO_LEADER,
            EtcdError.STOPPED,
            EtcdError.TOO_MANY_REQUESTS);

    /** What was to be removed is gone already. */
    private static final Set<EtcdError> GONE = Set.of(
            EtcdError.LEASE_NOT_FOUND,
            EtcdError.USER_NOT_FOUND,
            EtcdError.ROLE_NOT_FOUND,
            EtcdError.MEMBER_NOT_FOUND,
            EtcdError.COMPACTED);

    private final Readiness readiness;
    private final ClusterLog log;

    Administrator(Readiness readiness, ClusterLog log) {
        this.readiness = readiness;
        this.log = log;
    }

    /** The same entry that the leader proposes when a lease has run out. */
    void revoke(long leaseId) {
        Response.LeaseTimeToLive lease =
                (Response.LeaseTimeToLive) answer((root, reply) -> root.timeToLive(leaseId, false, reply));
        if (lease.ttlSeconds() < 0) {
            throw new AkkadException("there is no lease " + leaseId + " (" + Long.toHexString(leaseId) + ")", null);
        }
        remove(new Request.LeaseRevoke(leaseId));
        readiness.awaitCaughtUp();
    }

    void removeEverything() {
        boolean wasFull = disarm(); // first, because a CORRUPT alarm refuses every write
        if (((Response.AuthStatus) answer(new AuthRequest.Status())).enabled()) {
            remove(new AuthRequest.Disable());
        }
        names(new AuthRequest.UserList()).forEach(user -> remove(new AuthRequest.UserDelete(user)));
        names(new AuthRequest.RoleList()).forEach(role -> remove(new AuthRequest.RoleDelete(role)));
        long revision = answer(new Request.DeleteRange(ALL_KEYS, false)).revision();
        revokeAll(((Response.LeaseLeases) answer(MemberAccess::leases)).ids());
        if (wasFull) { // otherwise the history would fill the quota again
            remove(new Request.Compact(revision, true));
            readiness.awaitCaughtUp();
            for (MemberAccess each : readiness.roots()) { // each judges the quota by its own store
                answer((leader, reply) -> each.defragment(reply));
            }
            disarm();
        }
        readiness.awaitCaughtUp();
    }

    /** Undoes what clients have added to the membership or updated in it. A removed member's id cannot return. */
    void restoreMembers(Map<Long, List<String>> peerUrlsOfFounders) {
        List<MemberRecord> members = readiness.leadingNode().members();
        for (MemberRecord member : members) { // first, because an added member may hold a founder's URL
            if (!peerUrlsOfFounders.containsKey(member.id())) {
                change(MemberChange.Kind.REMOVE, member.id(), List.of());
                // As in etcd, the same URL added within the same second would get the removed id, and be refused.
                readiness.awaitNextSecond();
            }
        }
        for (MemberRecord member : members) {
            List<String> peerUrls = peerUrlsOfFounders.get(member.id());
            if (peerUrls != null && !peerUrls.equals(member.peerUrls())) {
                change(MemberChange.Kind.UPDATE, member.id(), peerUrls);
            }
        }
        readiness.awaitCaughtUp();
    }

    private void change(MemberChange.Kind kind, long id, List<String> peerUrls) {
        requireDone(
                kind + " of member " + Long.toHexString(id),
                ask((root, reply) -> root.changeMembers(kind, id, peerUrls, reply)));
    }

    /** @return whether there was a NOSPACE alarm */
    private boolean disarm() {
        List<Response.AlarmMember> alarms = readiness.leadingNode().status().alarms();
        alarms.forEach(
                alarm -> remove(new Request.Alarm(Request.Alarm.Action.DEACTIVATE, alarm.memberId(), alarm.type())));
        return alarms.stream().anyMatch(alarm -> alarm.type() == Request.AlarmType.NOSPACE);
    }

    private List<String> names(Request query) {
        return ((Response.Names) answer(query)).names();
    }

    private void revokeAll(List<Long> leases) {
        for (int from = 0; from < leases.size(); from += REVOCATIONS_AT_ONCE) {
            MemberAccess root = readiness.root();
            Map<Request, CompletableFuture<Outcome>> asked = new LinkedHashMap<>();
            for (long id : leases.subList(from, Math.min(leases.size(), from + REVOCATIONS_AT_ONCE))) {
                CompletableFuture<Outcome> answer = new CompletableFuture<>();
                Request revoke = new Request.LeaseRevoke(id);
                asked.put(revoke, answer);
                root.submit(revoke, answer::complete);
            }
            asked.forEach((revoke, answer) -> {
                if (readiness.get(answer) instanceof Outcome.Refused) {
                    remove(revoke);
                }
            });
        }
    }

    private void remove(Request request) {
        requireDone(request.toString(), ask((root, reply) -> root.submit(request, reply)));
    }

    private void requireDone(String request, Outcome outcome) {
        if (outcome instanceof Outcome.Refused refused && !GONE.contains(refused.error())) {
            throw log.failure(request + " failed: " + refused.error().text());
        }
    }

    private Response answer(Request request) {
        return answer((root, reply) -> root.submit(request, reply));
    }

    private Response answer(BiConsumer<MemberAccess, Reply<Outcome>> call) {
        Outcome outcome = ask(call);
        if (outcome instanceof Outcome.Refused refused) {
            throw log.failure("the leader refused: " + refused.error().text());
        }
        return ((Outcome.Done) outcome).response();
    }

    private Outcome ask(BiConsumer<MemberAccess, Reply<Outcome>> call) {
        for (int tries = 1; ; tries++) {
            CompletableFuture<Outcome> answer = new CompletableFuture<>();
            call.accept(readiness.root(), answer::complete);
            Outcome outcome = readiness.get(answer);
            if (tries == TRIES_MAX
                    || !(outcome instanceof Outcome.Refused refused && PASSING.contains(refused.error()))) {
                return outcome;
            }
        }
    }
}
