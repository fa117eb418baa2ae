/**
 * A member's data directory: the Raft journal, the state machine's store, and snapshots of the store.
 *
 * <p>Start with {@link dev.akkad.store.DataDir}, which locks the directory and opens both databases; {@code
 * DataDirLayout} lists the files. {@link dev.akkad.store.RestoreArea} builds a directory from a
 * {@link dev.akkad.store.SnapshotFile}.
 *
 * <ul>
 *   <li>The journal ({@link dev.akkad.store.journal.LevelJournal}) is the source of truth. Damage is reported, and
 *       never yields a shorter log.
 *   <li>The store ({@link dev.akkad.store.state.TableStore}) follows behind it, and on disk always reflects an exact
 *       prefix of the log. The log must not be compacted past the store's durable index.
 *   <li>Each installed snapshot gets its own directory, {@code tables-N}. Installing, restoring and upgrading take
 *       effect with one rename, so a crash cannot leave them half done.
 *   <li>Everything is verified before anything is written, so damaged files are left as they were found.
 *   <li>The formats are released: every later version must read them. {@code FormatUpgrade} converts format 1 at a
 *       member's start; {@link dev.akkad.store.OfflineStore} reads both without writing.
 * </ul>
 */
@NullMarked
package dev.akkad.store;

import org.jspecify.annotations.NullMarked;
