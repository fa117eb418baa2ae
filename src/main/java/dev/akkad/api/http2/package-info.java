/**
 * gRPC over HTTP/2, with its pings.
 *
 * <p>Start with {@link GrpcConnection}, which takes gRPC streams from Netty's codec, then {@code GrpcExchange}, one
 * stream.
 *
 * <p>This is our own code because the gRPC libraries can neither send a large range in pieces under backpressure nor
 * bound decompression, and take more processor time for each put.
 *
 * <p>Everything runs on the connection's event loop. A stream beyond the last id of a GOAWAY is never executed,
 * because the client may retry it elsewhere.
 */
@NullMarked
package dev.akkad.api.http2;

import org.jspecify.annotations.NullMarked;
