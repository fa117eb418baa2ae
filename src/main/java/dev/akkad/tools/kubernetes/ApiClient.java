package dev.akkad.tools.kubernetes;

import dev.akkad.base.net.HttpCall;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.function.Supplier;
import javax.net.ssl.SSLSocketFactory;

/** Blocking calls to an API server, in JSON. Any thread may use it. An answer with an error is an exception. */
public final class ApiClient {
    /** The server's answer with an error. */
    public static final class Refusal extends IOException {
        public static final int NOT_FOUND = 404;
        public static final int CONFLICT = 409;

        private static final long serialVersionUID = 1L;

        private final int status;

        Refusal(int status, String text) {
            super(text);
            this.status = status;
        }

        boolean isDenial() {
            return status == HttpURLConnection.HTTP_UNAUTHORIZED || status == HttpURLConnection.HTTP_FORBIDDEN;
        }

        public int status() {
            return status;
        }
    }

    private static final String JSON = "application/json";

    private final String server;
    private final Supplier<SSLSocketFactory> sockets;
    private final Supplier<String> token;
    private final Duration silenceMax;

    /** @param sockets connections are reused only within one factory */
    public ApiClient(String server, Supplier<SSLSocketFactory> sockets, Supplier<String> token, Duration silenceMax) {
        this.server = server;
        this.sockets = sockets;
        this.token = token;
        this.silenceMax = silenceMax;
    }

    public String server() {
        return server;
    }

    public String get(String path) throws IOException {
        return accepted(request("GET", path), path).text().strip();
    }

    /** The answer as it arrives, for a watch. */
    public InputStream stream(String path) throws IOException {
        return accepted(request("GET", path), path).stream();
    }

    public String create(String path, String json) throws IOException {
        return send("POST", path, json);
    }

    /** Refused as a conflict if the object has changed since its {@code resourceVersion}. */
    public String replace(String path, String json) throws IOException {
        return send("PUT", path, json);
    }

    public String delete(String path) throws IOException {
        return accepted(request("DELETE", path), path).text().strip();
    }

    /** Refused as a conflict if another object has taken the name. */
    public String delete(String path, String uid, int graceSeconds) throws IOException {
        return send(
                "DELETE",
                path,
                "{\"preconditions\":{\"uid\":\"" + uid + "\"},\"gracePeriodSeconds\":" + graceSeconds + "}");
    }

    private String send(String method, String path, String json) throws IOException {
        return accepted(request(method, path).body(JSON, json), path).text().strip();
    }

    private HttpCall request(String method, String path) throws IOException {
        return new HttpCall(method, URI.create(server + path), silenceMax)
                .sockets(sockets.get())
                .header("Authorization", "Bearer " + token.get())
                .header("Accept", JSON);
    }

    private HttpCall accepted(HttpCall call, String path) throws IOException {
        if (call.succeeded()) {
            return call;
        }
        String reason = call.text().strip();
        throw new Refusal(
                call.status(),
                URI.create(server + path).getRawPath() + ": status " + call.status()
                        + (reason.isEmpty() ? "" : ": " + reason));
    }
}
