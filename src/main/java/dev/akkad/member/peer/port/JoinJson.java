package dev.akkad.member.peer.port;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.akkad.member.membership.belonging.JoinAnswer;
import dev.akkad.member.membership.belonging.JoinRequest;
import dev.akkad.member.membership.belonging.Summons;
import dev.akkad.member.peer.remote.PeerUrls;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/** The messages of {@code PUT /akkad/join}. The request is a header, so that no body has to be awaited. */
final class JoinJson {
    static final String PATH = "/akkad/join";
    static final String HEADER = "X-Akkad-Join";

    /** Not loaded for the constants above. */
    private static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    private JoinJson() {}

    static String encode(JoinRequest request) {
        return Base64.getEncoder()
                .encodeToString(JSON.valueToTree(request).toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Empty if it is malformed. */
    static Optional<JoinRequest> request(String header) {
        try {
            return Optional.ofNullable(JSON.readValue(Base64.getDecoder().decode(header), JoinRequest.class))
                    .filter(request -> !request.name().isEmpty() && PeerUrls.areValid(request.peerUrls()))
                    .filter(JoinJson::hasValidPeers);
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static boolean hasValidPeers(JoinRequest request) {
        Summons summons = request.summons();
        return summons == null
                || !summons.peers().isEmpty()
                        && summons.peers().values().stream().allMatch(urls -> urls != null && PeerUrls.areValid(urls));
    }

    static String encode(JoinAnswer answer) {
        return JSON.valueToTree(answer).toString();
    }

    static JoinAnswer answer(String body) throws IOException {
        return JSON.readValue(body, JoinAnswer.class);
    }
}
