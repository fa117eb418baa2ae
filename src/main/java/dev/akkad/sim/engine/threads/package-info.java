/**
 * The threads, time and chance of a user's processes in a simulated world.
 *
 * <p>Start with {@link Scheduler}: each thread is a virtual one, and a turn of it, up to its next wait, is one task of
 * the world's loop. So one thread runs at a time, nothing here needs a lock, and the order comes from the seed.
 *
 * <p>The public static methods marked {@link Replaces} are called by rewritten classes in place of the JDK's.
 */
@NullMarked
package dev.akkad.sim.engine.threads;

import org.jspecify.annotations.NullMarked;
