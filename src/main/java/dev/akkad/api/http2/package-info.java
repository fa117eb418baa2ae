/**
 * gRPC over HTTP/2, and what guards a connection: TLS, pings and limits on unidentified connections.
 *
 * <p>Start with {@link GrpcConnection}, which takes gRPC streams from Netty's codec inside connections that Vert.x
 * accepted, then {@code GrpcExchange}, one stream. {@link ConnectionLimiter} comes first in every pipeline.
 *
 * <p>This is our own code because {@code vertx-grpc-server} can neither send a large range in pieces under backpressure
 * nor bound decompression, and because it makes a put cost 24 µs of processor time instead of 39.
 *
 * <p>Everything runs on the connection's event loop, except the cryptography of TLS handshakes. A stream beyond the
 * last id of a GOAWAY is never executed, because the client may retry it elsewhere.
 */
@NullMarked
package dev.akkad.api.http2;

import org.jspecify.annotations.NullMarked;
