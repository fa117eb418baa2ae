package dev.akkad.tools.backup.run;

import com.google.protobuf.ByteString;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.machine.wire.pb.mvccpb.Event;
import dev.akkad.store.level.DamagedException;
import dev.akkad.tools.backup.Catalog;
import dev.akkad.tools.backup.Comparison;
import dev.akkad.tools.backup.Name;
import dev.akkad.tools.backup.Repository;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.daemon.Source;
import dev.akkad.tools.print.Prefixes;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Tells by content whether a cluster was restored from a backup's past, for etcd and for snapshot files, which name no
 * parent. Even after a compaction each key has its last put, with its revisions. Most of those that can be compared
 * must equal the stored changes, which needs no private key.
 */
record RestoredKeys(Repository repository, Catalog catalog, Source source) {
    private static final int PAGE_KEYS = 5_000;
    private static final int PAGES_MAX = 40;
    private static final int GENERATIONS_MAX = 3;
    private static final int OBJECTS_MAX = 100;

    boolean exist() throws IOException, RpcException, InterruptedException {
        NavigableMap<Long, ByteString> keys = keysByRevision();
        long newest = catalog.newestGeneration();
        for (long generation = newest; generation > Math.max(0, newest - GENERATIONS_MAX); generation--) {
            int balance = 0;
            for (Name name : candidates(generation, keys)) {
                balance += evidenceOf(name, keys);
            }
            if (balance > 0) {
                return true;
            }
        }
        return false;
    }

    /** In pages, because etcd reads all values to sort a range. */
    private NavigableMap<Long, ByteString> keysByRevision() throws RpcException, InterruptedException {
        NavigableMap<Long, ByteString> keys = new TreeMap<>();
        RangeRequest.Builder request = RangeRequest.newBuilder()
                .setKey(Prefixes.ALL)
                .setRangeEnd(Prefixes.ALL)
                .setKeysOnly(true)
                .setLimit(PAGE_KEYS);
        for (int pages = 0; pages < PAGES_MAX; pages++) {
            RangeResponse page = source.read(request);
            page.getKvsList()
                    .forEach(kv -> keys.merge(
                            kv.getModRevision(),
                            kv.getKey(),
                            (one, other) -> one.equals(other) ? one : ByteString.EMPTY));
            if (!page.getMore()) {
                break;
            }
            request.setKey(page.getKvs(page.getKvsCount() - 1).getKey());
        }
        keys.values().removeIf(ByteString::isEmpty); // the order of a transaction's puts is not known
        return keys;
    }

    /** First those that end with such a put: an encrypted object has a fingerprint of its last revision only. */
    private List<Name> candidates(long generation, NavigableMap<Long, ByteString> keys) {
        NavigableSet<Name> changes = catalog.all(Name.Kind.CHANGES, generation);
        Stream<Name> endings = changes.stream().filter(name -> {
            Name next = changes.higher(name);
            return next == null || keys.containsKey(next.revision() - 1);
        });
        Stream<Name> others = keys.keySet().stream()
                .flatMap(revision -> Stream.ofNullable(changes.floor(Name.changes(generation, revision))));
        return Stream.concat(Stream.of(Name.start(generation)), Stream.concat(endings, others))
                .distinct()
                .limit(OBJECTS_MAX)
                .toList();
    }

    /** 1 for an equal put, -1 for another, and 0 if nothing can be compared. */
    private int evidenceOf(Name name, NavigableMap<Long, ByteString> keys)
            throws IOException, RpcException, InterruptedException {
        Comparison stored;
        try {
            stored = repository.comparison(name);
        } catch (DamagedException e) {
            return 0; // a verification reports it
        }
        Map.Entry<Long, ByteString> key = keys.floorEntry(stored.header().getRevision());
        if (key == null || !stored.hasEvents() || stored.skipTo(key.getKey()) != key.getKey()) {
            return 0;
        }
        List<Event> put = source.read(RangeRequest.newBuilder().setKey(key.getValue())).getKvsList().stream()
                .map(kv -> Event.newBuilder().setKv(kv).build())
                .toList();
        if (!stored.accepts(put)) {
            return -1;
        }
        return stored.isDone() || stored.header().getRecipients() == 0 ? 1 : 0;
    }
}
