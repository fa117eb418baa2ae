/** Sends every request that a member serves in its most costly form. Start with {@code EveryRequestIT}. */
@NullMarked
package dev.akkad.it.requests;

import org.jspecify.annotations.NullMarked;
