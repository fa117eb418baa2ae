package dev.akkad.ctl.bench.kube;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.ctl.bench.BenchException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Proxy;
import java.net.URI;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;

/** Blocking calls to an API server, in JSON. Any thread may use it. An answer with an error is an exception. */
public final class ApiClient {
    /** Above the API server's own limit for a request. */
    private static final int SILENCE_MILLIS_MAX = 120_000;

    private final String server;
    /** Connections are reused only within one factory. */
    private final SSLSocketFactory sockets;

    private final String token;

    ApiClient(String server, SSLContext tls, String token) {
        this.server = server;
        this.sockets = tls.getSocketFactory();
        this.token = token;
    }

    public String server() {
        return server;
    }

    public String get(String path) throws IOException {
        return text(stream(path));
    }

    /** The answer as it arrives, for a watch. */
    public InputStream stream(String path) throws IOException {
        return answer(request(path));
    }

    public String create(String path, String json) throws IOException {
        HttpsURLConnection request = request(path);
        request.setRequestProperty("Content-Type", "application/json");
        request.setDoOutput(true);
        try (OutputStream body = request.getOutputStream()) {
            body.write(json.getBytes(UTF_8));
        }
        return text(answer(request));
    }

    public String delete(String path) throws IOException {
        HttpsURLConnection request = request(path);
        request.setRequestMethod("DELETE");
        return text(answer(request));
    }

    private HttpsURLConnection request(String path) throws IOException {
        var request = (HttpsURLConnection) URI.create(server + path).toURL().openConnection(Proxy.NO_PROXY);
        request.setSSLSocketFactory(sockets);
        request.setReadTimeout(SILENCE_MILLIS_MAX);
        request.setRequestProperty("Authorization", "Bearer " + token);
        request.setRequestProperty("Accept", "application/json");
        return request;
    }

    private static InputStream answer(HttpsURLConnection request) throws IOException {
        int status = request.getResponseCode();
        if (status / 100 != 2) {
            InputStream reason = request.getErrorStream();
            throw new BenchException(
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
