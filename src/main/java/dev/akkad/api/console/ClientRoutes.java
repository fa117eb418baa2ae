package dev.akkad.api.console;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.akkad.api.usage.TopClients;
import dev.akkad.api.usage.Usage;
import java.util.concurrent.TimeUnit;

/** The Clients screen: this member's top clients. */
record ClientRoutes(TopClients top) {
    void clients(Exchange exchange) {
        TopClients.Report report = top.report(System.nanoTime());
        ObjectNode answer = Json.object().put("seconds", report.seconds());
        ArrayNode clients = answer.putArray("clients");
        report.clients().forEach(row -> write(row, clients.addObject()));
        write(report.others(), answer.putObject("others"));
        exchange.answer(answer);
    }

    private static void write(TopClients.Row row, ObjectNode to) {
        Usage usage = row.usage();
        to.put("name", row.client())
                .put("calls", usage.calls())
                .put("errors", usage.errors())
                .put("bytesIn", usage.bytesIn())
                .put("bytesOut", usage.bytesOut())
                .put("readMicros", TimeUnit.NANOSECONDS.toMicros(usage.readNanos()))
                .put("delayedMicros", TimeUnit.NANOSECONDS.toMicros(usage.delayedNanos()))
                .put("limited", usage.limited())
                .put("watches", row.watches());
        ArrayNode prefixes = to.putArray("prefixes");
        row.prefixes()
                .forEach(each -> prefixes.addObject()
                        .put("prefix", each.prefix().utf8())
                        .put("calls", each.usage().calls())
                        .put("bytes", each.usage().bytes()));
    }
}
