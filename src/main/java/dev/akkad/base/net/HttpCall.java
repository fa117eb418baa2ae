package dev.akkad.base.net;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/**
 * One blocking HTTP request, never through a proxy. It uses the JDK's older client, because the newer one cannot limit
 * the silence within a response.
 */
public final class HttpCall {
    private final HttpURLConnection connection;

    /** @param silenceMax limits the time to connect, and each wait for the response's next bytes */
    public HttpCall(String method, URI url, Duration silenceMax) throws IOException {
        connection = (HttpURLConnection) url.toURL().openConnection(Proxy.NO_PROXY);
        connection.setRequestMethod(method);
        connection.setConnectTimeout((int) Math.max(1, silenceMax.toMillis()));
        connection.setReadTimeout(connection.getConnectTimeout());
    }

    /** Sets the TLS of an https URL. Connections are reused only within one factory. */
    public HttpCall sockets(SSLSocketFactory sockets) {
        ((HttpsURLConnection) connection).setSSLSocketFactory(sockets);
        return this;
    }

    public HttpCall header(String name, String value) {
        connection.setRequestProperty(name, value);
        return this;
    }

    /** Connects, so all headers must be set before. */
    public HttpCall body(String contentType, String text) throws IOException {
        header("Content-Type", contentType);
        connection.setDoOutput(true);
        try (OutputStream body = connection.getOutputStream()) {
            body.write(text.getBytes(UTF_8));
        }
        return this;
    }

    /**
     * Like {@link #body}, for a request that must not take effect twice. The JDK repeats any other if its connection
     * breaks. This one is neither repeated nor redirected, and a response with the status 401 loses its text.
     */
    public HttpCall bodyAtMostOnce(String contentType, String text) throws IOException {
        connection.setFixedLengthStreamingMode(text.getBytes(UTF_8).length);
        connection.setInstanceFollowRedirects(false);
        return body(contentType, text);
    }

    /** Connects without sending the request, for a caller that times the response alone. */
    public HttpCall connect() throws IOException {
        connection.connect();
        return this;
    }

    /** The first call of this or of the methods below sends the request. */
    public int status() throws IOException {
        return connection.getResponseCode();
    }

    public boolean succeeded() throws IOException {
        return status() / 100 == 2;
    }

    /** Throws if the status is that of an error. */
    public HttpCall orFail() throws IOException {
        var unused = connection.getInputStream();
        return this;
    }

    /** The server's time, to the second, if the response has it. */
    public Optional<Instant> date() {
        return Optional.of(connection.getDate()).filter(millis -> millis != 0).map(Instant::ofEpochMilli);
    }

    /** Returns the response's body as it arrives, whatever the status. */
    public InputStream stream() throws IOException {
        if (status() < HttpURLConnection.HTTP_BAD_REQUEST) {
            return connection.getInputStream();
        }
        InputStream reason = connection.getErrorStream();
        return reason == null ? InputStream.nullInputStream() : reason;
    }

    public String text() throws IOException {
        try (InputStream body = stream()) {
            return new String(body.readAllBytes(), UTF_8);
        }
    }
}
