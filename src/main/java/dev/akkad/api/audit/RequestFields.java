package dev.akkad.api.audit;

import dev.akkad.base.input.Secrets;
import dev.akkad.machine.Applied;
import dev.akkad.machine.auth.Amounts;
import dev.akkad.machine.auth.Permission;
import dev.akkad.machine.mvcc.Event;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.Capacity;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.request.StandbyRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** What the audit log says about a request and its effect. A kind that is not named here gets no field. */
final class RequestFields {
    static final int LISTED_MAX = 16;

    private RequestFields() {}

    /** Not for a transaction, whose fields depend on its response. */
    static void describe(AuditFields to, Request request) {
        if (request instanceof Request.Put put) {
            to.bytes("key", put.key()).id("lease", put.lease());
        } else if (request instanceof Request.DeleteRange delete) {
            to.range(delete.range());
        } else if (request instanceof Request.Range range) {
            to.range(range.range());
        } else if (request instanceof Request.LeaseGrant grant) {
            to.number("ttl", grant.ttlSeconds());
        } else if (request instanceof Request.LeaseRevoke revoke) {
            to.id("lease", revoke.id());
        } else if (request instanceof Request.Compact compact) {
            to.number("compacted", compact.revision());
        } else if (request instanceof Request.Alarm alarm) {
            to.text("action", alarm.action().name())
                    .text("alarm", alarm.type().name())
                    .id("member", alarm.memberId());
        } else if (request instanceof Request.SetDowngrade change) {
            to.text("version", change.downgrade().targetVersion());
        } else if (request instanceof Request.ReportBackup report) {
            to.text("action", report.backup().isExpected() ? "report" : "forget");
        } else if (request instanceof Request.PauseAutopilot pause) {
            to.text("action", pause.isPaused() ? "pause" : "resume");
        } else if (request instanceof AuthRequest.TenantChange change) {
            describeTenant(to.text("tenant", change.name()), change);
        } else if (request instanceof AuthRequest auth) {
            describeAuth(to, auth);
        } else if (request instanceof StandbyRequest.Transition transition) {
            to.text("mode", transition.mode().name()).number("bump", transition.bump());
        } else if (request instanceof StandbyRequest.Change) {
            to.text("action", request.getClass().getSimpleName());
        }
    }

    static void describe(AuditFields to, MemberChange change) {
        to.text("action", change.kind().name()).id("member", change.memberId());
        if (!change.peerUrls().isEmpty()) {
            to.text("peer-urls", Secrets.redact(String.join(",", change.peerUrls())));
        }
    }

    private static void describeTenant(AuditFields to, AuthRequest.TenantChange change) {
        switch (change) {
            case AuthRequest.TenantAdd add ->
                describeLimits(to.text("action", "add").bytes("prefix", add.prefix()), add.limits(), add.capacity());
            case AuthRequest.TenantUpdate update ->
                describeLimits(to.text("action", "update"), update.limits(), update.capacity());
            case AuthRequest.TenantRemove _ -> to.text("action", "remove");
        }
    }

    private static void describeLimits(AuditFields to, Amounts limits, Capacity capacity) {
        to.text("bytes-limit", limitText(limits.bytes()))
                .text("keys-limit", limitText(limits.keys()))
                .text("leases-limit", limitText(limits.leases()))
                .flag("forced", capacity.equals(Capacity.ANY));
    }

    private static String limitText(long limit) {
        if (limit == Amounts.UNCHANGED) {
            return "unchanged";
        }
        return limit == Amounts.UNLIMITED ? "none" : Long.toString(limit);
    }

    private static void describeAuth(AuditFields to, AuthRequest request) {
        if (request instanceof AuthRequest.UserAdd add) {
            to.text("user", add.name());
        } else if (request instanceof AuthRequest.UserDelete delete) {
            to.text("user", delete.name());
        } else if (request instanceof AuthRequest.UserChangePassword change) {
            to.text("user", change.name());
        } else if (request instanceof AuthRequest.UserGet get) {
            to.text("user", get.name());
        } else if (request instanceof AuthRequest.UserGrantRole grant) {
            to.text("user", grant.user()).text("role", grant.role());
        } else if (request instanceof AuthRequest.UserRevokeRole revoke) {
            to.text("user", revoke.user()).text("role", revoke.role());
        } else if (request instanceof AuthRequest.RoleAdd add) {
            to.text("role", add.name());
        } else if (request instanceof AuthRequest.RoleDelete delete) {
            to.text("role", delete.name());
        } else if (request instanceof AuthRequest.RoleGet get) {
            to.text("role", get.name());
        } else if (request instanceof AuthRequest.RoleGrantPermission grant) {
            Permission permission = grant.permission();
            to.text("role", grant.role())
                    .text("permission", permission.type().toString())
                    .range(new KeyRange(permission.key(), permission.end()));
        } else if (request instanceof AuthRequest.RoleRevokePermission revoke) {
            to.text("role", revoke.role()).range(new KeyRange(revoke.key(), revoke.end()));
        }
    }

    static void describe(AuditFields to, Response response) {
        if (response instanceof Response.LeaseGrant grant) {
            to.id("lease", grant.id());
        } else if (response instanceof Response.Range range) {
            to.number("count", range.count());
        } else if (response instanceof Response.Txn txn) {
            to.flag("succeeded", txn.succeeded());
        }
    }

    /** Only an entry that changed keys has a revision. The one in a response's header may be somebody else's. */
    static void describe(AuditFields to, Applied applied) {
        List<Event> events = applied.events();
        if (events.isEmpty()) {
            return;
        }
        if (applied.outcome() instanceof Outcome.Done done && done.response() instanceof Response.LeaseRevoke) {
            describeOps(
                    to,
                    "writes",
                    events,
                    applied.deletes(),
                    event -> new Request.DeleteRange(KeyRange.single(event.kv().key()), false));
        }
        if (applied.deletes() > 0) {
            to.number("deleted", applied.deletes());
        }
        long first = events.get(0).revision().main();
        if (first != applied.revision()) {
            to.number("first-revision", first);
        }
        to.number("revision", applied.revision());
    }

    /** Lists the first operations under {@code name}, and the number of all. */
    static <T> void describeOps(AuditFields to, String name, List<T> first, long total, Function<T, Request.Op> asOp) {
        List<AuditFields> listed = new ArrayList<>();
        for (T each : first.subList(0, Math.min(first.size(), LISTED_MAX))) {
            Request.Op op = asOp.apply(each);
            AuditFields fields = new AuditFields().text("op", op.getClass().getSimpleName());
            describe(fields, op);
            listed.add(fields);
        }
        if (!listed.isEmpty()) {
            to.list(name, listed).number(name + "-total", total);
        }
    }
}
