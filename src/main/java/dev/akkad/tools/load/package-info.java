/**
 * Decides when the clients of a load send, and measures their requests, for {@code akkad bench} and {@code akkadctl
 * check} alike. Start with {@link dev.akkad.tools.load.Worker}.
 *
 * <p>Each {@link dev.akkad.tools.load.LoadClient} has at most one request in flight. It sends when its last request is
 * answered, or when a {@link dev.akkad.tools.load.Pace} says that one is due. Each thread has its own {@link
 * dev.akkad.tools.load.Lane}, so nothing is shared during a run.
 */
@NullMarked
package dev.akkad.tools.load;

import org.jspecify.annotations.NullMarked;
