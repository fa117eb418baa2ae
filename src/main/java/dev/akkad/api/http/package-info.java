/**
 * Plain HTTP on the client port: etcd's JSON gateway, the health checks, /version and /metrics.
 *
 * <p>Start with {@link HttpPages}, which routes every request, then {@link JsonTransport}, which carries a gateway call
 * over HTTP or a websocket.
 *
 * <p>The gateway has no code for individual methods: its routes are the {@code google.api.http} options of the schemas,
 * and its JSON is protobuf's mapping. Requests are parsed as they arrive, so a stream responds while its request body
 * is still open, and one JSON object is limited to four times the largest message. A client certificate never
 * identifies a user here.
 */
@NullMarked
package dev.akkad.api.http;

import org.jspecify.annotations.NullMarked;
