/**
 * Small utilities that every package may use. It depends on no other package, and uses no clock, file or socket.
 *
 * <p>Start with {@link dev.akkad.base.Bytes} (keys and values), {@link dev.akkad.base.Checks} (invariants that stay on
 * in production) and {@link dev.akkad.base.Dispatch} (exhaustive dispatch over sealed types).
 */
@NullMarked
package dev.akkad.base;

import org.jspecify.annotations.NullMarked;
