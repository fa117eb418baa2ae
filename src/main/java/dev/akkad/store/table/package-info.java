/**
 * The store's files: append-only LevelDB tables of revisions, and a catalog that lists them.
 *
 * <p>Start with {@link dev.akkad.store.table.Tables}. Revisions only ascend and never change, so tables do not overlap
 * and are never merged. A compaction marks records as removed; a table is deleted with its last record, or replaced by
 * a copy of its live ones.
 *
 * <ul>
 *   <li>A catalog record is the only commit point. Tables are synced before it, and deleted after it.
 *   <li>A table that is not listed, or the part of one beyond its listed length, is ignored and later deleted. A listed
 *       table that is missing or short is damage.
 *   <li>Opening verifies the catalog, the indexes and the open table. Other values are verified whenever they are read;
 *       {@code Damage} handles a failure.
 * </ul>
 */
@NullMarked
package dev.akkad.store.table;

import org.jspecify.annotations.NullMarked;
