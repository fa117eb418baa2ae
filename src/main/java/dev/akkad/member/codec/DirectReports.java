package dev.akkad.member.codec;

/** A {@link MemberReport} without Jackson, which an idle member should not have to load. */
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
                in.hasField() ? in.number() : 0,
                in.hasField() ? in.number() : 0,
                in.hasField() ? in.number() : 0);
        in.endRecord();
        return report;
    }
}
