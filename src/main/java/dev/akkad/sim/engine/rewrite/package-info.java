/**
 * Loads a user's classes and libraries anew for each simulated world, with the JDK's clocks, waits, threads and chance
 * replaced by those of {@code sim.engine.threads}.
 *
 * <p>Start with {@link Lifetime}, which says what is shared or reset instead. {@link Replacements} lists what is
 * replaced and what is refused. The JDK's own classes are never changed: only the calls of them.
 */
@NullMarked
package dev.akkad.sim.engine.rewrite;

import org.jspecify.annotations.NullMarked;
