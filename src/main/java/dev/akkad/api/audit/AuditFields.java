package dev.akkad.api.audit;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyRange;
import java.util.List;
import java.util.stream.Collectors;

/** Some fields of a line, as JSON. Without a library, because lines are made on the threads that answer requests. */
final class AuditFields {
    /** Each field begins with a comma. */
    private final StringBuilder json = new StringBuilder(192);

    AuditFields text(String name, String text) {
        AuditText.append(name(name).append('"'), text);
        json.append('"');
        return this;
    }

    AuditFields bytes(String name, Bytes bytes) {
        AuditText.append(name(name).append('"'), bytes);
        json.append('"');
        return this;
    }

    AuditFields number(String name, long number) {
        name(name).append(number);
        return this;
    }

    AuditFields flag(String name, boolean flag) {
        name(name).append(flag);
        return this;
    }

    /** Of a lease or a member, as etcdctl prints it; left out if it is 0. */
    AuditFields id(String name, long id) {
        return id == 0 ? this : text(name, Long.toHexString(id));
    }

    AuditFields range(KeyRange range) {
        bytes("key", range.key());
        return range.isSingle() ? this : bytes("end", range.end());
    }

    AuditFields list(String name, List<AuditFields> objects) {
        name(name).append(objects.stream().map(AuditFields::object).collect(Collectors.joining(",", "[", "]")));
        return this;
    }

    AuditFields all(AuditFields others) {
        json.append(others.json);
        return this;
    }

    private StringBuilder name(String name) {
        return json.append(",\"").append(name).append("\":");
    }

    private String object() {
        return "{" + json.substring(1) + "}";
    }

    /** With a comma before each field. */
    @Override
    public String toString() {
        return json.toString();
    }
}
