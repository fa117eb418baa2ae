package dev.akkad.machine;

import dev.akkad.base.Dispatch;
import dev.akkad.machine.kv.KvApplier;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.request.StandbyRequest;
import dev.akkad.machine.storage.BackupRecord;
import dev.akkad.machine.storage.CompactionRecords;
import dev.akkad.machine.storage.MetaRecords;
import dev.akkad.mvcc.Keyspace;

/** The last layer of the apply chain: dispatches each kind of request. */
final class RequestApplier implements Applier {
    private static final Dispatch<RequestApplier, Request, Outcome> APPLY =
            Dispatch.<RequestApplier, Request, Outcome>over(Request.class)
                    .on(Request.Put.class, (applier, put) -> applier.kv.put(put))
                    .on(Request.DeleteRange.class, (applier, delete) -> applier.kv.deleteRange(delete))
                    .on(Request.Range.class, (applier, range) -> applier.kv.range(range))
                    .on(Request.Txn.class, (applier, txn) -> applier.kv.txn(txn))
                    .on(Request.Missing.class, (applier, missing) -> new Outcome.Refused(EtcdError.KEY_NOT_FOUND))
                    .on(Request.Compact.class, RequestApplier::compact)
                    .on(Request.LeaseGrant.class, (applier, grant) -> applier.leases.grant(grant))
                    .on(Request.LeaseRevoke.class, (applier, revoke) -> applier.leases.revoke(revoke))
                    .on(Request.LeaseCheckpoint.class, (applier, request) -> applier.leases.checkpoint(request))
                    .on(Request.Alarm.class, RequestApplier::alarm)
                    .onEach(AuthRequest.Change.class, RequestApplier::changeAuth)
                    .onEach(AuthRequest.Query.class, (applier, query) -> unexpected(query))
                    .onEach(StandbyRequest.class, (applier, request) -> unexpected(request))
                    .on(Request.PublishMember.class, RequestApplier::publish)
                    .on(Request.SetClusterVersion.class, RequestApplier::setClusterVersion)
                    .on(Request.SetDowngrade.class, RequestApplier::setDowngrade)
                    .on(Request.ReportBackup.class, RequestApplier::reportBackup)
                    .on(Request.SetHistory.class, RequestApplier::setHistory)
                    .on(Request.PauseAutopilot.class, RequestApplier::pauseAutopilot)
                    .build();

    private final Keyspace keyspace;
    private final CompactionRecords compactions;
    private final KvApplier kv;
    private final LeaseApplier leases;
    private final Alarms alarms;
    private final Members members;
    private final AuthApplier auth;
    private final BackupRecord backup;
    private final MetaRecords meta;

    RequestApplier(
            Keyspace keyspace,
            CompactionRecords compactions,
            KvApplier kv,
            LeaseApplier leases,
            Alarms alarms,
            Members members,
            AuthApplier auth,
            BackupRecord backup,
            MetaRecords meta) {
        this.keyspace = keyspace;
        this.compactions = compactions;
        this.kv = kv;
        this.leases = leases;
        this.alarms = alarms;
        this.members = members;
        this.auth = auth;
        this.backup = backup;
        this.meta = meta;
    }

    @Override
    public Outcome apply(Request request) {
        return APPLY.apply(this, request);
    }

    /** Queries are not in the log, and {@link StandbyLayer} applies its own requests. */
    private static Outcome unexpected(Request request) {
        throw new AssertionError("cannot apply " + request);
    }

    private Outcome compact(Request.Compact compact) {
        if (compact.revision() <= keyspace.compactRevision()) {
            return new Outcome.Refused(EtcdError.COMPACTED);
        }
        if (compact.revision() > keyspace.revision()) {
            return new Outcome.Refused(EtcdError.FUTURE_REVISION);
        }
        compactions.scheduled(compact.revision());
        keyspace.compact(compact.revision());
        return new Outcome.Done(new Response.Compact(keyspace.revision()));
    }

    private Outcome alarm(Request.Alarm alarm) {
        return new Outcome.Done(new Response.Alarm(keyspace.revision(), alarms.apply(alarm)));
    }

    private Outcome publish(Request.PublishMember publish) {
        members.publish(publish);
        return done();
    }

    private Outcome setClusterVersion(Request.SetClusterVersion set) {
        members.setClusterVersion(set.version());
        members.raiseProtocol(set.protocol());
        return done();
    }

    private Outcome setDowngrade(Request.SetDowngrade set) {
        members.setDowngrade(set.downgrade());
        return done();
    }

    private Outcome reportBackup(Request.ReportBackup report) {
        backup.set(report.backup());
        return done();
    }

    private Outcome setHistory(Request.SetHistory set) {
        meta.lineage().apply(set, keyspace.revision());
        if (set.step() == Request.SetHistory.Step.FORCE && set.lineage().bump() > 0) {
            keyspace.bump(set.lineage().bump());
            return compact(new Request.Compact(keyspace.revision(), false));
        }
        return done();
    }

    private Outcome changeAuth(AuthRequest.Change change) {
        if (change instanceof AuthRequest.Disable) {
            meta.declineAuth();
        }
        return auth.apply(change);
    }

    private Outcome pauseAutopilot(Request.PauseAutopilot pause) {
        meta.setAutopilotPaused(pause.isPaused());
        return done();
    }

    private Outcome done() {
        return new Outcome.Done(new Response.Done(keyspace.revision()));
    }
}
