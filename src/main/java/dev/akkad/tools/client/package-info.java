/**
 * A small gRPC client for etcd v3. It knows a member only by its wire protocol.
 *
 * <p>Start with {@link dev.akkad.tools.client.Client}, which makes blocking calls, logs in and fails over between
 * endpoints. {@link dev.akkad.tools.client.WatchStream} resumes watches on top of it. Below it, {@link
 * dev.akkad.tools.client.Connection} speaks HTTP/2; the benchmark uses that layer directly.
 *
 * <ul>
 *   <li>A write whose outcome is unknown is not retried unless the caller declares it idempotent.
 *   <li>A connection is used only on its event loop. A slow consumer slows the server through flow control.
 *   <li>No logging, reflection or service lookup: each would slow akkadctl's start.
 * </ul>
 */
@NullMarked
package dev.akkad.tools.client;

import org.jspecify.annotations.NullMarked;
