package dev.akkad.tools.kubernetes;

import dev.akkad.base.net.HttpCall;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Asks the members' metrics ports, which need no credentials and whose scheme no upgrade changes. */
record Peers(String service) {
    static final int VOTERS_MAX = 5;

    private static final int PORT = 2381;
    private static final Duration SILENCE_MAX = Duration.ofSeconds(3);
    private static final Pattern REVISION = Pattern.compile("(?m)^etcd_debugging_mvcc_current_revision (\\S+)$");

    /** The most that any of the other voters does. */
    enum Presence {
        NONE,
        RUNNING,
        SERVING
    }

    static String hostOf(String url) {
        return url.replaceFirst("^\\w+://([^:/]*).*", "$1");
    }

    /** @param settled a voter without this revision was cut off long ago, and counts as absent */
    Presence around(String own, long settled) {
        Presence most = Presence.NONE;
        for (String pod : new Scale(service, VOTERS_MAX, 0).voterPods()) {
            long revision = pod.equals(own) ? 0 : revision(pod);
            if (revision > 0 && isReady(pod)) {
                return Presence.SERVING;
            } else if (revision >= Math.max(1, settled)) {
                most = Presence.RUNNING;
            }
        }
        return most;
    }

    /** Whether it votes in a majority now. Kubernetes learns of a lost node only after most of a minute. */
    boolean isReady(String pod) {
        return page(pod, "/readyz?exclude=data_corruption").isPresent();
    }

    /** 0 if it does not answer. */
    long revision(String pod) {
        return page(pod, "/metrics")
                .map(REVISION::matcher)
                .filter(Matcher::find)
                .map(found -> new BigDecimal(found.group(1)).longValue())
                .orElse(0L);
    }

    private Optional<String> page(String pod, String path) {
        return get("http://" + pod + "." + pod.substring(0, pod.lastIndexOf('-')) + ":" + PORT + path);
    }

    /** Empty after any failure. */
    static Optional<String> get(String url) {
        try {
            HttpCall call = new HttpCall("GET", URI.create(url), SILENCE_MAX);
            String page = call.text();
            return call.succeeded() ? Optional.of(page) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
