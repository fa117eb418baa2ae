/**
 * Small utilities that every package may use. This package and {@code heap} use no clock, file or socket, unlike
 * {@code input}, {@code net} and {@code tls}.
 *
 * <p>Start with {@link dev.akkad.base.Bytes} (keys and values) and {@link dev.akkad.base.Checks} (invariants that stay
 * on in production).
 *
 * <p>A put's value gets a new array four times: from the socket, in its entry, in the journal's record and in its
 * stored form. All other stages share one of these, by {@link dev.akkad.base.Bytes#slice} and
 * {@link dev.akkad.base.CompositeBytes}.
 */
@NullMarked
package dev.akkad.base;

import org.jspecify.annotations.NullMarked;
