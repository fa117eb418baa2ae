package dev.akkad.api.console;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.akkad.base.Bytes;
import dev.akkad.machine.browse.Folders;
import dev.akkad.machine.browse.KeyBrowser;
import dev.akkad.machine.browse.PrefixSizes;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.KeyVersion;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Privilege;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.member.client.calls.Inspection;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The screen Keys. Every read is serializable, and reveals only keys that the caller may read. */
final class KeyRoutes {
    private static final int VALUE_BYTES_MAX = 256 * 1024;
    private static final int CHANGES_MAX = 50;
    private static final int RANGES_MAX = 50;
    private static final int LARGEST = 20;
    private static final int LARGEST_KEPT_PASSES = 10;
    private static final long PROGRESS_MILLIS = 250;
    private static final String OVERTAKEN = "A compaction has overtaken this read. Trying again.";

    private final Inspection member;
    private final Workers workers;
    /** On the thread of long reads only. */
    private @Nullable Largest largest;

    KeyRoutes(Inspection member, Workers workers) {
        this.member = member;
        this.workers = workers;
    }

    /** @param ranges the parts of the requested range that the caller may read */
    private record View(KeyBrowser keys, List<KeyRange> ranges, long revision) {
        Folders folders(boolean includesDeleted) {
            return keys.folders(ranges, revision, includesDeleted);
        }
    }

    /** Calls {@code read} with the revision that was asked for, on a worker's thread. */
    private void browse(Exchange exchange, KeyRange range, Consumer<View> read) {
        long asked = exchange.number("rev");
        member.browseReadable(
                exchange.caller(),
                range,
                exchange.then(done -> {}),
                (keys, ranges) -> workers.brief(exchange, () -> {
                    if (asked > keys.revision()) {
                        exchange.refuse(
                                EtcdError.FUTURE_REVISION,
                                text("Revision %,d does not exist yet. The newest is %,d.", asked, keys.revision()));
                    } else if (asked != 0 && asked < keys.compactRevision()) {
                        refuseCompacted(exchange, asked, keys.compactRevision());
                    } else {
                        read.accept(new View(keys, ranges, asked == 0 ? keys.revision() : asked));
                    }
                }));
    }

    private static void refuseCompacted(Exchange exchange, long asked, long oldest) {
        exchange.refuse(
                EtcdError.COMPACTED,
                text("Revision %,d has been compacted. The oldest one left is %,d.", asked, oldest));
    }

    private static String text(String format, long asked, long limit) {
        return String.format(Locale.ROOT, format, asked, limit);
    }

    /** Answers unless a compaction has overtaken the read, which may then have missed keys. */
    private static void answer(Exchange exchange, View view, ObjectNode json) {
        long compacted = view.keys().compactRevision();
        if (compacted > view.revision()) {
            exchange.fail(Exchange.UNAVAILABLE, OVERTAKEN);
        } else {
            exchange.answer(json.put("revision", view.revision()).put("compacted", compacted));
        }
    }

    void folders(Exchange exchange) {
        Bytes prefix = exchange.bytes("prefix");
        Bytes from = exchange.bytes("from");
        boolean includesDeleted = exchange.number("deleted") != 0;
        KeyRange range = KeyRange.prefixed(prefix);
        browse(exchange, range, view -> {
            Folders.Page page = view.folders(includesDeleted).list(prefix, from);
            ObjectNode json = Json.object().put("next", page.next() == null ? null : Json.key(page.next()));
            json.putArray("rows")
                    .addAll(page.rows().stream().map(KeyRoutes::json).toList());
            if (!view.ranges().equals(List.of(range))) {
                json.putObject("readable")
                        .put("total", view.ranges().size())
                        .putArray("ranges")
                        .addAll(view.ranges().stream()
                                .limit(RANGES_MAX)
                                .map(KeyRoutes::json)
                                .toList());
            }
            answer(exchange, view, json);
        });
    }

    private static ObjectNode json(Folders.Row row) {
        return Json.object()
                .put("name", Json.key(row.name()))
                .put("cut", Json.isCut(row.name()))
                .put("folder", row.isFolder())
                .put("keys", row.isFolder() ? row.keys() : 0)
                .put("deleted", row.deleted())
                .put("more", row.hasMore())
                .put("bytes", row.bytes())
                .put("moreBytes", row.hasMoreBytes());
    }

