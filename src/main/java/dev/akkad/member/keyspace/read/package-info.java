/**
 * The actors that read the state machine, so that long reads never run on the writer's thread.
 * {@link dev.akkad.member.keyspace.read.Readers} picks a queue, and a {@link dev.akkad.member.keyspace.read.Reader}
 * executes its work at a fixed revision.
 *
 * <p>The queues live outside the actors, because a restart must lose no read.
 */
@NullMarked
package dev.akkad.member.keyspace.read;

import org.jspecify.annotations.NullMarked;
