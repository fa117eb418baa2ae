package dev.akkad.machine;

import dev.akkad.machine.kv.KvApplier;
import dev.akkad.machine.mvcc.Keyspace;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.request.StandbyRequest;
import dev.akkad.machine.storage.BackupRecord;
import dev.akkad.machine.storage.CompactionRecords;
import dev.akkad.machine.storage.MetaRecords;

/** The last layer of the apply chain: dispatches each kind of request. */
final class RequestApplier implements Applier {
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
        return switch (request) {
            case Request.Put put -> kv.put(put);
            case Request.DeleteRange delete -> kv.deleteRange(delete);
            case Request.Range range -> kv.range(range);
            case Request.Txn txn -> kv.txn(txn);
            case Request.Missing _ -> new Outcome.Refused(EtcdError.KEY_NOT_FOUND);
            case Request.Compact compact -> compact(compact);
            case Request.LeaseGrant grant -> leases.grant(grant);
            case Request.LeaseRevoke revoke -> leases.revoke(revoke);
            case Request.LeaseCheckpoint checkpoint -> leases.checkpoint(checkpoint);
            case Request.Alarm alarm -> alarm(alarm);
            case AuthRequest.Change change -> changeAuth(change);
            case Request.PublishMember publish -> publish(publish);
            case Request.SetClusterVersion set -> setClusterVersion(set);
            case Request.SetDowngrade set -> setDowngrade(set);
            case Request.ReportBackup report -> reportBackup(report);
            case Request.SetHistory set -> setHistory(set);
            case Request.PauseAutopilot pause -> pauseAutopilot(pause);
            // Queries are not in the log, and StandbyLayer applies its own requests.
            case AuthRequest.Query _, StandbyRequest _ -> throw new AssertionError("cannot apply " + request);
        };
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
