/**
 * What {@code KeyspaceActor} publishes to other threads, and what survives its restarts. Start with
 * {@link dev.akkad.member.keyspace.state.MachineState}. Only the writer is given the {@code Mutable} class.
 */
@NullMarked
package dev.akkad.member.keyspace.state;

import org.jspecify.annotations.NullMarked;
