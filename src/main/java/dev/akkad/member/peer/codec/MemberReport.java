package dev.akkad.member.peer.codec;

import dev.akkad.base.LaterField;
import dev.akkad.base.heap.HeapPlan;
import java.util.List;

/**
 * What one member says about itself at one moment. Below 4 KiB, whatever the member holds. New fields should
 * be numbers or booleans, which older releases skip without loading Jackson.
 *
 * <p>Whoever constructs a report names each argument in a comment, which ErrorProne compares with the component's name.
 *
 * @param role a {@code RoleName} in lower case, {@code learner}, or {@code starting} until its state is whole
 * @param leader 0 = none known
 * @param durable the last index that its journal has synced
 * @param lastTerms the terms of its last entries, up to {@code lastIndex}
 * @param revision 0 while it is starting
 * @param syncMicros the 99th percentile of its journal's recent writes
 * @param mailbox the longest queue of any of its actors
 * @param heard the peers that answer its pings
 * @param stalls what held it up in the last minute; empty = nothing
 * @param pageUrl empty = it serves no page
 * @param version akkad's
 * @param priority {@code --leader-priority}
 * @param replica whether it is a learner with {@code --replica}
 * @param lag entries that it knows to be committed and has not applied
 * @param readsPerSecond the mean since its previous report
 * @param callsPerSecond client calls; like errors and latency, the mean since its previous report
 * @param liveBytes of the current version of every key
 * @param inUseBytes the same with history; the rest of {@code sizeBytes} is compacted and not yet freed
 * @param stuckMillis for how long it has had entries to apply, and applied none
 * @param storeStuckMillis for how long it has had changes to store, and stored none
 * @param slowWatchersMillis for how long some watcher has been behind without a break
 * @param elections the unplanned ones that it knows of in the last ten minutes
 * @param clientCertificateExpiry in milliseconds since 1970; like the peer port's, 0 unless its renewal is due
 * @param lastElectionTerm of the last of {@code elections}; 0 = none
 * @param filesAside whether {@code member.damaged} exists
 * @param lacksJoinCredentials whether authentication is on, and it has nothing to rejoin with
 * @param autopilotWait why its autopilot has waited for {@code autopilotWaitMillis}; empty = it is not waiting
 * @param failedGuards a bit for each {@code Guard}
 * @param roomBytes what its disk can take of tombstones; 0 = it limits no delete
 * @param medianMicros like {@code p99Micros}, of the calls since its previous report
 * @param heapBytes the size of its heap
 * @param heapDataBytes what the data take of that, by its account
 * @param enforcesHeap whether it refuses writes at the limit of the heap
 * @param loginWaitMillis for how long its oldest login has waited for bcrypt
 * @param fullBudget which budget of its heap has been full for some seconds, and who holds it; empty = none
 */
public record MemberReport(
        String role,
        long term,
        long leader,
        long committed,
        long applied,
        long durable,
        long lastIndex,
        List<Long> lastTerms,
        long revision,
        long sizeBytes,
        long quotaBytes,
        boolean diskFull,
        long syncMicros,
        long mailbox,
        long slowWatchers,
        List<Long> heard,
        String stalls,
        String pageUrl,
        @LaterField String version,
        @LaterField int priority,
        @LaterField boolean replica,
        @LaterField long lag,
        @LaterField long readsPerSecond,
        @LaterField long watchers,
        @LaterField long uptimeMillis,
        @LaterField long callsPerSecond,
        @LaterField long errorsPerSecond,
        @LaterField long latencyMicros,
        @LaterField long keys,
        @LaterField long liveBytes,
        @LaterField long inUseBytes,
        @LaterField long stuckMillis,
        @LaterField long storeStuckMillis,
        @LaterField long leaderlessMillis,
        @LaterField long slowWatchersMillis,
        @LaterField long elections,
        @LaterField long clientCertificateExpiry,
        @LaterField long peerCertificateExpiry,
        @LaterField long lastElectionTerm,
        @LaterField long lastElectionAgeMillis,
        @LaterField boolean filesAside,
        @LaterField boolean lacksJoinCredentials,
        @LaterField long autopilotWaitMillis,
        @LaterField String autopilotWait,
        @LaterField long failedGuards,
        @LaterField long roomBytes,
        @LaterField long medianMicros,
        @LaterField long p99Micros,
        @LaterField long heapBytes,
        @LaterField long heapDataBytes,
        @LaterField boolean enforcesHeap,
        @LaterField long loginWaitMillis,
        @LaterField String fullBudget) {
    public static final String STARTING = "starting";

    /** Pings go once a second, so an answer older than this means that one was missed. */
    public static final long HEARD_MILLIS = 1750;

    public static final int HEARD_MAX = 64;
    public static final long STUCK_MILLIS = 3000;
    public static final long STORE_STUCK_MILLIS = 10_000;

    // Jackson would write a method named like a getter as a field.

    public boolean starting() {
        return role.equals(STARTING);
    }

    public boolean stuck() {
        return stuckMillis >= STUCK_MILLIS;
    }

    public boolean storeStuck() {
        return storeStuckMillis >= STORE_STUCK_MILLIS;
    }

    /** For how long it has been on one step of applying or storing entries that are committed. */
    public long busyMillis() {
        return Math.max(applied < committed ? stuckMillis : 0, storeStuckMillis);
    }

    public long historyBytes() {
        return Math.max(0, inUseBytes - liveBytes);
    }

    public HeapPlan heapPlan() {
        return new HeapPlan(heapBytes);
    }
}
