/**
 * The store as one sorted map of records, whatever holds them. {@link dev.akkad.store.records.CheckpointStore} is its
 * interface, and {@link dev.akkad.store.records.StoreFormat} lays out the records.
 *
 * <p>A {@code StoreView} of them is streamed to a member as a {@code StoreSnapshot}, or to a client as a
 * {@code StoreEtcdFile}. Both formats are released, so every later version must read them.
 */
@NullMarked
package dev.akkad.store.records;

import org.jspecify.annotations.NullMarked;
