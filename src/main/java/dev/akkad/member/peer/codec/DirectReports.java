package dev.akkad.member.peer.codec;

/**
 * A {@link MemberReport} without Jackson. Members exchange reports from their first second, and on a busy machine
 * Jackson takes longer to load than a verdict waits for them.
 */
final class DirectReports {
    private DirectReports() {}

    /** As a whole {@link PeerMessage.ReportResponse}. */
    static void writeResponse(CborWriter out, MemberReport r) {
        out.kind("pictured").open();
        out.text(r.role()).number(r.term()).number(r.leader()).number(r.committed());
        out.number(r.applied()).number(r.durable()).number(r.lastIndex());
        out.list(r.lastTerms(), CborWriter::number).number(r.revision());
        out.number(r.sizeBytes()).number(r.quotaBytes()).bool(r.diskFull());
        out.number(r.syncMicros()).number(r.mailbox()).number(r.slowWatchers());
        out.list(r.heard(), CborWriter::number).text(r.stalls()).text(r.pageUrl());
        out.text(r.version()).number(r.priority()).bool(r.replica()).number(r.lag());
        out.number(r.readsPerSecond()).number(r.watchers()).number(r.uptimeMillis());
        out.number(r.callsPerSecond()).number(r.errorsPerSecond());
        out.number(r.latencyMicros()).number(r.keys()).number(r.liveBytes());
        out.number(r.inUseBytes()).number(r.stuckMillis()).number(r.storeStuckMillis());
        out.number(r.leaderlessMillis()).number(r.slowWatchersMillis());
        out.number(r.elections()).number(r.clientCertificateExpiry());
        out.number(r.peerCertificateExpiry()).number(r.lastElectionTerm());
        out.number(r.lastElectionAgeMillis()).bool(r.filesAside());
        out.bool(r.lacksJoinCredentials()).number(r.autopilotWaitMillis());
        out.text(r.autopilotWait()).number(r.failedGuards()).number(r.roomBytes());
        out.number(r.medianMicros()).number(r.p99Micros()).number(r.heapBytes());
        out.number(r.heapDataBytes()).bool(r.enforcesHeap()).number(r.loginWaitMillis());
        // The last field is usually empty, and is then left out.
        if (!r.fullBudget().isEmpty()) {
            out.text(r.fullBudget());
        }
        out.close().endKind();
    }

    static MemberReport read(CborReader in) {
        in.open();
        MemberReport report = new MemberReport(
                /* role= */ in.text(),
                /* term= */ in.number(),
                /* leader= */ in.number(),
                /* committed= */ in.number(),
                /* applied= */ in.number(),
                /* durable= */ in.number(),
                /* lastIndex= */ in.number(),
                /* lastTerms= */ in.list(CborReader::number),
                /* revision= */ in.number(),
                /* sizeBytes= */ in.number(),
                /* quotaBytes= */ in.number(),
                /* diskFull= */ in.bool(),
                /* syncMicros= */ in.number(),
                /* mailbox= */ in.number(),
                /* slowWatchers= */ in.number(),
                /* heard= */ in.list(CborReader::number),
                /* stalls= */ in.text(),
                /* pageUrl= */ in.text(),
                /* version= */ in.laterText(),
                /* priority= */ in.laterSmallNumber(),
                /* replica= */ in.laterBool(),
                /* lag= */ in.laterNumber(),
                /* readsPerSecond= */ in.laterNumber(),
                /* watchers= */ in.laterNumber(),
                /* uptimeMillis= */ in.laterNumber(),
                /* callsPerSecond= */ in.laterNumber(),
                /* errorsPerSecond= */ in.laterNumber(),
                /* latencyMicros= */ in.laterNumber(),
                /* keys= */ in.laterNumber(),
                /* liveBytes= */ in.laterNumber(),
                /* inUseBytes= */ in.laterNumber(),
                /* stuckMillis= */ in.laterNumber(),
                /* storeStuckMillis= */ in.laterNumber(),
                /* leaderlessMillis= */ in.laterNumber(),
                /* slowWatchersMillis= */ in.laterNumber(),
                /* elections= */ in.laterNumber(),
                /* clientCertificateExpiry= */ in.laterNumber(),
                /* peerCertificateExpiry= */ in.laterNumber(),
                /* lastElectionTerm= */ in.laterNumber(),
                /* lastElectionAgeMillis= */ in.laterNumber(),
                /* filesAside= */ in.laterBool(),
                /* lacksJoinCredentials= */ in.laterBool(),
                /* autopilotWaitMillis= */ in.laterNumber(),
                /* autopilotWait= */ in.laterText(),
                /* failedGuards= */ in.laterNumber(),
                /* roomBytes= */ in.laterNumber(),
                /* medianMicros= */ in.laterNumber(),
                /* p99Micros= */ in.laterNumber(),
                /* heapBytes= */ in.laterNumber(),
                /* heapDataBytes= */ in.laterNumber(),
                /* enforcesHeap= */ in.laterBool(),
                /* loginWaitMillis= */ in.laterNumber(),
                /* fullBudget= */ in.laterText());
        in.endRecord();
        return report;
    }
}
