/**
 * The client port: gRPC and HTTP on one TCP port, served by Netty's event loops.
 *
 * <p>Start with {@link dev.akkad.api.ClientPort}, then {@code Services}, which maps each method to its handler. The
 * subpackages are {@code port} (listeners and their guards), {@code call} (one call, on any transport), {@code http2}
 * (gRPC), {@code http} (JSON gateway and pages), {@code service} (the methods) and {@code metrics}.
 *
 * <p>A call stays on the event loop of its connection. Its request goes to {@link dev.akkad.member.client.Member},
 * and the outcome comes back through the loop's {@code Inbox}. Nothing blocks a loop, and calls take no locks.
 *
 * <p>When a member stops, the port drains first, while the member still runs: it accepts no new connections, sends
 * GOAWAY, and waits briefly for unary calls in flight. Streams are cut; clients reopen them on another member.
 */
@NullMarked
package dev.akkad.api;

import org.jspecify.annotations.NullMarked;
