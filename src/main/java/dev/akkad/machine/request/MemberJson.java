package dev.akkad.machine.request;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.akkad.base.Bytes;
import dev.akkad.base.Checks;
import dev.akkad.base.JsonOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Member records as etcd stores them: {@code {"id":1,"peerURLs":["http://…"],"name":"m1"}} and so on. */
public final class MemberJson {
    private MemberJson() {}

    public static Bytes encode(MemberRecord member) {
        return Bytes.utf8(JsonOutput.GO.write(json -> {
            json.writeStartObject();
            json.writeFieldName("id");
            json.writeNumber(Long.toUnsignedString(member.id()));
            writeStrings(json, "peerURLs", member.peerUrls());
            if (member.learner()) {
                json.writeBooleanField("isLearner", true);
            }
            if (!member.name().isEmpty()) {
                json.writeStringField("name", member.name());
            }
            if (!member.clientUrls().isEmpty()) {
                writeStrings(json, "clientURLs", member.clientUrls());
            }
            json.writeEndObject();
        }));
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

    private static void writeStrings(JsonGenerator json, String name, List<String> strings) throws IOException {
        json.writeFieldName(name);
        json.writeArray(strings.toArray(String[]::new), 0, strings.size());
    }
}
