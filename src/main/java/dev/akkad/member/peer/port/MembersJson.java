package dev.akkad.member.peer.port;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.akkad.machine.request.MemberRecord;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The body of {@code /members}: sorted by id and without empty fields, as in etcd. */
final class MembersJson {
    private static final ObjectMapper JSON = new ObjectMapper();

    private MembersJson() {}

    static String encode(List<MemberRecord> members) {
        ArrayNode all = JSON.createArrayNode();
        members.stream()
                .sorted(Comparator.comparing(MemberRecord::id, Long::compareUnsigned))
                .forEach(member -> encode(member, all.addObject()));
        return all + "\n";
    }

    private static void encode(MemberRecord member, ObjectNode out) {
        out.put("id", new BigInteger(Long.toUnsignedString(member.id())));
        member.peerUrls().forEach(out.putArray("peerURLs")::add);
        if (member.learner()) {
            out.put("isLearner", true);
        }
        if (!member.name().isEmpty()) {
            out.put("name", member.name());
        }
        if (!member.clientUrls().isEmpty()) {
            member.clientUrls().forEach(out.putArray("clientURLs")::add);
        }
    }

    static List<MemberRecord> decode(String text) throws IOException {
        List<MemberRecord> members = new ArrayList<>();
        for (JsonNode member : JSON.readTree(text)) {
            members.add(new MemberRecord(
                    Long.parseUnsignedLong(member.path("id").asText()),
                    member.path("name").asText(),
                    texts(member.path("peerURLs")),
                    texts(member.path("clientURLs")),
                    member.path("isLearner").asBoolean()));
        }
        return members;
    }

    private static List<String> texts(JsonNode array) {
        List<String> texts = new ArrayList<>();
        array.forEach(text -> texts.add(text.asText()));
        return texts;
    }
}
