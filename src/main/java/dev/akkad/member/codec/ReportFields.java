package dev.akkad.member.codec;

import dev.akkad.base.Checks;
import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Builds a {@link MemberReport} by the names of its components, whose declaration is the only list of their order. */
public final class ReportFields {
    static final List<RecordComponent> ALL = List.of(MemberReport.class.getRecordComponents());

    private final Map<String, Object> values = new HashMap<>();

    public ReportFields set(String name, Object value) {
        Checks.require(values.put(name, value) == null, "%s is set twice", name);
        return this;
    }

    /** Each component must have been set, and nothing else. */
    public MemberReport toReport() {
        Object[] ordered = ALL.stream()
                .map(field -> Objects.requireNonNull(values.get(field.getName()), field.getName()))
                .toArray();
        Checks.require(values.size() == ordered.length, "one of %s is no field", values.keySet());
        try {
            return (MemberReport) MemberReport.class.getConstructors()[0].newInstance(ordered);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot build a report", e);
        }
    }

    static Object valueOf(RecordComponent field, MemberReport report) {
        try {
            return field.getAccessor().invoke(report);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot read " + field, e);
        }
    }
}
