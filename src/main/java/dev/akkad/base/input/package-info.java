/**
 * Reads user input as Go programs do, for all of akkad's programs: raw bytes, paths, numbers, durations and SRV
 * records.
 *
 * <p>Start with {@link dev.akkad.base.input.Typed}: arguments keep every byte in any locale, so convert them with
 * {@code Typed.bytes} and {@link dev.akkad.base.input.TypedPaths}, never with {@code getBytes} or {@code Path.of}.
 * Error texts are Go's. The package is on the startup path of {@code akkadctl}, so it uses no library.
 */
@NullMarked
package dev.akkad.base.input;

import org.jspecify.annotations.NullMarked;
