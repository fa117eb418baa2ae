/**
 * Runs the pure Raft core as an actor: proposals, linearizable reads, log compaction, snapshot transfer and membership
 * changes. Start with {@link dev.akkad.member.consensus.RaftMember}; most other classes are its helpers and run on its
 * thread.
 *
 * <ul>
 *   <li>A write: {@code Proposer} proposes the queued requests as one batch, {@code WriteQueue} groups the
 *       events for the journal, {@code Outbox} sends the messages, and {@code KeyspaceLink} passes committed entries
 *       to the state machine. They are durable here too, unless a slow disk makes the member run ahead of its journal
 *       ({@code SlowDiskDetector}). {@code LostProposals} retries what a leader change lost.
 *   <li>A read: {@code ReadRounds} shares one ReadIndex round among all waiting reads.
 *   <li>Other actors know of the core only what {@code RaftViewPublisher} publishes at the end of a turn.
 *   <li>The log is never compacted past the store's durable index ({@code LogTrimmer}), and its memory is bounded
 *       ({@code LogPressure}). A leader whose store alone stands still gives way ({@code StoreLag}).
 *   <li>{@code SnapshotSenders} starts the transfers of {@code member.consensus.snapshot}, and keeps the entries that
 *       follow them.
 *   <li>A member that has lost acknowledged data exits ({@code FoundingCheck}, {@code LogLossDetector}).
 * </ul>
 */
@NullMarked
package dev.akkad.member.consensus;

import org.jspecify.annotations.NullMarked;
