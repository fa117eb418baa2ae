package dev.akkad.bench;

import com.google.protobuf.ByteString;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.pb.etcdserverpb.CompactionRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.Compare;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseGrantRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RequestOp;
import dev.akkad.machine.wire.pb.etcdserverpb.StatusRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnResponse;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import dev.akkad.tools.client.Connection;
import dev.akkad.tools.client.OneCall;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.KvCalls;
import dev.akkad.tools.client.Rpcs.LeaseCalls;
import dev.akkad.tools.client.Rpcs.MaintenanceCalls;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** The operations of an API server, and what it remembers between them. Used on one event loop. */
final class MixCalls {
    private static final int PAGE_KEYS = 500;
    private static final int EVENT_BYTES_MAX = 500;
    private static final int LEASE_SECONDS = 15;
    /** An API server reuses a lease for a twentieth of its time to live, and for a thousand objects at most. */
    private static final long LEASE_REUSE_NANOS = TimeUnit.SECONDS.toNanos(LEASE_SECONDS) / 20;

    private static final int LEASE_OBJECTS_MAX = 1_000;
    /** Five minutes in an API server, which no measurement would see. */
    private static final long COMPACTION_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Values values;
    private final List<Compare> mayCompact;
    private final SplittableRandom random;
    private final WatchStream watches;
    /** When each object was last changed; 0 while it is deleted. */
    private final long[] revisions;

    private long revision;
    private long lease;
    private long leaseNanos;
    private int leaseObjects = LEASE_OBJECTS_MAX;
    private long events;
    private long compactionNanos = System.nanoTime();
    private long compactionRevision;
    private long compactionVersion;

    /** @param mayCompact what must hold at each compaction */
    MixCalls(int objects, int valueLength, List<Compare> mayCompact, SplittableRandom random, WatchStream watches) {
        this.values = Values.of(valueLength);
        this.mayCompact = mayCompact;
        this.random = random;
        this.watches = watches;
        this.revisions = new long[objects];
    }

    /** Watches from the latest revision on, which is also the first to compact at. */
    CompletableFuture<Void> watch() {
        compactionRevision = revision;
        return watches.begin(MixRequests.watches(revision + 1));
    }

    /** One operation, drawn by the shares that docs/reference/benchmarks.md lists. */
    CompletableFuture<?> any(Connection connection, long nowNanos) {
        if (nowNanos - compactionNanos >= 0) {
            compactionNanos = nowNanos + COMPACTION_NANOS;
            return compact(connection);
        }
        int object = random.nextInt(revisions.length);
        String resource = MixRequests.RESOURCES.get(object % MixRequests.RESOURCES.size());
        int percent = random.nextInt(100);
        if (percent < 40) {
            return write(connection, object);
        } else if (percent < 45) {
            return change(connection, object, MixRequests.delete(MixRequests.object(object)), false)
                    .thenCompose(deleted -> write(connection, object));
        } else if (percent < 55) {
            return event(connection, nowNanos);
        } else if (percent < 85) {
            return range(connection, MixRequests.get(MixRequests.object(object)));
        } else if (percent < 93) {
            // A consistent read from the watch cache: learn the revision, then ask the watches to reach it.
            return range(connection, MixRequests.get(MixRequests.key(resource, "")))
                    .thenRun(watches::askForProgress);
        }
        return rare(connection, resource, percent);
    }

    private CompletableFuture<?> rare(Connection connection, String resource, int percent) {
        RangeRequest.Builder all = MixRequests.all(resource);
        return switch (percent) {
            case 93, 94 -> pages(connection, all.setLimit(PAGE_KEYS));
            case 95 -> stream(connection, all);
            case 96 -> range(connection, all.setCountOnly(true).build());
            case 97 -> range(connection, all.setKeysOnly(true).build());
            case 98 -> range(connection, MixRequests.get(MixRequests.HEALTH));
            default -> OneCall.make(connection, MaintenanceCalls.STATUS, StatusRequest.getDefaultInstance());
        };
    }

    /** Creates or updates an object. A conflict is no error: it tells the object's revision. */
    CompletableFuture<Void> write(Connection connection, int object) {
        return change(connection, object, MixRequests.put(MixRequests.object(object), value(values.length()), 0), true);
    }

    private CompletableFuture<Void> change(Connection connection, int object, RequestOp change, boolean remains) {
        var request = MixRequests.ifUnchanged(MixRequests.object(object), revisions[object], change);
        return OneCall.make(connection, KvCalls.TXN, request).thenAccept(response -> {
            long now = response.getHeader().getRevision();
            revision = Math.max(revision, now);
            if (response.getSucceeded()) {
                revisions[object] = remains ? now : 0;
            } else {
                revisions[object] = found(response).getModRevision();
            }
        });
    }

