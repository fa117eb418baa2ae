package dev.akkad.api.console;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.akkad.machine.auth.Amounts;
import dev.akkad.machine.tenant.TenantUsage;
import dev.akkad.member.client.Occupancy;
import dev.akkad.member.client.calls.Inspection;
import java.util.function.Consumer;

/** The screen Usage: the tenants that the viewer may see, and for root the clients that hold leases. */
record UsageRoutes(Inspection member, Workers workers) {
    private static final int OWNERS_SHOWN = 20;

    void tenants(Exchange exchange) {
        inspect(exchange, occupancy -> {
            ObjectNode json = Json.object();
            ArrayNode rows = json.putArray("tenants");
            occupancy.tenants().forEach(usage -> write(usage, rows.addObject()));
            exchange.answer(json);
        });
    }

    private static void write(TenantUsage usage, ObjectNode to) {
        Amounts limits = usage.tenant().limits();
        to.put("name", usage.tenant().name())
                .put("prefix", Json.key(usage.tenant().prefix()))
                .put("history", usage.historyBytes());
        write(usage.used().bytes(), limits.bytes(), to.putObject("bytes"));
        write(usage.used().keys(), limits.keys(), to.putObject("keys"));
        write(usage.used().leases(), limits.leases(), to.putObject("leases"));
        usage.warnings().forEach(to.putArray("warnings")::add);
    }

    private static void write(long used, long limit, ObjectNode to) {
        to.put("used", used).put("limit", limit == Amounts.UNLIMITED ? null : Long.valueOf(limit));
    }

    void owners(Exchange exchange) {
        inspect(exchange, occupancy -> {
            ObjectNode json =
                    Json.object().put("total", occupancy.browser().leases().count());
            ArrayNode rows = json.putArray("owners");
            occupancy
                    .browser()
                    .leases()
                    .largestOwners(OWNERS_SHOWN)
                    .forEach(owner -> rows.addObject().put("name", owner.name()).put("leases", owner.leases()));
            exchange.answer(json);
        });
    }

    private void inspect(Exchange exchange, Consumer<Occupancy> read) {
        member.occupancy(member.member().user(exchange.caller()))
                .ifPresentOrElse(
                        occupancy -> workers.brief(exchange, () -> read.accept(occupancy)),
                        () -> exchange.fail(Exchange.UNAVAILABLE, "This member is loading its data. Try again."));
    }
}
