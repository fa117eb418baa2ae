/**
 * Background work on the store. {@link dev.akkad.member.keyspace.maintenance.AutoCompactor} proposes compactions,
 * {@link dev.akkad.member.keyspace.maintenance.SpaceReclaimer} frees their disk space, and
 * {@link dev.akkad.member.keyspace.maintenance.SpaceMonitor} raises NOSPACE while the disk is nearly full.
 * {@code SnapshotStreams} sends the store to clients, and {@code IndexCacheKeeper} prepares the next start.
 *
 * <p>Work that a client waits for is kept in {@code MaintenanceQueues}, which outlives the actors.
 */
@NullMarked
package dev.akkad.member.keyspace.maintenance;

import org.jspecify.annotations.NullMarked;
