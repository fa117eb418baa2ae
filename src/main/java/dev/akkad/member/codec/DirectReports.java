package dev.akkad.member.codec;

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
        // Release 0.2.0 would load Jackson to skip the last field, which is a text, and is usually empty.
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
                /* version= */ laterText(in),
                /* priority= */ in.hasField() ? in.smallNumber() : 0,
                /* replica= */ in.hasField() && in.bool(),
                /* lag= */ laterNumber(in),
                /* readsPerSecond= */ laterNumber(in),
                /* watchers= */ laterNumber(in),
                /* uptimeMillis= */ laterNumber(in),
                /* callsPerSecond= */ laterNumber(in),
                /* errorsPerSecond= */ laterNumber(in),
                /* latencyMicros= */ laterNumber(in),
                /* keys= */ laterNumber(in),
                /* liveBytes= */ laterNumber(in),
                /* inUseBytes= */ laterNumber(in),
                /* stuckMillis= */ laterNumber(in),
                /* storeStuckMillis= */ laterNumber(in),
                /* leaderlessMillis= */ laterNumber(in),
                /* slowWatchersMillis= */ laterNumber(in),
                /* elections= */ laterNumber(in),
                /* clientCertificateExpiry= */ laterNumber(in),
                /* peerCertificateExpiry= */ laterNumber(in),
                /* lastElectionTerm= */ laterNumber(in),
                /* lastElectionAgeMillis= */ laterNumber(in),
                /* filesAside= */ in.hasField() && in.bool(),
                /* lacksJoinCredentials= */ in.hasField() && in.bool(),
                /* autopilotWaitMillis= */ laterNumber(in),
                /* autopilotWait= */ laterText(in),
                /* failedGuards= */ laterNumber(in),
                /* roomBytes= */ laterNumber(in),
                /* medianMicros= */ laterNumber(in),
                /* p99Micros= */ laterNumber(in),
                /* heapBytes= */ laterNumber(in),
                /* heapDataBytes= */ laterNumber(in),
                /* enforcesHeap= */ in.hasField() && in.bool(),
                /* loginWaitMillis= */ laterNumber(in),
                /* fullBudget= */ laterText(in));
        in.endRecord();
        return report;
    }

    private static long laterNumber(CborReader in) {
        return in.hasField() ? in.number() : 0;
    }

    private static String laterText(CborReader in) {
        return in.hasField() ? in.text() : "";
    }
}
