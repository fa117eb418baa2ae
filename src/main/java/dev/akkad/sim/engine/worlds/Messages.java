package dev.akkad.sim.engine.worlds;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import dev.akkad.machine.wire.pb.etcdserverpb.CompactionRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.CompactionResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.Compare;
import dev.akkad.machine.wire.pb.etcdserverpb.DeleteRangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.DeleteRangeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseGrantRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseGrantResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseKeepAliveRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseKeepAliveResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseRevokeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseRevokeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseTimeToLiveRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseTimeToLiveResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.PutRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.PutResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.RequestOp;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import dev.akkad.machine.wire.pb.v3electionpb.CampaignRequest;
import dev.akkad.machine.wire.pb.v3electionpb.CampaignResponse;
import dev.akkad.machine.wire.pb.v3electionpb.LeaderRequest;
import dev.akkad.machine.wire.pb.v3electionpb.LeaderResponse;
import dev.akkad.machine.wire.pb.v3electionpb.ProclaimRequest;
import dev.akkad.machine.wire.pb.v3electionpb.ProclaimResponse;
import dev.akkad.machine.wire.pb.v3electionpb.ResignRequest;
import dev.akkad.machine.wire.pb.v3electionpb.ResignResponse;
import dev.akkad.machine.wire.pb.v3lockpb.LockRequest;
import dev.akkad.machine.wire.pb.v3lockpb.LockResponse;
import dev.akkad.machine.wire.pb.v3lockpb.UnlockRequest;
import dev.akkad.machine.wire.pb.v3lockpb.UnlockResponse;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The messages that a story and its checks understand, and their words. Other methods are told by name. */
final class Messages {
    private static final int CHARS_MAX = 40;
    private static final int ITEMS_MAX = 3;
    private static final int QUOTED_BYTES_MAX = 256;

    private record Parsers(Parser<? extends Message> request, Parser<? extends Message> response) {}

    private static final Map<String, Parsers> BY_METHOD = Map.ofEntries(
            method("etcdserverpb.KV/Range", RangeRequest.parser(), RangeResponse.parser()),
            method("etcdserverpb.KV/Put", PutRequest.parser(), PutResponse.parser()),
            method("etcdserverpb.KV/DeleteRange", DeleteRangeRequest.parser(), DeleteRangeResponse.parser()),
            method("etcdserverpb.KV/Txn", TxnRequest.parser(), TxnResponse.parser()),
            method("etcdserverpb.KV/Compact", CompactionRequest.parser(), CompactionResponse.parser()),
            method("etcdserverpb.Watch/Watch", WatchRequest.parser(), WatchResponse.parser()),
            method("etcdserverpb.Lease/LeaseGrant", LeaseGrantRequest.parser(), LeaseGrantResponse.parser()),
            method(
                    "etcdserverpb.Lease/LeaseKeepAlive",
                    LeaseKeepAliveRequest.parser(),
                    LeaseKeepAliveResponse.parser()),
            method("etcdserverpb.Lease/LeaseRevoke", LeaseRevokeRequest.parser(), LeaseRevokeResponse.parser()),
            method(
                    "etcdserverpb.Lease/LeaseTimeToLive",
                    LeaseTimeToLiveRequest.parser(),
                    LeaseTimeToLiveResponse.parser()),
            method("v3lockpb.Lock/Lock", LockRequest.parser(), LockResponse.parser()),
            method("v3lockpb.Lock/Unlock", UnlockRequest.parser(), UnlockResponse.parser()),
            method("v3electionpb.Election/Campaign", CampaignRequest.parser(), CampaignResponse.parser()),
            method("v3electionpb.Election/Proclaim", ProclaimRequest.parser(), ProclaimResponse.parser()),
            method("v3electionpb.Election/Resign", ResignRequest.parser(), ResignResponse.parser()),
            method("v3electionpb.Election/Leader", LeaderRequest.parser(), LeaderResponse.parser()),
            method("v3electionpb.Election/Observe", LeaderRequest.parser(), LeaderResponse.parser()));

    private Messages() {}

    private static Map.Entry<String, Parsers> method(
            String name, Parser<? extends Message> request, Parser<? extends Message> response) {
        return Map.entry(name, new Parsers(request, response));
    }

