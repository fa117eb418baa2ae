package dev.akkad.api.console.playground;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.akkad.api.call.ClientConnections;
import dev.akkad.api.call.ListenAddress;
import dev.akkad.api.console.Assets;
import dev.akkad.api.console.Exchange;
import dev.akkad.api.console.Gate;
import dev.akkad.api.console.Pages;
import dev.akkad.api.port.Listener;
import dev.akkad.api.port.PortThreads;
import dev.akkad.base.DaemonThreads;
import dev.akkad.base.heap.HeapPool;
import dev.akkad.base.heap.Reservation;
import dev.akkad.base.net.http.HttpExchange;
import dev.akkad.base.net.http.RequestHead;
import dev.akkad.member.client.auth.Credentials;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/** The playground's port. It listens on loopback, behind the same {@link Gate} as a member's console. */
public final class PlaygroundServer {
    private static final String HOST = "127.0.0.1";
    private static final String API = "/api/";

    /** Each has a thread, because it waits for members. */
    private static final int REQUESTS_MAX = 64;

    private final PortThreads threads = new PortThreads("akkad-playground", 1);
    private final Executor workers = new ThreadPoolExecutor(
            0, REQUESTS_MAX, 1, TimeUnit.MINUTES, new SynchronousQueue<>(), DaemonThreads.factory("akkad-playground"));
    private final Assets assets = new Assets("/playground.html", true);
    /** Every run has other members, or at least other processes. */
    private final String identity = UUID.randomUUID().toString();

    private final Gate gate;
    private final Playground playground;

    /** @param hosts the names that may be used for it, beside localhost */
    public PlaygroundServer(List<Target> members, List<String> hosts) {
        this.gate = new Gate(hosts);
        this.playground = new Playground(members);
    }

    /** Serves until the process ends, on any free port if that one is taken. Returns its URL. */
    public String listen(int port) {
        return "http://" + HOST + ":"
                + open(port)
                        .exceptionallyComposeAsync(taken -> open(0), workers)
                        .join();
    }

    private CompletableFuture<Integer> open(int port) {
        return new Listener(
                        threads,
                        new ListenAddress(HOST, port),
                        new ClientConnections(HeapPool.UNLIMITED),
                        new Pages(this::serve))
                .open(null);
    }

    private void serve(HttpExchange http) {
        if (!gate.admits(http)) {
            return;
        }
        RequestHead request = http.head();
        String path = request.path();
        if (request.is("GET") && !path.startsWith(API)) {
            assets.serve(http);
            return;
        }
        String token = Objects.requireNonNullElse(request.header("Authorization"), "");
        Exchange exchange =
                new Exchange(http, Reservation.unlimited(), threads.firstLoop()::execute, any -> Credentials.NOBODY);
        exchange.identify(identity);
        if (request.is("GET") && path.equals(API + "scene")) {
            answer(exchange, () -> playground.scene(token));
        } else if (request.is("POST") && path.startsWith(API)) {
            exchange.withBody(body -> answer(
                    exchange, () -> playground.act(path.substring(API.length()), MemberCalls.parse(body), token)));
        } else {
            exchange.fail(Exchange.NOT_FOUND, "no such route");
        }
    }

    private void answer(Exchange exchange, Supplier<ObjectNode> work) {
        try {
            workers.execute(() -> {
                try {
                    exchange.answer(work.get());
                } catch (Refusal refusal) {
                    exchange.fail(refusal.status, String.valueOf(refusal.getMessage()));
                } catch (RuntimeException e) { // which would end the process, and the cluster with it
                    LoggerFactory.getLogger(PlaygroundServer.class).warn("a request of the playground failed", e);
                    exchange.fail(Exchange.UNAVAILABLE, "the playground failed; its log says why");
                }
            });
        } catch (RejectedExecutionException full) {
            exchange.fail(Exchange.UNAVAILABLE, "too many requests");
        }
    }
}
