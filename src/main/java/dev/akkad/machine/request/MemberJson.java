package dev.akkad.machine.request;

import dev.akkad.base.Bytes;
import dev.akkad.base.JsonStrings;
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
        JsonReader reader = new JsonReader(encoded.utf8());
        long id = 0;
        String name = "";
        List<String> peerUrls = List.of();
        List<String> clientUrls = List.of();
        boolean learner = false;
        reader.beginObject();
        while (reader.hasNextInObject()) {
            String field = reader.name();
            switch (field) {
                case "id" -> id = Long.parseUnsignedLong(reader.number());
                case "name" -> name = reader.string();
                case "peerURLs" -> peerUrls = strings(reader);
                case "clientURLs" -> clientUrls = strings(reader);
                case "isLearner" -> learner = reader.bool();
                default -> reader.skipValue();
            }
        }
        return new MemberRecord(id, name, peerUrls, clientUrls, learner);
    }

    private static List<String> strings(JsonReader reader) {
        List<String> strings = new ArrayList<>();
        if (reader.skipNull()) {
            return strings;
        }
        reader.beginArray();
        while (reader.hasNextInArray()) {
            strings.add(reader.string());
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
