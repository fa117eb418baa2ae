package dev.akkad.member.codec;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Builds reports from the few fields that a test cares about. */
public final class SampleReports {
    private static final Map<Class<?>, Object> EMPTY =
            Map.of(long.class, 0L, int.class, 0, boolean.class, false, String.class, "", List.class, List.of());

    private SampleReports() {}

    /** All other fields are 0, false or empty. */
    public static MemberReport of(Map<String, ?> fields) {
        Map<String, Object> values = new LinkedHashMap<>();
        Arrays.stream(MemberReport.class.getRecordComponents())
                .forEach(field -> values.put(field.getName(), EMPTY.get(field.getType())));
        values.putAll(fields);
        try {
            return (MemberReport) MemberReport.class.getConstructors()[0].newInstance(
                    values.values().toArray());
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(fields.toString(), e);
        }
    }
}
