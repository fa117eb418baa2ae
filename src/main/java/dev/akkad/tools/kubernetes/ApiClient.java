package dev.akkad.tools.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.function.Supplier;
import javax.net.ssl.HttpsURLConnection;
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
            return status == HttpsURLConnection.HTTP_UNAUTHORIZED || status == HttpsURLConnection.HTTP_FORBIDDEN;
        }

        public int status() {
            return status;
        }
    }

    private final String server;
    private final Supplier<SSLSocketFactory> sockets;
    private final Supplier<String> token;
    private final int silenceMillisMax;

    /** @param sockets connections are reused only within one factory */
    public ApiClient(String server, Supplier<SSLSocketFactory> sockets, Supplier<String> token, Duration silenceMax) {
        this.server = server;
        this.sockets = sockets;
        this.token = token;
        this.silenceMillisMax = (int) silenceMax.toMillis();
    }

    public String server() {
        return server;
    }

    public String get(String path) throws IOException {
        return text(stream(path));
    }

    /** The answer as it arrives, for a watch. */
    public InputStream stream(String path) throws IOException {
        return answer(request("GET", path));
    }

    public String create(String path, String json) throws IOException {
        return send("POST", path, json);
    }

    /** Refused as a conflict if the object has changed since its {@code resourceVersion}. */
    public String replace(String path, String json) throws IOException {
        return send("PUT", path, json);
    }

    public String delete(String path) throws IOException {
        return text(answer(request("DELETE", path)));
    }

    /** Refused as a conflict if another object has taken the name. */
    public String delete(String path, String uid, int graceSeconds) throws IOException {
        return send(
                "DELETE",
                path,
                "{\"preconditions\":{\"uid\":\"" + uid + "\"},\"gracePeriodSeconds\":" + graceSeconds + "}");
    }

    private String send(String method, String path, String json) throws IOException {
        HttpsURLConnection request = request(method, path);
        request.setRequestProperty("Content-Type", "application/json");
        request.setDoOutput(true);
        try (OutputStream body = request.getOutputStream()) {
            body.write(json.getBytes(UTF_8));
        }
        return text(answer(request));
    }

    private HttpsURLConnection request(String method, String path) throws IOException {
        var request = (HttpsURLConnection) URI.create(server + path).toURL().openConnection(Proxy.NO_PROXY);
        request.setRequestMethod(method);
        request.setSSLSocketFactory(sockets.get());
        request.setConnectTimeout(silenceMillisMax);
        request.setReadTimeout(silenceMillisMax);
        request.setRequestProperty("Authorization", "Bearer " + token.get());
        request.setRequestProperty("Accept", "application/json");
        return request;
    }

    private static InputStream answer(HttpsURLConnection request) throws IOException {
        int status = request.getResponseCode();
        if (status / 100 != 2) {
            InputStream reason = request.getErrorStream();
            throw new Refusal(
                    status,
                    request.getURL().getPath() + ": status " + status + (reason == null ? "" : ": " + text(reason)));
        }
        return request.getInputStream();
    }

    private static String text(InputStream answer) throws IOException {
        try (answer) {
            return new String(answer.readAllBytes(), UTF_8).strip();
        }
    }
}
