/**
 * The Raft journal on Akka Persistence: one event-sourced actor over our own journal plugin.
 *
 * <pre>
 *   RaftMember ──Persist──► RaftJournal ──► LevelJournalPlugin ──► JournalLog (one synced write)
 *        ▲                      │                  │
 *        └──Persisted───────────┴──────────────────┘   all three run on akkad.journal.dispatcher: one thread,
 *                                                      so a write costs two hand-offs between threads and not six
 * </pre>
 *
 * <p>There is no Akka snapshot store. {@code LogCompacted} and {@code SnapshotInstalled} carry the whole log base
 * (index, term, hard state, membership), and the records that they cover are dropped in the same synced write. So disk
 * use and restart time stay bounded, and no two files can contradict each other.
 *
 * <p>A failed write ends the member, because its outcome is unknown. A write to a full disk waits and is retried.
 *
 * <p>Starting points: {@link dev.akkad.member.consensus.journal.RaftJournal} for the protocol, {@link
 * dev.akkad.member.consensus.journal.JournalLogs} for how a plugin that Akka creates by name finds its log.
 */
@NullMarked
package dev.akkad.member.consensus.journal;

import org.jspecify.annotations.NullMarked;
