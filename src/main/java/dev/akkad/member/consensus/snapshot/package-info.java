/**
 * Transfers the leader's store to a follower that is behind the log, or that joins. Start with
 * {@link dev.akkad.member.consensus.snapshot.SnapshotSender}.
 *
 * <p>{@code SnapshotReceiver} syncs the snapshot to its own directory. Only then is InstallSnapshot sent, and only
 * after the journal has recorded that is the store replaced ({@code SnapshotAdoption}). After a crash at any point,
 * recovery finishes what the journal records and discards the rest.
 */
@NullMarked
package dev.akkad.member.consensus.snapshot;

import org.jspecify.annotations.NullMarked;
