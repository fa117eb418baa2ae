package dev.akkad.api.audit;

import dev.akkad.base.Bytes;
import dev.akkad.base.heap.Reservation;
import dev.akkad.machine.Machine;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Privilege;
import dev.akkad.machine.request.Request;
import dev.akkad.member.client.MemberAccess;
import dev.akkad.member.client.Reply;
import dev.akkad.member.client.SnapshotStream;
import dev.akkad.member.client.SnapshotStreamListener;
import dev.akkad.member.client.WatchListener;
import dev.akkad.member.client.WatchStream;
import dev.akkad.member.client.auth.Credentials;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The member as one call uses it, with a line for each request. Requests are audited, not calls: a lock makes several,
 * and the last may come after the call has ended.
 */
public final class AuditedMember implements MemberAccess {
    private final MemberAccess member;
    private final AuditLog log;
    private final AuditLog.Caller caller;
    /** A change that the member stops following when its client leaves. Used on the call's event loop. */
    private @Nullable AuditedReply maintenance;

    public AuditedMember(MemberAccess member, AuditLog log, AuditLog.Caller caller) {
        this.member = member;
        this.log = log;
        this.caller = caller;
    }

    static boolean isChange(Request request) {
        return request instanceof Request.Alarm alarm
                ? alarm.action() != Request.Alarm.Action.GET
                : !Machine.isReadOnly(request);
    }

    public void onCallEnd() {
        if (maintenance != null) {
            maintenance.abandon();
        }
    }

    private AuditedReply change(Reply<Outcome> reply) {
        return new AuditedReply(log, caller, true, true, reply);
    }

    private AuditedReply maintenance(Reply<Outcome> reply) {
        maintenance = change(reply);
        return maintenance;
    }

    private AuditedReply read(Reply<Outcome> reply) {
        return new AuditedReply(log, caller, false, log.policy().includesReads(), reply);
    }

    private AuditedReply ifDenied(Reply<Outcome> reply) {
        return new AuditedReply(log, caller, false, false, reply);
    }

    @Override
    public void submit(Request request, Reply<Outcome> reply) {
        boolean isChange = isChange(request);
        AuditedReply audited = request instanceof Request.Compact compact && compact.physical()
                ? maintenance(reply)
                : new AuditedReply(log, caller, isChange, log.policy().includes(isChange, request), reply);
        audited.describe(request);
        member.submit(request, audited);
    }

    @Override
    public void authorize(Privilege privilege, Reply<Outcome> reply) {
        member.authorize(privilege, ifDenied(reply));
    }

    @Override
    public void authenticate(String name, String password, Reply<Outcome> reply) {
        member.authenticate(name, password, log.login(caller, name, reply));
    }

    @Override
    public void addUser(String name, String password, boolean noPassword, Reply<Outcome> reply) {
        AuditedReply audited = change(reply);
        audited.fields().text("user", name);
        member.addUser(name, password, noPassword, audited);
    }

    @Override
    public void changePassword(String name, String password, Reply<Outcome> reply) {
        AuditedReply audited = change(reply);
        audited.fields().text("user", name);
        member.changePassword(name, password, audited);
    }

    @Override
    public void keepAlive(long leaseId, Reply<Outcome> reply) {
        AuditedReply audited = ifDenied(reply);
        audited.fields().id("lease", leaseId);
        member.keepAlive(leaseId, audited);
    }

    @Override
    public void timeToLive(long leaseId, boolean keys, Reply<Outcome> reply) {
        AuditedReply audited = read(reply);
        audited.fields().id("lease", leaseId);
        member.timeToLive(leaseId, keys, audited);
    }

    @Override
    public void leases(Reply<Outcome> reply) {
        member.leases(read(reply));
    }

    @Override
    public void hashKv(long revision, Reply<Outcome> reply) {
        member.hashKv(revision, read(reply));
    }

    @Override
    public void hash(Reply<Outcome> reply) {
        member.hash(read(reply));
    }

    @Override
    public void defragment(Reply<Outcome> reply) {
        member.defragment(maintenance(reply));
    }

    @Override
    public void changeMembers(MemberChange.Kind kind, long memberId, List<String> peerUrls, Reply<Outcome> reply) {
        AuditedReply audited = maintenance(reply);
        RequestFields.describe(audited.fields(), new MemberChange(kind, memberId, peerUrls));
        member.changeMembers(kind, memberId, peerUrls, audited);
    }

    @Override
    public void moveLeader(long memberId, Reply<Outcome> reply) {
        AuditedReply audited = maintenance(reply);
        audited.fields().id("member", memberId);
        member.moveLeader(memberId, audited);
    }

    @Override
    public void resign(Reply<Outcome> reply) {
        member.resign(maintenance(reply));
    }

    @Override
    public SnapshotStream openSnapshotStream(SnapshotStreamListener listener) {
        return member.openSnapshotStream(new SnapshotStreamListener() {
            @Override
            public void onOpened(long bytes, String storageVersion) {
                caller.onIdentified();
                log.add(caller, AuditResult.OK.addTo(new AuditFields().number("bytes", bytes)));
                listener.onOpened(bytes, storageVersion);
            }

            @Override
            public Reservation memory() {
                return listener.memory();
            }

            @Override
            public void onPiece(Bytes piece) {
                listener.onPiece(piece);
            }

            @Override
            public void onFailed(EtcdError error) {
                log.add(caller, AuditResult.refused(new AuditFields(), error, false));
                listener.onFailed(error);
            }
        });
    }

    /** The caller pairs watches with their responses, and reports them to {@link AuditLog#watch}. */
    @Override
    public WatchStream openWatch(WatchListener listener) {
        return member.openWatch(listener);
    }

    @Override
    public boolean permitsWatch(KeyRange range) {
        return member.permitsWatch(range);
    }

    @Override
    public MemberAccess as(Credentials other) {
        return new AuditedMember(member.as(other), log, caller);
    }

    @Override
    public void linearize(Reply<Outcome> reply) {
        member.linearize(reply);
    }
}
