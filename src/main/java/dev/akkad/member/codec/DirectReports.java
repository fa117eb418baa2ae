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
        out.text(r.role()).number(r.term()).number(r.leader());
        out.number(r.committed()).number(r.applied()).number(r.durable());
        out.number(r.lastIndex()).list(r.lastTerms(), CborWriter::number).number(r.revision());
        out.number(r.sizeBytes()).number(r.quotaBytes()).bool(r.diskFull());
        out.number(r.syncMicros()).number(r.mailbox()).number(r.slowWatchers());
        out.list(r.heard(), CborWriter::number).text(r.stalls()).text(r.pageUrl());
        out.text(r.version()).number(r.priority()).bool(r.replica());
        out.number(r.lag()).number(r.readsPerSecond()).number(r.watchers());
        out.number(r.uptimeMillis()).number(r.callsPerSecond());
        out.number(r.errorsPerSecond()).number(r.latencyMicros());
        out.number(r.keys()).number(r.liveBytes());
        out.number(r.inUseBytes()).number(r.stuckMillis());
        out.number(r.storeStuckMillis()).number(r.leaderlessMillis());
        out.number(r.slowWatchersMillis()).number(r.elections());
        out.number(r.clientCertificateExpiry()).number(r.peerCertificateExpiry());
        out.number(r.lastElectionTerm()).number(r.lastElectionAgeMillis());
        out.bool(r.filesAside()).bool(r.lacksJoinCredentials()).number(r.autopilotWaitMillis());

        out.text(r.autopilotWait()).number(r.failedGuards()).number(r.roomBytes());
        out.number(r.medianMicros()).number(r.p99Micros());
        out.number(r.heapBytes()).number(r.heapDataBytes()).bool(r.enforcesHeap());
        out.close().endKind();
    }

    static MemberReport read(CborReader in) {
        in.open();
        MemberReport report = new MemberReport(
                in.text(),
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                in.list(CborReader::number),
                in.number(),
                in.number(),
                in.number(),
                in.bool(),
                in.number(),
                in.number(),
                in.number(),
                in.list(CborReader::number),
                in.text(),
                in.text(),
                in.hasField() ? in.text() : "",
                in.hasField() ? in.smallNumber() : 0,
                in.hasField() && in.bool(),
                laterNumber(in),
                laterNumber(in),
                laterNumber(in),
                laterNumber(in),
                laterNumber(in),
                laterNumber(in),
                laterNumber(in),
                laterNumber(in),
                laterNumber(in),
                laterNumber(in),
                laterNumber(in),
                laterNumber(in),
                laterNumber(in),
                laterNumber(in),
                laterNumber(in),
                laterNumber(in),
                laterNumber(in),
                laterNumber(in),
                laterNumber(in),
                in.hasField() && in.bool(),
                in.hasField() && in.bool(),
                laterNumber(in),
                in.hasField() ? in.text() : "",
                laterNumber(in),
                laterNumber(in),
                laterNumber(in),
                laterNumber(in),
                laterNumber(in),
                laterNumber(in),
                in.hasField() && in.bool());
        in.endRecord();
        return report;
    }

    private static long laterNumber(CborReader in) {
        return in.hasField() ? in.number() : 0;
    }
}
