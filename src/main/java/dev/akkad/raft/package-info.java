/**
 * Raft as a deterministic state machine, without clocks, threads, files or sockets. Read {@link dev.akkad.raft.Raft}
 * first, then {@code Role}, which lists every role transition. "Paper" is the Raft paper, "thesis" Ongaro's thesis.
 *
 * <h2>Driving it</h2>
 *
 * <p>Rebuild a {@link dev.akkad.raft.RaftLog} from the journal and pass it to {@link dev.akkad.raft.Raft#recover}. Then
 * call {@link dev.akkad.raft.Raft#step} with each {@link dev.akkad.raft.Input}, and for each
 * {@link dev.akkad.raft.Step}:
 *
 * <ol>
 *   <li>Send {@code messages} at once.
 *   <li>Write {@code events} to the journal, in order. They are the only way durable state changes.
 *   <li>When this step's events and all earlier ones are synced, send {@code messagesAfterWrite} and step with
 *       {@code Persisted}.
 *   <li>Apply entries up to {@link dev.akkad.raft.Raft#released}, serve {@code reads} once their index is applied, and
 *       handle {@code signals}.
 * </ol>
 *
 * <p>Time is ticks and randomness is injected: the same seed and inputs give the same steps. An index, term or member
 * ID of 0 means none.
 *
 * <h2>What waits for the disk, and why</h2>
 *
 * <ul>
 *   <li>A granted vote: after a crash the member could otherwise vote twice in one term.
 *   <li>A vote request: it implies the candidate's vote for itself.
 *   <li>An acknowledgement of entries or of a snapshot: the leader commits on the strength of it.
 *   <li>An announcement of the leader's durable index: a follower commits on the strength of it.
 *   <li>A granted pre-vote: it writes nothing, but a member whose disk hangs could not cast the vote that it promises.
 *   <li>The commit of a voter change: the removed member shuts down, so the leader must not forget that commit.
 *   <li>Applying: the store must never be ahead of the journal.
 * </ul>
 *
 * <p>Everything else is sent at once. Rejections, pre-vote requests, heartbeats and ReadIndex messages promise nothing
 * about the disk. The leader's appends overlap with its own write (thesis 10.2.1), which is safe because it counts
 * itself only after {@code Persisted}.
 *
 * <h2>Where the rules are</h2>
 *
 * <ul>
 *   <li>Terms: {@code MessageHandler.receive}. Votes: {@code Voting.refusal}. Log matching:
 *       {@code LogReceiver.onAppendRequest}.
 *   <li>Commit: {@code Leader.commitNext}, and at a follower {@code Announcer}. ReadIndex: {@code LeaderReads}.
 *       Stepping down: {@code Leader.onTick}. Early elections: {@code Suspicion}.
 *   <li>Membership: one change at a time, in force once committed ({@code Leader.commitChange}), then confirmed by a
 *       further entry ({@code Leader.confirmChange}).
 *   <li>Two voters with a witness: {@code Pair}.
 * </ul>
 */
@NullMarked
package dev.akkad.raft;

import org.jspecify.annotations.NullMarked;
