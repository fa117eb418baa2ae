/**
 * A real ActorSystem on one thread. Start with {@link dev.akkad.sim.loop.Loop}, which decides what runs next and what
 * time it is.
 *
 * <p>This is real Akka. Its dispatchers submit to the loop ({@link dev.akkad.sim.loop.SimExecutorConfigurator}) and
 * its scheduler uses the loop's time ({@link dev.akkad.sim.loop.SimScheduler}). A thread pool could produce every order
 * that the loop chooses: an actor is queued at most once and handles one message at a time.
 */
@NullMarked
package dev.akkad.sim.loop;

import org.jspecify.annotations.NullMarked;
