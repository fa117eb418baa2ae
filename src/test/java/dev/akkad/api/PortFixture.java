package dev.akkad.api;

import dev.akkad.api.call.ApiSettings;
import dev.akkad.api.call.ListenAddress;
import dev.akkad.api.metrics.Metrics;
import dev.akkad.api.port.PortThreads;
import dev.akkad.member.client.Member;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A client port over a fake member on a free port of loopback. */
public final class PortFixture implements AutoCloseable {
    private static final long PATIENCE_SECONDS = 20;

    public final FakeMember member = new FakeMember();
    public final Metrics metrics;
    public final PortThreads threads = new PortThreads("test", 2);

    /** For HTTP clients. */
    public final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));

    public final ClientPort port;

    /** Vert.x closes a client that is no longer referred to, even during a request. */
    private final List<HttpClient> clients = new CopyOnWriteArrayList<>();

    public PortFixture() {
        this(settings -> settings);
    }

    public PortFixture(UnaryOperator<ApiSettings> change) {
        this(null, change);
    }

    /** Over the given member instead of the fake one. */
    public PortFixture(@Nullable Member other, UnaryOperator<ApiSettings> change) {
        ApiSettings settings = change.apply(ApiSettings.on(new ListenAddress("127.0.0.1", 0)));
        metrics = new Metrics(settings.version());
        port = await(
                ClientPort.start(threads, settings, other == null ? member : other, new ClientPort.Parts(metrics)));
    }

    public int number() {
        return port.ports().get(0);
    }

    public GrpcClient grpc() {
        return new GrpcClient(number());
    }

    public HttpClient client(HttpClientOptions options) {
        HttpClient client = vertx.createHttpClient(options);
        clients.add(client);
        return client;
    }

    public HttpClient http1() {
        return client(new HttpClientOptions());
    }

    public HttpClient http2() {
        return client(http2Options());
    }

    /** With the windows that HTTP/2 begins with. Those of Vert.x would hide megabytes that a client does not read. */
    public static HttpClientOptions http2Options() {
        return new HttpClientOptions()
                .setProtocolVersion(HttpVersion.HTTP_2)
                .setHttp2ClearTextUpgrade(false)
                .setInitialSettings(new Http2Settings())
                .setHttp2ConnectionWindowSize(Http2Settings.DEFAULT_INITIAL_WINDOW_SIZE);
    }

    /** A page over HTTP/1.1. */
    public Page get(String uri) {
        return get(number(), uri);
    }

    public Page get(int onPort, String uri) {
        return page(HttpMethod.GET, onPort, uri, http1());
    }

    public Page page(HttpMethod method, String uri, HttpClient client) {
        return page(method, number(), uri, client);
    }

    public static Page page(HttpMethod method, int onPort, String uri, HttpClient client) {
        // Request the body on the event loop that delivers the response; later it may already be gone.
        return await(client.request(method, onPort, "127.0.0.1", uri)
                .compose(request ->
                        request.send().compose(response -> response.body().map(body -> page(response, body)))));
    }

    private static Page page(HttpClientResponse response, Buffer body) {
        return new Page(
                response.statusCode(),
                String.valueOf(response.getHeader("Content-Type")),
                String.valueOf(response.getHeader("Allow")),
                body);
    }

    public record Page(int status, String contentType, String allow, Buffer body) {
        public String text() {
            return body.toString();
        }
    }

    public static <T> T await(Future<T> future) {
        return await(future.toCompletionStage().toCompletableFuture());
    }

    public static <T> T await(CompletableFuture<T> future) {
        return future.orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS).join();
    }

    /** A port without a fixture. */
    public static CompletableFuture<ClientPort> start(PortThreads threads, ApiSettings settings, Member member) {
        return ClientPort.start(threads, settings, member, new ClientPort.Parts(new Metrics(settings.version())));
    }

    @Override
    public void close() {
        await(port.close());
        await(threads.close());
        await(vertx.close());
        member.close();
    }
}
