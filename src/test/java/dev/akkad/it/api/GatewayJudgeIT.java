package dev.akkad.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.RawHttp;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Curl;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The same requests, in the same order, to akkad's gateway and to that of etcd. */
@Timeout(value = 180, unit = TimeUnit.SECONDS)
@SharesTheMachine
@Group.Api
final class GatewayJudgeIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    /** The number of puts among the requests, from the revision at which the watch starts. */
    private static final int PUTS_SINCE = 4;

    private static ClusterMember akkad;
    private static ClusterMember etcd;

    @BeforeAll
    static void startBoth() {
        akkad = TestCluster.single(Program.AKKAD);
        etcd = TestCluster.single(Program.ETCD);
    }

    /** Path and body of each request. */
    private static List<List<String>> requests() throws IOException {
        List<List<String>> requests = new ArrayList<>();
        for (String line : Files.readAllLines(Path.of("src/test/resources/gateway/requests.txt"))) {
            if (!line.isBlank() && !line.startsWith("#")) {
                requests.add(List.of(line.split(" ", 2)));
            }
        }
        return requests;
    }

    /** Without the fields that differ between clusters, and the blank that some builds of etcd put after a comma. */
    private static String anonymous(String body) {
        return body.replaceAll("(\"(?:[^\"\\\\]++|\\\\.)*+\")|(,) ", "$1$2")
                .replaceAll("\"(cluster_id|member_id|raft_term)\":\"\\d+\"", "\"$1\":\"\"");
    }

    private static JsonNode json(String body) {
        try {
            return JSON.readTree(body);
        } catch (JsonProcessingException e) {
            throw new AssertionError(body, e);
        }
    }

    @Test
    void bothAnswerAlike() throws IOException {
        Curl ours = new Curl(akkad.clientUrl());
        Curl theirs = new Curl(etcd.clientUrl());
        int successes = 0;
        int refusals = 0;
        for (List<String> request : requests()) {
            Curl.Answer expected = theirs.post(request.get(0), request.get(1));
            Curl.Answer actual = ours.post(request.get(0), request.get(1));

            assertThat(actual.contentType()).as("%s", request).isEqualTo("application/json");
            boolean isSuccess = expected.status() == 200;
            successes += isSuccess ? 1 : 0;
            refusals += isSuccess ? 0 : 1;
            if (isSuccess || !Judges.isEtcd35()) {
                assertThat(actual.status()).as("%s: %s", request, actual).isEqualTo(expected.status());
                assertThat(anonymous(actual.body())).as("%s", request).isEqualTo(anonymous(expected.body()));
            } else {
                // 3.5 answers 412 where the contract says 400.
                int status = expected.status() == 412 ? 400 : expected.status();
                assertThat(actual.status()).as("%s: %s", request, actual).isEqualTo(status);
                assertThat(json(actual.body()).get("code"))
                        .as("%s", request)
                        .isEqualTo(json(expected.body()).get("code"));
                assertThat(json(actual.body()).get("message"))
                        .as("%s", request)
                        .isEqualTo(json(expected.body()).get("message"));
            }
        }
        assertThat(successes).isGreaterThan(40);
        assertThat(refusals).isGreaterThan(10);
        bothStreamTheSameHistory();
    }

    /** Runs after the requests. Each server may group events into lines as it likes. */
    private static void bothStreamTheSameHistory() {
        String create = "{\"create_request\":{\"key\":\"AA==\",\"range_end\":\"AA==\",\"start_revision\":\"9\","
                + "\"prev_kv\":true,\"filters\":[\"NODELETE\"]}}";
        List<String> created = new ArrayList<>();
        List<List<String>> events = new ArrayList<>();
        for (ClusterMember member : List.of(akkad, etcd)) {
            try (RawHttp http = new RawHttp(member.clientPort())) {
                RawHttp.Head head = http.post("/v3/watch", create).head();
                assertThat(head.status()).isEqualTo(200);
                assertThat(head.headers())
                        .containsEntry("Content-Type", "application/json")
                        .containsEntry("Grpc-Metadata-Content-Type", "application/grpc")
                        .containsEntry("Transfer-Encoding", "chunked");
                created.add(anonymous(http.line().orElseThrow()));
                events.add(events(http));
            }
        }
        assertThat(created.get(0)).isEqualTo(created.get(1));
        assertThat(events.get(0)).isEqualTo(events.get(1));
    }

    private static List<String> events(RawHttp http) {
        List<String> events = new ArrayList<>();
        while (events.size() < PUTS_SINCE) {
            json(http.line().orElseThrow()).at("/result/events").forEach(event -> events.add(event.toString()));
        }
        return events;
    }
}
