/**
 * The multi-version key store: an in-memory index of every key's history, with the revisions' bytes behind
 * {@link dev.akkad.machine.mvcc.RevisionStore}.
 *
 * <p>Start with {@link dev.akkad.machine.mvcc.Keyspace}. {@code KeyHistory.droppable} decides what a compaction may
 * drop, {@code KeyspaceHasher} computes HashKV, and {@link dev.akkad.machine.mvcc.Watchers} finds the watchers of a
 * key. {@code KeyspaceLoader} rebuilds the index at a start, with the help of the
 * {@link dev.akkad.machine.mvcc.IndexCache}.
 *
 * <p>Rules:
 *
 * <ul>
 *   <li>One thread writes. Any thread may read at a fixed revision, without a lock.
 *   <li>A compaction raises the retained revision before it deletes anything; a reader below it retries.
 *   <li>Revisions are (main, sub) as in etcd; main 0 means none. Stored bytes are exactly etcd's, so that hashes and
 *       snapshots match.
 *   <li>No clock, thread, file or socket.
 * </ul>
 */
@NullMarked
package dev.akkad.machine.mvcc;

import org.jspecify.annotations.NullMarked;