    private static ObjectNode json(KeyRange range) {
        return Json.object()
                .put("key", Json.key(range.key()))
                .put("end", Json.key(range.end()))
                .put("prefix", range.equals(KeyRange.prefixed(range.key())));
    }

    void history(Exchange exchange) {
        Bytes key = exchange.bytes("key");
        browse(exchange, KeyRange.single(key), view -> {
            List<KeyVersion> changes = view.keys().history(key, view.revision(), CHANGES_MAX + 1);
            ObjectNode json = Json.object().put("more", changes.size() > CHANGES_MAX);
            ArrayNode rows = json.putArray("changes");
            changes.stream()
                    .limit(CHANGES_MAX)
                    .forEach(change -> rows.addObject()
                            .put("revision", change.modRevision())
                            .put("version", change.version()));
            answer(exchange, view, json);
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
                view -> sum(exchange, view, prefix, new Folders.Size(0, 0, Bytes.EMPTY)));
    }

    /** In turns, so that two viewers share the thread. */
    private void sum(Exchange exchange, View view, Bytes prefix, Folders.Size before) {
        workers.lengthy(exchange, () -> {
            long until = member.clock().monotonicMillis() + PROGRESS_MILLIS;
            Folders.Size total = before;
            while (total.next() != null && member.clock().monotonicMillis() < until) {
                Folders.Size step = view.folders(false).size(prefix, total.next());
                total = new Folders.Size(total.keys() + step.keys(), total.bytes() + step.bytes(), step.next());
            }
            ObjectNode json = Json.object()
                    .put("keys", total.keys())
                    .put("bytes", total.bytes())
                    .put("done", total.next() == null);
            if (total.next() == null) {
                answer(exchange, view, json);
            } else {
                Folders.Size soFar = total;
                exchange.later(() -> {
                    exchange.line(json.toString());
                    member.member()
                            .as(exchange.caller())
                            .authorize(
                                    Privilege.AUTHENTICATED,
                                    exchange.then(loggedIn -> sum(exchange, view, prefix, soFar)));
                });
            }
        });
    }

    /**
     * The result of a pass over the store.
     *
     * @param at when it began, by the wall clock
     * @param keptUntil by the monotonic clock
     */
    private record Largest(ArrayNode folders, long revision, long compacted, long at, long keptUntil) {
        /** A compaction changes what takes room at once, and writes only by and by. */
        boolean serves(KeyBrowser keys, long now) {
            return compacted == keys.compactRevision() && (revision == keys.revision() || now < keptUntil);
        }
    }

    /** What fills the store. A pass may be slow, so its result serves all viewers for ten times as long as it took. */
    void largest(Exchange exchange) {
        member.browse(
                exchange.caller(),
                KeyRange.prefixed(Bytes.EMPTY),
                exchange.then(done -> {}),
                keys -> workers.lengthy(exchange, () -> {
                    Largest kept = largest;
                    Largest found =
                            kept != null && kept.serves(keys, member.clock().monotonicMillis()) ? kept : pass(keys);
                    largest = found;
                    if (found.compacted() != keys.compactRevision()) {
                        exchange.fail(Exchange.UNAVAILABLE, OVERTAKEN);
                        return;
                    }
                    ObjectNode json = Json.object().set("folders", found.folders());
                    boolean isOutdated = found.equals(kept) && found.revision() != keys.revision();
                    exchange.answer(isOutdated ? json.put("outdated", found.at()) : json);
                }));
    }

    private Largest pass(KeyBrowser keys) {
        long revision = keys.revision();
        long compacted = keys.compactRevision();
        long at = member.clock().wallMillis();
        long began = member.clock().monotonicMillis();
        ArrayNode rows = Json.object().arrayNode();
        keys.sizes(PrefixSizes.Query.largest(LARGEST))
                .forEach(folder -> rows.addObject()
                        .put("name", Json.key(folder.name()))
                        .put("keys", folder.keys())
                        .put("live", folder.liveBytes())
                        .put("history", folder.historyBytes()));
        long ended = member.clock().monotonicMillis();
        return new Largest(rows, revision, compacted, at, ended + LARGEST_KEPT_PASSES * (ended - began));
    }
}
