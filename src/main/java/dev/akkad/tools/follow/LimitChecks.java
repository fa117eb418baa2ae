package dev.akkad.tools.follow;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.akkad.base.SizeLimits;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.wire.pb.etcdserverpb.Compare;
import dev.akkad.machine.wire.pb.etcdserverpb.StatusRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.KvCalls;
import dev.akkad.tools.client.Rpcs.MaintenanceCalls;
import dev.akkad.tools.session.MetricsPage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds what the source allows and the target does not. No call reports the limits of requests, so they are probed with
 * transactions that compare an empty key: a member refuses those in any case, before its log, and its reason tells.
 */
record LimitChecks(Roster source, Roster target) {
    /** Their transaction stays below the smallest limit on messages. */
    private static final int OPERATIONS_MAX = 1 << 17;

    /** Just above the default limit on messages. */
    private static final int PROBE_BYTES_MIN = (2 << 20) + 1024;

    private static final int PROBE_BYTES_MAX = 80 << 20;
    private static final Pattern MESSAGE_LIMIT = Pattern.compile("larger than max \\(\\d+ vs\\. (\\d+)\\)");
    private static final String QUOTA = "etcd_server_quota_backend_bytes";
    private static final String AUTO_COMPACTION = "akkad_auto_compaction_enabled";

    private interface Limit {
        /** {@link Long#MAX_VALUE} if there is none, or it is beyond the probes. */
        long of(Roster.Node node) throws RpcException, InterruptedException;
    }

    List<Risk> operations() throws RpcException, InterruptedException {
        return compare("--max-txn-ops", LimitChecks::operationsMax);
    }

    List<Risk> requestBytes() throws RpcException, InterruptedException {
        return compare("--max-request-bytes", LimitChecks::requestBytesMax);
    }

    List<Risk> quota() throws RpcException, InterruptedException {
        return compare("--quota-backend-bytes", LimitChecks::quotaBytes);
    }

    private List<Risk> compare(String flag, Limit limit) throws RpcException, InterruptedException {
        long allowed = 0;
        for (Roster.Node node : source.voters()) {
            allowed = Math.max(allowed, limit.of(node));
        }
        List<Risk> risks = new ArrayList<>();
        for (Roster.Node node : target.voters()) {
            long found = limit.of(node);
            if (found < allowed) {
                risks.add(Risk.failure(
                        "%s has %s=%d, and the source %s"
                                .formatted(node.title(), flag, found, allowed == Long.MAX_VALUE ? "far more" : allowed),
                        "Restart it with the source's " + flag + "."));
            }
        }
        return risks;
    }

    private static long operationsMax(Roster.Node node) throws RpcException, InterruptedException {
        int accepted = 0;
        int refused = 1 << 8;
        while (accepts(node, refused)) {
            if (refused == OPERATIONS_MAX) {
                return Long.MAX_VALUE;
            }
            accepted = refused;
            refused *= 2;
        }
        while (refused - accepted > 1) {
            int middle = (accepted + refused) >>> 1;
            if (accepts(node, middle)) {
                accepted = middle;
            } else {
                refused = middle;
            }
        }
        return accepted;
    }

    private static boolean accepts(Roster.Node node, int operations) throws RpcException, InterruptedException {
        RpcException refusal = probe(node, Collections.nCopies(operations, Compare.getDefaultInstance()));
        if (!isForEmptyKey(refusal) && !refusal.text().equals(EtcdError.TOO_MANY_OPS.text())) {
            throw refusal;
        }
        return isForEmptyKey(refusal);
    }

    private static long requestBytesMax(Roster.Node node) throws RpcException, InterruptedException {
        for (int bytes = PROBE_BYTES_MIN; bytes <= PROBE_BYTES_MAX; bytes *= 2) {
            ByteString value = UnsafeByteOperations.unsafeWrap(new byte[bytes]);
            RpcException refusal =
                    probe(node, List.of(Compare.newBuilder().setValue(value).build()));
            Matcher limit = MESSAGE_LIMIT.matcher(refusal.text());
            if (limit.find()) {
                return Long.parseLong(limit.group(1)) - SizeLimits.MESSAGE_OVERHEAD_BYTES;
            } else if (!isForEmptyKey(refusal)) {
                throw refusal;
            }
        }
        return Long.MAX_VALUE;
    }

    private static boolean isForEmptyKey(RpcException refusal) {
        return refusal.text().equals(EtcdError.EMPTY_KEY.text());
    }

    private static RpcException probe(Roster.Node node, List<Compare> compares) throws InterruptedException {
        try {
            node.client().callOnce(KvCalls.TXN, TxnRequest.newBuilder().addAllCompare(compares));
            throw new IllegalStateException(node.title() + " accepts an empty key");
        } catch (RpcException e) {
            return e;
        }
    }

    /** etcd 3.5 has the quota only in its metrics; if those are out of reach, it counts as the default. */
    private static long quotaBytes(Roster.Node node) throws RpcException, InterruptedException {
        long reported = node.client()
                .call(MaintenanceCalls.STATUS, StatusRequest.newBuilder())
                .getDbSizeQuota();
        long quota = reported != 0
                ? reported
                : node.metrics().map(page -> (long) page.value(QUOTA)).orElse(0L);
        return quota < 0 ? Long.MAX_VALUE : quota == 0 ? 2L << 30 : quota;
    }

    List<Risk> compaction() {
        List<MetricsPage> pages = ClientChecks.pages(source.voters());
        if (pages.isEmpty()
                || pages.size() < source.voters().size()
                || !source.missing().isEmpty()) {
            return List.of(Risk.warning(
                    "without the /metrics of all its members, the source's automatic compaction is unknown",
                    "Give the target the source's --auto-compaction flags."));
        }
        if (!compactsItself(pages)) {
            return List.of();
        }
        if (!target.cluster().hasStandbyState()) {
            return List.of(Risk.failure(
                    "the source compacts automatically, and etcd must not before the cut-over",
                    "Restart its members with the source's --auto-compaction flags afterwards."));
        }
        return target.voters().stream()
                .filter(node -> node.metrics()
                        .filter(page -> page.value(AUTO_COMPACTION) > 0)
                        .isEmpty())
                .map(node -> Risk.failure(
                        "the source compacts without being asked, and " + node.title() + " would not",
                        "Restart it with the source's --auto-compaction-mode and --auto-compaction-retention."))
                .toList();
    }

    /**
     * etcd does not show its flags. But even the member that started last has applied more compactions than clients
     * have asked any member for.
     */
    private static boolean compactsItself(List<MetricsPage> pages) {
        if (pages.stream().anyMatch(page -> page.has(AUTO_COMPACTION))) {
            return pages.stream().anyMatch(page -> page.value(AUTO_COMPACTION) > 0);
        }
        double asked = pages.stream()
                .mapToDouble(page -> page.value("grpc_server_started_total", ClientChecks.label("Compact")))
                .sum();
        return pages.stream()
                .allMatch(page ->
                        page.value("etcd_debugging_mvcc_index_compaction_pause_duration_milliseconds_count") > asked);
    }
}
