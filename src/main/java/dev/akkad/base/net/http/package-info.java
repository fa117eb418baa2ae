/**
 * Serves HTTP/1, HTTP/2 and websockets with Netty's codecs, which do all the parsing.
 *
 * <p>Start with {@link HttpExchange}, which is one request and its response in either version. {@link Http1Connection}
 * and {@link Http2Codec} make exchanges from a connection, and {@link SimpleServer} is a whole server for pages that
 * need neither TLS nor streams.
 *
 * <p>Everything runs on the connection's event loop. Both directions have backpressure: see {@link Duplex}.
 */
@NullMarked
package dev.akkad.base.net.http;

import org.jspecify.annotations.NullMarked;