    static @Nullable Message request(String method, byte[] bytes) {
        Parsers parsers = BY_METHOD.get(method);
        return parsers == null ? null : parse(parsers.request(), bytes);
    }

    static @Nullable Message response(String method, byte[] bytes) {
        Parsers parsers = BY_METHOD.get(method);
        return parsers == null ? null : parse(parsers.response(), bytes);
    }

    private static @Nullable Message parse(Parser<? extends Message> parser, byte[] bytes) {
        try {
            return parser.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            return null; // the member refuses it too
        }
    }

    /** The revision that a write has made; 0 if it changed nothing or is no write. */
    static long made(@Nullable Message response) {
        if (response instanceof PutResponse put) {
            return put.getHeader().getRevision();
        }
        if (response instanceof DeleteRangeResponse deleted && deleted.getDeleted() > 0) {
            return deleted.getHeader().getRevision();
        }
        if (response instanceof TxnResponse txn && changes(txn)) {
            return txn.getHeader().getRevision();
        }
        return 0;
    }

    private static boolean changes(TxnResponse txn) {
        return txn.getResponsesList().stream()
                .anyMatch(op -> op.hasResponsePut()
                        || op.getResponseDeleteRange().getDeleted() > 0
                        || op.hasResponseTxn() && changes(op.getResponseTxn()));
    }

    /** The puts and deletes of a request, on whichever branch. */
    static Stream<Message> writes(@Nullable Message request) {
        if (request instanceof TxnRequest txn) {
            return Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
                    .flatMap(op -> writes(inner(op)));
        }
        return request instanceof PutRequest || request instanceof DeleteRangeRequest
                ? Stream.of(request)
                : Stream.empty();
    }

    static Message inner(RequestOp op) {
        return switch (op.getRequestCase()) {
            case REQUEST_PUT -> op.getRequestPut();
            case REQUEST_DELETE_RANGE -> op.getRequestDeleteRange();
            case REQUEST_TXN -> op.getRequestTxn();
            case REQUEST_RANGE, REQUEST_NOT_SET -> op.getRequestRange();
        };
    }

    static String asked(String method, @Nullable Message request) {
        if (request instanceof RangeRequest range) {
            return (range.getRangeEnd().isEmpty() ? "reads " : "lists ") + text(range.getKey());
        }
        if (request instanceof PutRequest put) {
            return "puts " + text(put.getKey()) + " = " + text(put.getValue())
                    + (put.getLease() == 0 ? "" : " with " + lease(put.getLease()));
        }
        if (request instanceof DeleteRangeRequest delete) {
            return "deletes " + text(delete.getKey());
        }
        if (request instanceof TxnRequest txn) {
            return some(txn.getSuccessList(), op -> asked(method, inner(op)))
                    + (txn.getCompareCount() == 0 ? "" : ", if " + some(txn.getCompareList(), Messages::condition));
        }
        if (request instanceof WatchRequest watch && watch.hasCreateRequest()) {
            long from = watch.getCreateRequest().getStartRevision();
            return "watches " + text(watch.getCreateRequest().getKey()) + (from == 0 ? "" : " from revision " + from);
        }
        if (request instanceof CompactionRequest compact) {
            return "compacts up to revision " + compact.getRevision();
        }
        return askedOfLeaseOrLock(method, request);
    }

    private static String askedOfLeaseOrLock(String method, @Nullable Message request) {
        if (request instanceof LeaseGrantRequest grant) {
            return "asks for a lease of " + grant.getTTL() + " s";
        }
        if (request instanceof LeaseKeepAliveRequest renew) {
            return "renews " + lease(renew.getID());
        }
        if (request instanceof LeaseRevokeRequest revoke) {
            return "revokes " + lease(revoke.getID());
        }
        if (request instanceof LeaseTimeToLiveRequest left) {
            return "asks for the time left of " + lease(left.getID());
        }
        if (request instanceof LockRequest lock) {
            return "locks " + text(lock.getName()) + " with " + lease(lock.getLease());
        }
        if (request instanceof UnlockRequest unlock) {
            return "unlocks " + text(unlock.getKey());
        }
        if (request instanceof CampaignRequest campaign) {
            return "campaigns for " + text(campaign.getName()) + " with " + lease(campaign.getLease());
        }
        if (request instanceof ProclaimRequest proclaim) {
            return "proclaims " + text(proclaim.getLeader().getKey()) + " = " + text(proclaim.getValue());
        }
        if (request instanceof ResignRequest resign) {
            return "resigns " + text(resign.getLeader().getKey());
        }
        if (request instanceof LeaderRequest leader) {
            return (method.endsWith("Observe") ? "observes" : "asks for") + " the leader of " + text(leader.getName());
        }
        return "calls " + method.substring(method.indexOf('.') + 1);
    }

