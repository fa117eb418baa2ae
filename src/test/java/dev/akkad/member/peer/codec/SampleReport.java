package dev.akkad.member.peer.codec;

import java.util.List;
import java.util.function.Consumer;

/** The fields of a report that tests set. All others are 0, false or empty. */
public class SampleReport {
    public String role = "";
    public long leader;
    public long committed;
    public long applied;
    public long durable;
    public long lastIndex;
    public long revision;
    public long sizeBytes;
    public long quotaBytes;
    public boolean diskFull;
    public long syncMicros;
    public long slowWatchers;
    public List<Long> heard = List.of();
    public boolean replica;
    public long uptimeMillis;
    public long liveBytes;
    public long inUseBytes;
    public long stuckMillis;
    public long leaderlessMillis;
    public long slowWatchersMillis;
    public long elections;
    public long peerCertificateExpiry;
    public boolean filesAside;
    public boolean lacksJoinCredentials;
    public long autopilotWaitMillis;
    public String autopilotWait = "";
    public long heapBytes;
    public long heapDataBytes;
    public boolean enforcesHeap;
    public long loginWaitMillis;
    public String fullBudget = "";

    public static MemberReport of(Consumer<SampleReport> fields) {
        SampleReport sample = new SampleReport();
        fields.accept(sample);
        return sample.toReport();
    }

    public final MemberReport toReport() {
        return new MemberReport(
                /* role= */ role,
                /* term= */ 0,
                /* leader= */ leader,
                /* committed= */ committed,
                /* applied= */ applied,
                /* durable= */ durable,
                /* lastIndex= */ lastIndex,
                /* lastTerms= */ List.of(),
                /* revision= */ revision,
                /* sizeBytes= */ sizeBytes,
                /* quotaBytes= */ quotaBytes,
                /* diskFull= */ diskFull,
                /* syncMicros= */ syncMicros,
                /* mailbox= */ 0,
                /* slowWatchers= */ slowWatchers,
                /* heard= */ heard,
                /* stalls= */ "",
                /* pageUrl= */ "",
                /* version= */ "",
                /* priority= */ 0,
                /* replica= */ replica,
                /* lag= */ 0,
                /* readsPerSecond= */ 0,
                /* watchers= */ 0,
                /* uptimeMillis= */ uptimeMillis,
                /* callsPerSecond= */ 0,
                /* errorsPerSecond= */ 0,
                /* latencyMicros= */ 0,
                /* keys= */ 0,
                /* liveBytes= */ liveBytes,
                /* inUseBytes= */ inUseBytes,
                /* stuckMillis= */ stuckMillis,
                /* storeStuckMillis= */ 0,
                /* leaderlessMillis= */ leaderlessMillis,
                /* slowWatchersMillis= */ slowWatchersMillis,
                /* elections= */ elections,
                /* clientCertificateExpiry= */ 0,
                /* peerCertificateExpiry= */ peerCertificateExpiry,
                /* lastElectionTerm= */ 0,
                /* lastElectionAgeMillis= */ 0,
                /* filesAside= */ filesAside,
                /* lacksJoinCredentials= */ lacksJoinCredentials,
                /* autopilotWaitMillis= */ autopilotWaitMillis,
                /* autopilotWait= */ autopilotWait,
                /* failedGuards= */ 0,
                /* roomBytes= */ 0,
                /* medianMicros= */ 0,
                /* p99Micros= */ 0,
                /* heapBytes= */ heapBytes,
                /* heapDataBytes= */ heapDataBytes,
                /* enforcesHeap= */ enforcesHeap,
                /* loginWaitMillis= */ loginWaitMillis,
                /* fullBudget= */ fullBudget);
    }
}
