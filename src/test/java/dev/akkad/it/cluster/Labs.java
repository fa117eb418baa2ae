package dev.akkad.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.akkad.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Members with a lab each.
 *
 * @param lab the address of each lab
 * @param gofail the address of each gofail listener
 */
public record Labs(TestCluster cluster, List<Integer> lab, List<Integer> gofail) implements AutoCloseable {
    /** Exit code after a panic, as of a Go program. */
    public static final int CRASHED = 2;

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** A running cluster. */
    public static Labs start(int size, String... flags) {
        Labs labs = create(size, flags);
        labs.cluster().started();
        return labs;
    }

    /** A cluster that is not started yet. */
    public static Labs create(int size, String... flags) {
        TestCluster cluster = TestCluster.create(size, flags).in(Form.PROCESS);
        Labs labs = new Labs(cluster, Ports.free(size), Ports.free(size));
        for (int i = 0; i < size; i++) {
            cluster.member(i)
                    .flags("--lab", "--listen-lab-url=http://" + labs.endpoint(i))
                    .environment("GOFAIL_HTTP", "127.0.0.1:" + labs.gofail().get(i));
        }
        return labs;
    }

    public String endpoint(int index) {
        return "127.0.0.1:" + lab.get(index);
    }

    /** Runs {@code akkad lab} against one member; it may fail. */
    public Shell.Result tried(int index, String... words) {
        List<String> command = new ArrayList<>(List.of("bin/akkad", "lab"));
        command.addAll(Arrays.asList(words));
        command.addAll(List.of("--endpoint", endpoint(index)));
        return Shell.run(LIMIT, Map.of(), command);
    }

    /** The same, but it must succeed; returns its output. */
    public String ask(int index, String... words) {
        return tried(index, words).ok();
    }

    /** Sends a command's request directly, to save starting a process. */
    public void fault(int index, String fault, Map<String, Object> request) {
        String body;
        try {
            body = JSON.writeValueAsString(request);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
        assertThat(status("POST", "http://" + endpoint(index) + "/lab/" + fault, body))
                .as("%s %s", fault, body)
                .isEqualTo(200);
    }

    public void heal(int index) {
        fault(index, "heal", Map.of());
    }

    /** As gofail's tools do it; returns the status. */
    public int put(int index, String point, String terms) {
        return status("PUT", "http://127.0.0.1:" + gofail.get(index) + "/" + point, terms);
    }

    private static int status(String method, String url, String body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url))
                .timeout(LIMIT)
                .method(method, BodyPublishers.ofString(body))
                .build();
        try {
            return HTTP.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Waits for the process to exit and log the reason, then restarts it. */
    public void awaitEndAndRestart(int index, int exitCode, String lastWords) {
        ClusterMember member = cluster.member(index);
        assertThat(member.awaitEnd(LIMIT)).isEqualTo(exitCode);
        assertThat(member.log()).contains(lastWords);
        cluster.start(index);
    }

    @Override
    public void close() {
        cluster.close();
    }
}
