/**
 * Ranges, puts, deletes and transactions. {@link dev.akkad.machine.kv.KvApplier} executes committed requests on the
 * applying thread, and {@link dev.akkad.machine.kv.Reads} serves those that bypass the log on any thread.
 *
 * <p>The memory available for a response, its {@link dev.akkad.machine.kv.ReadBudget}, never changes an entry's effect.
 */
@NullMarked
package dev.akkad.machine.kv;

import org.jspecify.annotations.NullMarked;
