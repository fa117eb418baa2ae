/**
 * The state machine's store on disk. Start with {@link dev.akkad.store.state.TableStore}, which stages changes in
 * memory and writes them to the tables in batches. On disk it always reflects an exact prefix of the log.
 *
 * <p>{@code StoreBuilder} fills a new store, for a received snapshot, a restore or a format upgrade.
 */
@NullMarked
package dev.akkad.store.state;

import org.jspecify.annotations.NullMarked;
