package dev.akkad.member.codec;

import java.lang.reflect.RecordComponent;
import java.util.List;

/**
 * A {@link MemberReport} without Jackson. Members exchange reports from their first second, and on a busy machine
 * Jackson takes longer to load than a verdict waits for them.
 */
final class DirectReports {
    /** Every release sends so many. */
    private static final int FIRST_FIELDS = 18;

    private DirectReports() {}

    /** As a whole {@link PeerMessage.ReportResponse}. */
    static void writeResponse(CborWriter out, MemberReport r) {
        out.kind("pictured").open();
        // Release 0.2.0 would load Jackson to skip the last field, which is a text, and is usually empty.
        int fields = ReportFields.ALL.size() - (r.fullBudget().isEmpty() ? 1 : 0);
        ReportFields.ALL.subList(0, fields).forEach(field -> write(out, ReportFields.valueOf(field, r)));
        out.close().endKind();
    }

    static MemberReport read(CborReader in) {
        in.open();
        ReportFields fields = new ReportFields();
        for (int i = 0; i < ReportFields.ALL.size(); i++) {
            RecordComponent field = ReportFields.ALL.get(i);
            fields.set(field.getName(), read(in, field.getType(), i < FIRST_FIELDS || in.hasField()));
        }
        in.endRecord();
        return fields.toReport();
    }

    private static Object read(CborReader in, Class<?> type, boolean isSent) {
        if (type == String.class) {
            return isSent ? in.text() : "";
        } else if (type == boolean.class) {
            return isSent && in.bool();
        } else if (type == int.class) {
            return isSent ? in.smallNumber() : 0;
        } else if (type == long.class) {
            return isSent ? in.number() : 0L;
        }
        return isSent ? in.list(CborReader::number) : List.of();
    }

    private static void write(CborWriter out, Object value) {
        if (value instanceof String text) {
            out.text(text);
        } else if (value instanceof Boolean flag) {
            out.bool(flag);
        } else if (value instanceof Number number) {
            out.number(number.longValue());
        } else {
            out.list((List<?>) value, DirectReports::write);
        }
    }
}
