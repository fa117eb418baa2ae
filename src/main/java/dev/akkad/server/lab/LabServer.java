package dev.akkad.server.lab;

import dev.akkad.base.net.http.RequestHead;
import dev.akkad.base.net.http.SimpleServer;
import dev.akkad.member.FaultApi.Answer;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The lab's plain HTTP listener, separate from the client port. */
final class LabServer implements AutoCloseable {
    private final Points points;
    private final GofailPages gofail;
    private final @Nullable LabApi api;
    private final SimpleServer server;

    private LabServer(InetSocketAddress address, Points points, @Nullable LabApi api) throws IOException {
        this.points = points;
        this.gofail = new GofailPages(points);
        this.api = api;
        this.server = new SimpleServer("akkad-lab-http", address, this::serve);
    }

    /** @param api null = serve only gofail's protocol */
    static LabServer start(InetSocketAddress address, Points points, @Nullable LabApi api) throws IOException {
        return new LabServer(address, points, api);
    }

    String url() {
        String host = server.address().getAddress().getHostAddress();
        return "http://" + (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":"
                + server.address().getPort();
    }

    private void serve(SimpleServer.Request request) {
        points.withoutCrash(() -> {
            Answer answer = answer(request.head(), new String(request.body(), StandardCharsets.UTF_8));
            String type = answer.body().startsWith("{") ? "application/json" : "text/plain; charset=utf-8";
            request.respond(answer.status(), type, answer.body()).join();
            if (answer.afterwards() != null) {
                answer.afterwards().run();
            }
        });
    }

    private Answer answer(RequestHead request, String body) {
        // A web page can make a browser post to loopback, but the browser then sends an Origin header.
        if (request.header("Origin") != null) {
            return Answer.of(403, "requests from browsers are refused\n");
        }
        String path;
        try {
            path = new QueryStringDecoder(request.path()).path();
        } catch (IllegalArgumentException malformed) {
            return Answer.of(400, "malformed address\n");
        }
        // A page whose name was rebound to this address sends no Origin with a GET.
        if (path.startsWith("/lab/scene") && !request.hasLiteralHost()) {
            return Answer.of(403, "use localhost or an address\n");
        }
        if (api != null && (path.equals("/lab") || path.startsWith("/lab/"))) {
            return api.answer(request.method(), path.substring("/lab".length()), body);
        }
        return gofail.answer(request.method(), path.replaceFirst("^/", ""), body);
    }

    @Override
    public void close() {
        server.close();
    }
}