    /** What a failed transaction has read; all zero if the key is absent. */
    private static KeyValue found(TxnResponse response) {
        return response.getResponses(0).getResponseRange().getKvsList().stream()
                .findFirst()
                .orElse(KeyValue.getDefaultInstance());
    }

    private ByteString value(int length) {
        return ByteString.copyFrom(values.pool(), values.offset(random), length);
    }

    /** Creates an object that goes when its lease expires. */
    private CompletableFuture<?> event(Connection connection, long nowNanos) {
        if (leaseObjects < LEASE_OBJECTS_MAX && nowNanos - leaseNanos < LEASE_REUSE_NANOS) {
            leaseObjects++;
            return createEvent(connection);
        }
        var grant = LeaseGrantRequest.newBuilder().setTTL(LEASE_SECONDS).build();
        return OneCall.make(connection, LeaseCalls.GRANT, grant).thenCompose(granted -> {
            lease = granted.getID();
            leaseNanos = nowNanos;
            leaseObjects = 1;
            return createEvent(connection);
        });
    }

    private CompletableFuture<TxnResponse> createEvent(Connection connection) {
        ByteString key = MixRequests.key(MixRequests.EVENTS, Long.toHexString(lease) + "." + events++);
        RequestOp put = MixRequests.put(key, value(Math.min(values.length(), EVENT_BYTES_MAX)), lease);
        return OneCall.make(connection, KvCalls.TXN, MixRequests.ifUnchanged(key, 0, put));
    }

    private static CompletableFuture<?> range(Connection connection, RangeRequest request) {
        return OneCall.make(connection, KvCalls.RANGE, request);
    }

    /** Reads page after page, all at the revision of the first. */
    private static CompletableFuture<Void> pages(Connection connection, RangeRequest.Builder request) {
        return OneCall.make(connection, KvCalls.RANGE, request.build()).thenCompose(page -> {
            if (!page.getMore() || page.getKvsCount() == 0) {
                return CompletableFuture.completedFuture(null);
            }
            if (request.getRevision() == 0) {
                request.setRevision(page.getHeader().getRevision());
            }
            ByteString last = page.getKvs(page.getKvsCount() - 1).getKey();
            return pages(connection, request.setKey(last.concat(ByteString.copyFrom(new byte[1]))));
        });
    }

    /** Servers before etcd 3.7 have no RangeStream, and are asked for pages. */
    private static CompletableFuture<Void> stream(Connection connection, RangeRequest.Builder request) {
        return OneCall.make(connection, KvCalls.RANGE_STREAM, request.build())
                .thenAccept(first -> {})
                .exceptionallyCompose(failure -> status(failure) == GrpcCode.UNIMPLEMENTED
                        ? pages(connection, request.setLimit(PAGE_KEYS))
                        : CompletableFuture.failedFuture(failure));
    }

    /** Compacts at the revision of the time before, unless another has claimed this turn or begun to use the store. */
    private CompletableFuture<Void> compact(Connection connection) {
        long at = compactionRevision;
        compactionRevision = revision;
        return OneCall.make(connection, KvCalls.TXN, MixRequests.claimCompaction(compactionVersion, at, mayCompact))
                .thenCompose(claim -> {
                    if (!claim.getSucceeded()) {
                        compactionVersion = found(claim).getVersion();
                        return CompletableFuture.completedFuture(null);
                    }
                    compactionVersion++;
                    var request = CompactionRequest.newBuilder().setRevision(at).build();
                    return OneCall.make(connection, KvCalls.COMPACT, request)
                            .thenAccept(compacted -> {})
                            .exceptionallyCompose(MixCalls::unlessCompacted);
                });
    }

    private static CompletableFuture<Void> unlessCompacted(Throwable failure) {
        return text(failure).endsWith("required revision has been compacted")
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.failedFuture(failure);
    }

    static GrpcCode status(Throwable failure) {
        return cause(failure) instanceof RpcException rpc ? rpc.code() : GrpcCode.UNKNOWN;
    }

    static String text(Throwable failure) {
        return cause(failure) instanceof RpcException rpc
                ? rpc.text()
                : cause(failure).toString();
    }

    private static Throwable cause(Throwable failure) {
        Throwable cause = failure.getCause();
        return failure instanceof CompletionException && cause != null ? cause : failure;
    }
}
