/**
 * The actors around the state machine: they apply committed entries, serve reads, expire leases and maintain the store.
 *
 * <p>Start with {@link dev.akkad.member.keyspace.KeyspaceActor}, the machine's only writer. Then:
 *
 * <ul>
 *   <li>entries: {@code Applier} applies them, {@code MachinePublisher} makes the result visible;
 *   <li>reads: {@code Readers} picks a queue, {@code Reader} executes;
 *   <li>leases: {@code LeaseManager}, {@code LeaseCheckpointer};
 *   <li>persistence: {@code StoreWrites}, {@code WriteBehind}, {@code StoreWriter};
 *   <li>maintenance: {@code AutoCompactor}, {@code StoreMaintenance}, {@code SpaceReclaimer}, {@code SpaceMonitor},
 *       {@code Scrubber}, {@code CorruptionChecks}, {@code SnapshotStreamSession}.
 * </ul>
 *
 * <p>Rules:
 *
 * <ul>
 *   <li>A client gets its response once the entry is applied in memory. The store follows asynchronously and always
 *       holds an exact prefix of the log.
 *   <li>Any actor may restart, so work that a client waits for is kept outside it ({@code ReaderQueue},
 *       {@code LeaseWork}, {@code MaintenanceQueues}).
 *   <li>Long reads never run on the writer's thread.
 * </ul>
 */
@NullMarked
package dev.akkad.member.keyspace;

import org.jspecify.annotations.NullMarked;
