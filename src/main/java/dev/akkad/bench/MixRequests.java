package dev.akkad.bench;

import com.google.protobuf.ByteString;
import dev.akkad.machine.wire.pb.etcdserverpb.Compare;
import dev.akkad.machine.wire.pb.etcdserverpb.DeleteRangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.PutRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RequestOp;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchCreateRequest;
import java.util.ArrayList;
import java.util.List;

/** Keys and requests in the shapes that a Kubernetes API server sends, under a prefix that no real one uses. */
final class MixRequests {
    static final List<String> RESOURCES = List.of("pods", "configmaps", "secrets");
    static final String EVENTS = "events";

    static final String ROOT = "bench-registry/";
    private static final int NAMESPACES = 20;

    static final ByteString HEALTH = ByteString.copyFromUtf8(ROOT + "health");
    static final ByteString COMPACTED = ByteString.copyFromUtf8(ROOT + "compact_rev_key");

    private MixRequests() {}

    static ByteString object(int number) {
        return key(RESOURCES.get(number % RESOURCES.size()), "namespace-" + number % NAMESPACES + "/object-" + number);
    }

    static ByteString key(String resource, String name) {
        return ByteString.copyFromUtf8(ROOT + resource + "/" + name);
    }

    private static ByteString end(String resource) {
        return ByteString.copyFromUtf8(ROOT + resource + (char) ('/' + 1));
    }

    static RangeRequest get(ByteString key) {
        return RangeRequest.newBuilder().setKey(key).setLimit(1).build();
    }

    static RangeRequest.Builder all(String resource) {
        return RangeRequest.newBuilder().setKey(key(resource, "")).setRangeEnd(end(resource));
    }

    static RequestOp put(ByteString key, ByteString value, long lease) {
        return RequestOp.newBuilder()
                .setRequestPut(
                        PutRequest.newBuilder().setKey(key).setValue(value).setLease(lease))
                .build();
    }

    static RequestOp delete(ByteString key) {
        return RequestOp.newBuilder()
                .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key))
                .build();
    }

    /** Makes the change if the key was last changed at this revision (0: is absent), and else reads the key. */
    static TxnRequest ifUnchanged(ByteString key, long revision, RequestOp change) {
        return guarded(
                Compare.newBuilder()
                        .setKey(key)
                        .setTarget(Compare.CompareTarget.MOD)
                        .setModRevision(revision),
                change);
    }

    /** How API servers agree on which of them compacts. */
    static TxnRequest claimCompaction(long version, long revision, List<Compare> conditions) {
        return guarded(
                        Compare.newBuilder()
                                .setKey(COMPACTED)
                                .setTarget(Compare.CompareTarget.VERSION)
                                .setVersion(version),
                        put(COMPACTED, ByteString.copyFromUtf8(Long.toString(revision)), 0))
                .toBuilder()
                .addAllCompare(conditions)
                .build();
    }

    private static TxnRequest guarded(Compare.Builder equal, RequestOp change) {
        return TxnRequest.newBuilder()
                .addCompare(equal.setResult(Compare.CompareResult.EQUAL))
                .addSuccess(change)
                .addFailure(RequestOp.newBuilder()
                        .setRequestRange(RangeRequest.newBuilder().setKey(equal.getKey())))
                .build();
    }

    /** One watch for each resource, and one for the key of compaction. */
    static List<WatchCreateRequest> watches(long fromRevision) {
        WatchCreateRequest.Builder watch = WatchCreateRequest.newBuilder().setStartRevision(fromRevision);
        List<WatchCreateRequest> watches = new ArrayList<>();
        watches.add(watch.setKey(COMPACTED).build());
        watch.setPrevKv(true).setProgressNotify(true);
        List<String> watched = new ArrayList<>(RESOURCES);
        watched.add(EVENTS);
        for (String resource : watched) {
            watches.add(
                    watch.setKey(key(resource, "")).setRangeEnd(end(resource)).build());
        }
        return watches;
    }
}
