package dev.akkad.page;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.akkad.base.Bytes;
import dev.akkad.machine.EtcdError;
import dev.akkad.machine.KeyBrowser;
import dev.akkad.machine.Request;
import dev.akkad.machine.Response;
import dev.akkad.member.node.Inspection;
import dev.akkad.mvcc.KeyRange;
import dev.akkad.mvcc.KeyValue;
import dev.akkad.mvcc.KeyVersion;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The screen Keys. Every read is serializable and needs the permission that a range of those keys would need. */
final class KeyRoutes {
    private static final int VALUE_BYTES_MAX = 256 * 1024;
    private static final int CHANGES_MAX = 50;
    private static final int LARGEST = 3;
    private static final long LARGEST_KEPT_MILLIS = 60_000;
    private static final long PROGRESS_MILLIS = 250;

    private final Inspection member;
    private final Workers workers;
    /** On the thread of long reads only. */
    private @Nullable ObjectNode largest;

    private long largestMillis;

    KeyRoutes(Inspection member, Workers workers) {
        this.member = member;
        this.workers = workers;
    }

    /** Calls {@code read} with the revision that was asked for, on a worker's thread. */
    private void browse(Exchange exchange, KeyRange range, BiConsumer<KeyBrowser, Long> read) {
        long asked = exchange.number("rev");
        member.browse(
                exchange.caller(),
                range,
                exchange.then(done -> {}),
                keys -> workers.brief(exchange, () -> {
                    if (asked > keys.revision()) {
                        exchange.refuse(EtcdError.FUTURE_REVISION);
                    } else if (asked != 0 && asked < keys.compactRevision()) {
                        exchange.refuse(EtcdError.COMPACTED);
                    } else {
                        read.accept(keys, asked == 0 ? keys.revision() : asked);
                    }
                }));
    }

    /** Answers unless a compaction has overtaken the read, which may then have missed keys. */
    private static void answer(Exchange exchange, KeyBrowser keys, long revision, ObjectNode json) {
        if (keys.compactRevision() > revision) {
            exchange.refuse(EtcdError.COMPACTED);
        } else {
            exchange.answer(json.put("revision", revision).put("compacted", keys.compactRevision()));
        }
    }

    void folders(Exchange exchange) {
        Bytes prefix = exchange.bytes("prefix");
        Bytes from = exchange.bytes("from");
        browse(exchange, KeyRange.prefixed(prefix), (keys, revision) -> {
            KeyBrowser.Page page = keys.list(prefix, from, revision);
            ObjectNode json = Json.object().put("next", page.next() == null ? null : Json.key(page.next()));
            ArrayNode rows = json.putArray("rows");
            page.rows()
                    .forEach(row -> rows.addObject()
                            .put("name", Json.key(row.name()))
                            .put("cut", Json.isCut(row.name()))
                            .put("keys", row.keys())
                            .put("more", row.hasMore()));
            answer(exchange, keys, revision, json);
        });
    }

    void history(Exchange exchange) {
        Bytes key = exchange.bytes("key");
        browse(exchange, KeyRange.single(key), (keys, revision) -> {
            List<KeyVersion> changes = keys.history(key, revision, CHANGES_MAX + 1);
            ObjectNode json = Json.object().put("more", changes.size() > CHANGES_MAX);
            ArrayNode rows = json.putArray("changes");
            changes.stream()
                    .limit(CHANGES_MAX)
                    .forEach(change -> rows.addObject()
                            .put("revision", change.modRevision())
                            .put("version", change.version()));
            answer(exchange, keys, revision, json);
        });
    }

    void value(Exchange exchange) {
        read(
                exchange,
                kv -> exchange.answer(Json.object()
                        .put("revision", kv.modRevision())
                        .put("created", kv.createRevision())
                        .put("version", kv.version())
                        .put("lease", kv.lease() == 0 ? "" : Long.toHexString(kv.lease()))
                        .put("size", kv.value().length())
                        .put("value", Json.bytes(kv.value(), VALUE_BYTES_MAX))));
    }

    void download(Exchange exchange) {
        read(exchange, kv -> exchange.download(kv.value()));
    }

    private void read(Exchange exchange, Consumer<KeyValue> then) {
        Request get = new Request.Range(
                KeyRange.single(exchange.bytes("key")), exchange.number("rev"), true, Request.RangeOptions.DEFAULT);
        member.member().as(exchange.caller()).submit(get, exchange.then(response -> {
            List<KeyValue> found = ((Response.Range) response).kvs();
            if (found.isEmpty()) {
                exchange.fail(Exchange.NOT_FOUND, "There is no such key at this revision.");
            } else {
                then.accept(found.get(0));
            }
        }));
    }

    /** Adds up the bytes below a prefix, reports as it goes, and ends with the viewer. */
    void size(Exchange exchange) {
        Bytes prefix = exchange.bytes("prefix");
        browse(
                exchange,
                KeyRange.prefixed(prefix),
                (keys, revision) -> sum(exchange, keys, prefix, revision, new KeyBrowser.Size(0, 0, Bytes.EMPTY)));
    }

    /** In turns, so that two viewers share the thread. */
    private void sum(Exchange exchange, KeyBrowser keys, Bytes prefix, long revision, KeyBrowser.Size before) {
        workers.lengthy(exchange, () -> {
            long until = member.clock().monotonicMillis() + PROGRESS_MILLIS;
            KeyBrowser.Size total = before;
            while (total.next() != null && member.clock().monotonicMillis() < until) {
                KeyBrowser.Size step = keys.size(prefix, total.next(), revision);
                total = new KeyBrowser.Size(total.keys() + step.keys(), total.bytes() + step.bytes(), step.next());
            }
            ObjectNode json = Json.object()
                    .put("keys", total.keys())
                    .put("bytes", total.bytes())
                    .put("done", total.next() == null);
            if (total.next() == null) {
                answer(exchange, keys, revision, json);
            } else {
                exchange.later(() -> exchange.line(json.toString()));
                sum(exchange, keys, prefix, revision, total);
            }
        });
    }

    /** What fills the store. The pass is slow, so its result serves all viewers for a minute. */
    void largest(Exchange exchange) {
        browse(
                exchange,
                KeyRange.prefixed(Bytes.EMPTY),
                (keys, revision) -> workers.lengthy(exchange, () -> {
                    if (largest == null || member.clock().monotonicMillis() - largestMillis > LARGEST_KEPT_MILLIS) {
                        long compacted = keys.compactRevision();
                        ObjectNode json = Json.object();
                        ArrayNode rows = json.putArray("folders");
                        keys.largestFolders(LARGEST)
                                .forEach(folder -> rows.addObject()
                                        .put("name", Json.key(folder.getKey()))
                                        .put("bytes", folder.getValue()));
                        if (keys.compactRevision() != compacted) {
                            exchange.refuse(EtcdError.COMPACTED);
                            return;
                        }
                        largest = json;
                        largestMillis = member.clock().monotonicMillis();
                    }
                    exchange.answer(largest);
                }));
    }
}