    /** In hexadecimal, as in etcdctl and in the keys of locks. */
    static String lease(long id) {
        return "lease " + Long.toHexString(id);
    }

    private static String condition(Compare compare) {
        String key = text(compare.getKey());
        String relation = switch (compare.getResult()) {
            case GREATER -> " > ";
            case LESS -> " < ";
            case NOT_EQUAL -> " != ";
            default -> " = ";
        };
        return switch (compare.getTarget()) {
            case MOD -> "the revision of " + key + relation + compare.getModRevision();
            case CREATE -> "the first revision of " + key + relation + compare.getCreateRevision();
            case VERSION -> "the version of " + key + relation + compare.getVersion();
            case VALUE -> key + relation + text(compare.getValue());
            default -> "the lease of " + key + relation + compare.getLease();
        };
    }

    static String answered(@Nullable Message response) {
        if (response instanceof RangeResponse range) {
            return range.getKvsCount() == 0
                    ? (range.getCount() == 0 ? "nothing" : range.getCount() + " keys")
                    : entries(range.getKvsList());
        }
        if (response instanceof TxnResponse txn && !txn.getSucceeded()) {
            return "the condition does not hold" + (made(txn) > 0 ? "; else-branch done at revision " + made(txn) : "");
        }
        if (response instanceof WatchResponse watch) {
            return watch.getCompactRevision() > 0
                    ? "compacted up to revision " + watch.getCompactRevision()
                    : watch.getEventsCount() == 0
                            ? "at revision " + watch.getHeader().getRevision()
                            : some(watch.getEventsList(), event -> entry(event.getKv()));
        }
        if (response instanceof LeaseKeepAliveResponse alive) {
            return alive.getTTL() > 0 ? alive.getTTL() + " s more" : "it has ended";
        }
        if (response instanceof LeaseGrantResponse granted) {
            return lease(granted.getID());
        }
        if (response instanceof LeaseTimeToLiveResponse left) {
            return left.getTTL() < 0 ? "it has ended" : left.getTTL() + " s";
        }
        if (response instanceof CampaignResponse won) {
            return "elected, with revision " + won.getLeader().getRev();
        }
        if (response instanceof LeaderResponse leader) {
            return entry(leader.getKv());
        }
        return made(response) > 0 ? "done at revision " + made(response) : "done";
    }

    static String entries(List<KeyValue> entries) {
        return some(entries, Messages::entry);
    }

    /** Those that a failure's message might quote. */
    static List<String> keysAndValues(List<KeyValue> entries) {
        return entries.stream()
                .flatMap(kv -> Stream.of(kv.getKey(), kv.getValue()))
                .filter(bytes -> !bytes.isEmpty() && bytes.size() <= QUOTED_BYTES_MAX)
                .map(ByteString::toStringUtf8)
                .toList();
    }

    private static String entry(KeyValue kv) {
        return text(kv.getKey()) + (kv.getVersion() == 0 ? " deleted" : " = " + text(kv.getValue())) + " (revision "
                + kv.getModRevision() + ")";
    }

    private static <T> String some(List<T> items, Function<T, String> words) {
        return items.stream().limit(ITEMS_MAX).map(words).collect(Collectors.joining(", "))
                + (items.size() > ITEMS_MAX ? " and " + (items.size() - ITEMS_MAX) + " more" : "");
    }

    static String text(ByteString bytes) {
        String begin = bytes.substring(0, Math.min(bytes.size(), CHARS_MAX)).toStringUtf8();
        return begin.replaceAll("\\p{Cntrl}", "?") + (bytes.size() > CHARS_MAX ? "..." : "");
    }
}
