/**
 * Sends sampled calls to an OpenTelemetry collector, with etcd's span names and attributes. Start at {@link
 * dev.akkad.server.tracing.OtlpTracer}.
 *
 * <p>Only {@code LibraryLoader} finds the libraries, so no other package may refer to this one. A span holds keys, but
 * never a value, password or token. No trace context passes through the actors.
 */
@NullMarked
package dev.akkad.server.tracing;

import org.jspecify.annotations.NullMarked;
