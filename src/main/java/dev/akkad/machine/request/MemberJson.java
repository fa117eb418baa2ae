package dev.akkad.machine.request;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.akkad.base.Bytes;
import dev.akkad.base.Checks;
import dev.akkad.base.JsonStrings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Member records as etcd stores them: {@code {"id":1,"peerURLs":["http://…"],"name":"m1"}} and so on. */
public final class MemberJson {
    private MemberJson() {}

    public static Bytes encode(MemberRecord member) {
        StringBuilder json = new StringBuilder(160);
        json.append("{\"id\":").append(Long.toUnsignedString(member.id())).append(",\"peerURLs\":");
        appendStrings(json, member.peerUrls());
        if (member.learner()) {
            json.append(",\"isLearner\":true");
        }
        if (!member.name().isEmpty()) {
            json.append(",\"name\":");
            json.append(JsonStrings.quoteAsGo(member.name()));
        }
        if (!member.clientUrls().isEmpty()) {
            json.append(",\"clientURLs\":");
            appendStrings(json, member.clientUrls());
        }
        return Bytes.utf8(json.append('}').toString());
    }

    public static MemberRecord decode(Bytes encoded) {
        return JsonRecord.read(encoded, MemberJson::member);
    }

    private static MemberRecord member(JsonParser in) throws IOException {
        long id = 0;
        String name = "";
        List<String> peerUrls = List.of();
        List<String> clientUrls = List.of();
        boolean learner = false;
        while (in.nextValue() != JsonToken.END_OBJECT) {
            switch (in.currentName()) {
                case "id" -> id = Long.parseUnsignedLong(in.getText());
                case "name" -> name = JsonRecord.string(in);
                case "peerURLs" -> peerUrls = strings(in);
                case "clientURLs" -> clientUrls = strings(in);
                case "isLearner" -> learner = in.getBooleanValue();
                default -> in.skipChildren();
            }
        }
        return new MemberRecord(id, name, peerUrls, clientUrls, learner);
    }

    /** Go writes {@code null} for a list that was never set. */
    private static List<String> strings(JsonParser in) throws IOException {
        if (in.hasToken(JsonToken.VALUE_NULL)) {
            return List.of();
        }
        Checks.require(in.isExpectedStartArrayToken(), "%s (expected: a list)", in.getText());
        List<String> strings = new ArrayList<>();
        while (in.nextToken() != JsonToken.END_ARRAY) {
            strings.add(JsonRecord.string(in));
        }
        return strings;
    }

    private static void appendStrings(StringBuilder json, List<String> strings) {
        json.append('[');
        for (int i = 0; i < strings.size(); i++) {
            if (i > 0) {
                json.append(',');
            }
            json.append(JsonStrings.quoteAsGo(strings.get(i)));
        }
        json.append(']');
    }
}
