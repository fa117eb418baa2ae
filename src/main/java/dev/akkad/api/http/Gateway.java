package dev.akkad.api.http;

import dev.akkad.api.call.CallPolicy;
import dev.akkad.api.call.GatewayRoute;
import dev.akkad.api.call.Loop;
import dev.akkad.api.call.MethodTable;
import dev.akkad.base.heap.Reservation;
import dev.akkad.base.net.http.Http1Exchange;
import dev.akkad.base.net.http.HttpExchange;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.GrpcError;
import org.jspecify.annotations.Nullable;

/** The JSON gateway: each method of the API at the path that its schema names. */
final class Gateway {
    private static final String PREFIX = "/v3/";
    private static final String OLD_PREFIX = "/v3beta/";
    private static final GrpcError NOT_FOUND = new GrpcError(GrpcCode.NOT_FOUND, "Not Found");
    private static final GrpcError WRONG_METHOD = new GrpcError(GrpcCode.UNIMPLEMENTED, "Method Not Allowed");

    private final Loop loop;
    private final MethodTable methods;

    Gateway(Loop loop, MethodTable methods) {
        this.loop = loop;
        this.methods = methods;
    }

    static boolean owns(String path) {
        return path.startsWith(PREFIX) || path.startsWith(OLD_PREFIX);
    }

    /** A login names its user itself. */
    static boolean isLogin(String path) {
        return path.equals(PREFIX + "auth/authenticate") || path.equals(OLD_PREFIX + "auth/authenticate");
    }

    private @Nullable GatewayRoute routeOf(String path) {
        return methods.route(path.startsWith(OLD_PREFIX) ? PREFIX + path.substring(OLD_PREFIX.length()) : path);
    }

    /** The policy of a request for any path. */
    CallPolicy policyOf(String path) {
        GatewayRoute route = routeOf(path);
        return route == null ? CallPolicy.ADMINISTRATION : route.method().policy();
    }

    void handle(HttpExchange exchange, String path, Reservation reservation) {
        GatewayRoute route = routeOf(path);
        Http1Exchange upgrading = exchange instanceof Http1Exchange http1 && http1.asksForWebSocket() ? http1 : null;
        if (route == null) {
            refuse(exchange, NOT_FOUND);
        } else if (upgrading == null && !exchange.head().is("POST")) {
            refuse(exchange, WRONG_METHOD);
        } else if (route.method().handler() == null) {
            refuse(
                    exchange,
                    methods.unimplemented(
                            route.method().service(), route.method().name()));
        } else if (upgrading != null) {
            upgrading.upgrade(
                    WebSocketChannel.TOKEN_PROTOCOL,
                    loop.settings().limits().messageBytesMax(),
                    socket -> JsonTransport.serve(loop, route, new WebSocketChannel(socket), reservation));
        } else {
            JsonTransport.serve(loop, route, new HttpChannel(exchange), reservation);
        }
    }

    private static void refuse(HttpExchange exchange, GrpcError error) {
        exchange.setHeader("Content-Type", "application/json")
                .respond(error.code().httpStatus(), JsonText.error(error));
    }
}
