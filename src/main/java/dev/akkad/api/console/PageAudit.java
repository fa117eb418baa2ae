package dev.akkad.api.console;

import dev.akkad.api.audit.AuditLog;
import dev.akkad.api.call.Remote;
import dev.akkad.base.net.http.RequestHead;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.Outcome;
import dev.akkad.member.client.Reply;
import dev.akkad.member.client.calls.Inspection;
import org.jspecify.annotations.Nullable;

/** Audits the page's logins, denials and reads like those of the client port. @param log null = none */
record PageAudit(Inspection member, @Nullable AuditLog log) {
    private record Viewer(String client, String remote, String method) implements AuditLog.Caller {}

    Reply<Outcome> login(Exchange exchange, String name, Reply<Outcome> reply) {
        return log == null ? reply : log.login(viewer(exchange), name, reply);
    }

    void read(Exchange exchange) {
        AuditLog audit = log;
        if (audit != null) {
            Viewer viewer = viewer(exchange);
            KeyRange range = range(exchange);
            exchange.onDecided(refusal -> audit.read(viewer, range, refusal.orElse(null)));
        }
    }

    private Viewer viewer(Exchange exchange) {
        RequestHead request = exchange.request();
        Remote remote = Remote.of(request.channel());
        String user = member.member().user(exchange.caller());
        return new Viewer(
                user.isEmpty() ? remote.name() : user, remote.address(), request.method() + " " + request.path());
    }

    /** Each route takes one of the two parameters and ignores the other, which must not mislead the log. */
    private static @Nullable KeyRange range(Exchange exchange) {
        try {
            return switch (exchange.request().path()) {
                case "/api/value", "/api/download", "/api/history" -> KeyRange.single(exchange.bytes("key"));
                case "/api/folders", "/api/size", "/api/follow" -> KeyRange.prefixed(exchange.bytes("prefix"));
                default -> null;
            };
        } catch (IllegalArgumentException malformed) {
            return null; // the route refuses it
        }
    }
}
