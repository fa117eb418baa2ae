package dev.akkad.server.config;

import dev.akkad.base.SizeLimits;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.member.runtime.settings.QueueLimits;
import dev.akkad.server.flags.FlagValues;
import dev.akkad.server.flags.StartupException;
import java.time.Duration;
import java.util.List;

/** Reads the limits of requests, the log, the store and the heap. */
record LimitFlags(FlagValues values, List<String> warnings) {
    private static final long REQUEST_BYTES_RECOMMENDED = 10L << 20;
    private static final long QUOTA_BYTES_DEFAULT = 2L << 30;

    /** So that the sum of two counts and an index cannot overflow. */
    private static final long ENTRIES_MAX = Long.MAX_VALUE / 4;

    MemberSettings.Limits read() {
        long quota = values.number("quota-backend-bytes");
        long requestBytes = values.number("max-request-bytes");
        if (requestBytes > REQUEST_BYTES_RECOMMENDED) {
            warnings.add("exceeded recommended request limit: --max-request-bytes=" + requestBytes);
        }
        HeapPlan plan = HeapPlan.ofThisProcess();
        long logBytesMax = plan.logBytes();
        SizeLimits sizes = plan.sizes();
        return new MemberSettings.Limits(
                quota == 0 ? QUOTA_BYTES_DEFAULT : Math.max(0, quota),
                requestBytesMax(sizes, plan),
                values.count("max-txn-ops"),
                Math.min(values.number("snapshot-count"), ENTRIES_MAX),
                Math.min(values.number("snapshot-catchup-entries"), ENTRIES_MAX),
                logBytesMax,
                QueueLimits.forLog(logBytesMax),
                sizes,
                new MemberSettings.Heap(
                        plan,
                        values.bool("enforce-heap-limit"),
                        values.durationAtLeast("compaction-hold-timeout", Duration.ZERO)));
    }

    /** A generous flag is common and seldom used up, so it is lowered to what the heap allows, not refused. */
    private int requestBytesMax(SizeLimits sizes, HeapPlan plan) {
        long asked = Math.min(values.number("max-request-bytes"), SizeLimits.REQUEST_BYTES_MAX);
        if (asked == 0) { // etcd runs, but never serves
            throw StartupException.settings("--max-request-bytes=0 (expected: at least 1)");
        }
        if (asked < values.number("max-request-bytes")) {
            warnings.add("--max-request-bytes is lowered to its maximum of " + asked);
        }
        if (asked > sizes.entryBytesMax()) {
            warnings.add("--max-request-bytes=" + asked + " needs a heap of more than "
                    + (asked * HeapPlan.HEAP_PER_ENTRY >> 20) + " MiB (-Xmx in AKKAD_JAVA_OPTS); requests above "
                    + sizes.entryBytesMax() + " bytes are refused");
        } else if (asked > plan.concurrentRequestBytes()) {
            warnings.add("requests of --max-request-bytes=" + asked + " at several members at once need a heap of "
                    + (asked * HeapPlan.HEAP_PER_CONCURRENT_REQUEST >> 20) + " MiB (-Xmx in AKKAD_JAVA_OPTS)");
        }
        return (int) Math.min(asked, sizes.entryBytesMax());
    }
}
