/**
 * Accepts connections, and guards them until they have sent a request. The client port and the web console use it.
 *
 * <p>Start with {@link Listener}. A connection passes {@code Descriptors}, a {@link Front} if there is one, and the
 * heap's pool. Then it gets its event loop, where {@link ConnectionLimiter} bounds its wait, {@code Handshakes} decides
 * when its TLS begins, and {@code Negotiation} finds out which version of HTTP it speaks.
 */
@NullMarked
package dev.akkad.api.port;

import org.jspecify.annotations.NullMarked;
