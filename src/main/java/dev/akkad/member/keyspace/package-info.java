/**
 * Applies committed entries and writes their changes to the store. Start with
 * {@link dev.akkad.member.keyspace.KeyspaceActor}, the state machine's only writer. {@code Applier} applies the
 * entries, {@code MachinePublisher} makes the result visible, and {@code StoreWriter} makes it durable.
 *
 * <p>A client gets its response once the entry is applied in memory. The store follows asynchronously and always holds
 * an exact prefix of the log. Any actor may restart, so work that a client waits for is kept outside it.
 */
@NullMarked
package dev.akkad.member.keyspace;

import org.jspecify.annotations.NullMarked;
