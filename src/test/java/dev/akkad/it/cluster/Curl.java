package dev.akkad.it.cluster;

import dev.akkad.Judges;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** The real curl against the HTTP side of one member. */
public record Curl(String url) {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    /** The response; for a stream cut off by the time limit, the part received by then. */
    public record Answer(int status, String contentType, String body) {}

    /** @param arguments of curl, before the address */
    public Answer run(String path, String... arguments) {
        List<String> command =
                new ArrayList<>(List.of(Judges.curl().toString(), "-sS", "-w", "\n%{http_code} %{content_type}"));
        command.addAll(Arrays.asList(arguments));
        command.add(url + path);
        Shell.Result result = Shell.run(LIMIT, Map.of(), command);
        String text = result.ok();
        int end = text.lastIndexOf('\n');
        String[] about = text.substring(end + 1).split(" ", 2);
        return new Answer(Integer.parseInt(about[0]), about.length > 1 ? about[1] : "", text.substring(0, end));
    }

    /** As a person types it: {@code curl -d '{…}' URL}. */
    public Answer post(String path, String json) {
        return run(path, "-d", json);
    }
}
